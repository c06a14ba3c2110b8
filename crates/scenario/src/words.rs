//! Numbers and names in words. Pure.

use engine::sim::capital;

/// `3,120`.
pub fn thousands(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::with_capacity(digits.len() + digits.len() / 3);
    for (position, digit) in digits.chars().enumerate() {
        if position > 0 && (digits.len() - position).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

/// Turns `election-safety` into `Election safety`, and a paper's label such as `ic1` into `IC1`.
pub fn title(name: &str) -> String {
    let is_label = name.len() <= 3 && name.ends_with(|last: char| last.is_ascii_digit());
    if is_label { name.to_uppercase() } else { capital(&name.replace(['-', '_'], " ")) }
}

/// How many: `1 node`, `5 nodes`.
pub fn count(number: u64, thing: &str) -> String {
    format!("{} {thing}{}", thousands(number), if number == 1 { "" } else { "s" })
}
