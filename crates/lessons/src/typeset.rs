//! How wide a text is, and where its lines break: on the stage, in a figure, and on a slide.

/// About how wide a text is in the page's sans serif. Measuring would need a browser, and the first
/// picture is drawn without one.
pub fn text_width(text: &str, font_size: f32) -> f32 {
    let ems = |letter| match letter {
        ' ' | 'i' | 'j' | 'l' | 'I' | '.' | ',' | ':' | '\'' | '·' => 0.23,
        'f' | 'r' | 't' | '1' | '(' | ')' | '[' | ']' | '-' => 0.34,
        'm' | 'w' | 'M' | 'W' | '%' => 0.72,
        'a'..='z' => 0.48,
        '!'..='~' => 0.53,
        // Emoji, and the scripts of East Asia.
        '\u{1f000}'..='\u{1faff}' => 1.25,
        '\u{2e80}'.. => 1.0,
        _ => 0.75,
    };
    text.chars().map(ems).sum::<f32>() * font_size
}

/// The words in lines as long as `fits` allows. A word that is too long gets a line of its own.
pub fn wrap<'a>(words: impl Iterator<Item = &'a str>, fits: impl Fn(&str) -> bool) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in words {
        if let Some(line) = lines.last_mut()
            && let longer = format!("{line} {word}")
            && fits(&longer)
        {
            *line = longer;
        } else {
            lines.push(word.to_owned());
        }
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_is_filled_and_a_long_word_stays_whole() {
        let lines = wrap("a vote is linearizable or not".split(' '), |line| line.len() <= 6);
        assert_eq!(lines, ["a vote", "is", "linearizable", "or not"]);
    }
}
