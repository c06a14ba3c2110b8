//! Reads HTML that the build itself has written, where `<` and `>` always delimit tags. Knows no
//! lesson.

/// Elements that don't interrupt a sentence.
const INLINE: [&str; 10] = ["a", "cite", "code", "dfn", "em", "span", "sub", "sup", "svg", "use"];

/// Each run of text with the tag that follows it. Either may be empty.
pub fn pieces(html: &str) -> impl Iterator<Item = (&str, &str)> {
    html.split_inclusive('>').map(|piece| piece.split_at(piece.find('<').unwrap_or(piece.len())))
}

/// The element's name in an opening or closing tag.
pub fn name(tag: &str) -> &str {
    tag.trim_start_matches(['<', '/']).split([' ', '>']).next().unwrap_or_default()
}

/// The plain text, with a line for each paragraph, list item, or table cell.
pub fn text(html: &str) -> String {
    let mut all = String::new();
    for (text, tag) in pieces(html) {
        all.push_str(&text.replace('\n', " "));
        if tag == "<sup>" {
            all.push('^');
        } else if !INLINE.contains(&name(tag)) {
            all.push('\n');
        }
    }
    let lines: Vec<&str> = all.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
    let text = lines.join("\n");
    text.replace("&lt;", "<").replace("&gt;", ">").replace("&quot;", "\"").replace("&amp;", "&")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_keeps_sentences_whole_and_blocks_apart() {
        let html = "<p>A <em>b</em>c\n&lt; 2<sup>8</sup></p>\n<ul><li>&amp;lt;</li></ul>end";
        assert_eq!(text(html), "A bc < 2^8\n&lt;\nend");
    }
}
