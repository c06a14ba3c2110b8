//! Lengths as text. This runs in every frame, so it does without `fmt`.

/// Appends a whole number.
pub fn push_whole(out: &mut String, value: u64) {
    if value >= 10 {
        push_whole(out, value / 10);
    }
    // A digit is at most 9.
    out.push(char::from(b'0' + (value % 10) as u8));
}

/// Appends `value`, in CSS pixels, rounded to a tenth.
pub fn push_px(out: &mut String, value: f64) {
    let tenths = (value * 10.0).round() as i64;
    if tenths < 0 {
        out.push('-');
    }
    let tenths = tenths.unsigned_abs();
    push_whole(out, tenths / 10);
    if !tenths.is_multiple_of(10) {
        out.push('.');
        push_whole(out, tenths % 10);
    }
}
