//! When two names, sentences, or scripts count as the same. Each function gives the form that is compared.

use std::collections::BTreeMap;

/// What is noted of a script that is the same as its task's solution.
pub const AS_SOLUTION: &str = "The same script as the solution that comes with the task.";

fn words(text: &str) -> Vec<String> {
    let words = text.split(|sign: char| !sign.is_alphanumeric()).filter(|word| !word.is_empty());
    words.map(str::to_lowercase).collect()
}

/// "Lee, Ann" is "ann lee". A name chooses a puzzle's variant through this, so it must never change.
pub fn name(name: &str) -> String {
    let mut words = words(name);
    words.sort();
    words.join(" ")
}

/// Without case and punctuation.
pub fn sentence(sentence: &str) -> String {
    words(sentence).join(" ")
}

/// Without empty lines, lines of comments, and spaces at the ends of lines.
pub fn script(source: &str) -> String {
    let is_code = |line: &&str| !line.is_empty() && !line.trim_start().starts_with('#');
    source.lines().map(str::trim_end).filter(is_code).collect::<Vec<_>>().join("\n")
}

/// The indices of the forms that occur more than once, in groups. An empty form is in none.
pub fn groups(forms: impl IntoIterator<Item = String>) -> Vec<Vec<usize>> {
    let mut by_form: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    for (index, form) in forms.into_iter().enumerate().filter(|(_, form)| !form.is_empty()) {
        by_form.entry(form).or_default().push(index);
    }
    by_form.into_values().filter(|group| group.len() > 1).collect()
}

/// "Ada, Ben, Cy, and 4 more", of `count` names.
pub fn list<'a>(names: impl Iterator<Item = &'a str>, count: usize) -> String {
    let first = names.take(3).collect::<Vec<_>>().join(", ");
    if count > 3 { format!("{first}, and {} more", count - 3) } else { first }
}
