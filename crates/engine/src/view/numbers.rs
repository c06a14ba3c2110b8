//! Numbers as charts and tables show them.

/// Digits of a number as exhibits write it.
const DIGITS: u32 = 3;

/// Formats a number for exhibits: three significant digits, thousands separators, and tiny values
/// as `1.20e-7`.
pub fn number(value: f64) -> String {
    if !value.is_finite() {
        return if value.is_nan() { "none".to_owned() } else { "∞".to_owned() };
    }
    let sign = if value < 0.0 { "−" } else { "" };
    let size = value.abs();
    if size == 0.0 || size >= 1e15 {
        return if size == 0.0 { "0".to_owned() } else { format!("{sign}over 10^15") };
    }
    // The place of the first digit, and of the last that is written.
    let first = libm::floor(libm::log10(size)) as i32;
    if first < -5 {
        let tail = ((first..2).fold(size, |size, _| size * 10.0) + 0.5) as u64;
        let (tail, first) = if tail >= 1_000 { (tail / 10, first + 1) } else { (tail, first) };
        return format!("{sign}{}.{:02}e−{}", tail / 100, tail % 100, -first);
    }
    let decimals = (DIGITS - 1).saturating_add_signed(-first);
    let unit = 10_u64.pow(decimals);
    let scaled = (size * unit as f64 + 0.5) as u64;
    let whole = english::thousands(scaled / unit);
    let fraction = format!("{:0width$}", scaled % unit, width = decimals as usize);
    match fraction.trim_end_matches('0') {
        "" => format!("{sign}{whole}"),
        digits => format!("{sign}{whole}.{digits}"),
    }
}

/// The first of …, 0.5, 1, 2, 5, 10, 20, … that is not below `least`, which must be positive.
///
/// ```
/// use engine::sim::numbers::round_step;
///
/// assert_eq!([0.3, 2.0, 2.1, 501.0].map(round_step), [0.5, 2.0, 5.0, 1_000.0]);
/// ```
pub fn round_step(least: f64) -> f64 {
    let decade = libm::pow(10.0, libm::floor(libm::log10(least)));
    // A quotient that is a rounding error above a step still gets that step.
    let is_enough = |step: &f64| *step >= least * (1.0 - 1e-9);
    [1.0, 2.0, 5.0].map(|digit| digit * decade).into_iter().find(is_enough).unwrap_or(10.0 * decade)
}
