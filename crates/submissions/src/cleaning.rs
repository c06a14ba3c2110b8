//! Undoes what mail and chat do to a link.

/// What wrapping and quoting put into a link besides white space, as typed and as a browser escapes it.
const INSERTED: [&str; 9] =
    [">", "\u{200b}", "%3E", "%E2%80%8B", "%20", "%09", "%0A", "%0D", "%C2%A0"];
const ESCAPED: [(&str, char); 7] = [
    ("%23", '#'),
    ("%3F", '?'),
    ("%3D", '='),
    ("%26", '&'),
    ("&amp;", '&'),
    ("%2D", '-'),
    ("%5F", '_'),
];
/// The keys that may follow the first in a fragment.
const LATER_KEYS: [&str; 2] = ["&s=", "&says="];

/// A link of any kind, or its fragment, without line breaks and the punctuation or query that follows it.
/// Other damage stays, for the link's decoder to name.
pub fn clean_link(text: &str) -> String {
    let link = unwrapped(text);
    match appended_query(&link) {
        // The sentence's punctuation may stand before it.
        Some(start) => unwrapped(&link[..start]),
        None => link,
    }
}

/// Where a query begins that stands behind the fragment.
fn appended_query(link: &str) -> Option<usize> {
    let fragment = link.find('#')?;
    let is_foreign = |rest: &str| !LATER_KEYS.iter().any(|key| rest.starts_with(key));
    let mut starts = link.match_indices(['?', '&']).map(|(at, _)| at);
    starts.find(|at| *at > fragment && is_foreign(&link[*at..]))
}

fn unwrapped(text: &str) -> String {
    let mut link = String::new();
    let mut rest = text;
    // The length of the link up to the last character that can end one.
    let mut end = 0;

    while let Some(first) = rest.chars().next() {
        let after = |start: &str| {
            let (head, tail) = rest.split_at_checked(start.len())?;
            head.eq_ignore_ascii_case(start).then_some(tail)
        };
        if let Some(tail) = INSERTED.into_iter().find_map(after) {
            rest = tail;
            continue;
        }

        let escaped = ESCAPED.into_iter().find_map(|(code, sign)| Some((sign, after(code)?)));
        let (sign, tail) = escaped.unwrap_or((first, &rest[first.len_utf8()..]));
        rest = tail;

        let is_in_escape = link.bytes().rev().take(2).any(|byte| byte == b'%');
        if !sign.is_whitespace() {
            link.push(sign);
        }
        if !is_in_escape && (sign.is_ascii_alphanumeric() || matches!(sign, '-' | '_' | '=')) {
            end = link.len();
        }
    }

    link.truncate(end);
    link
}

/// A file's text: cleaned if it is nothing but a link or a saved run, and else as it is.
pub fn clean_if_link(text: &str) -> String {
    let bare = text.trim_start_matches(|sign: char| !sign.is_alphanumeric() && sign != '#');
    if !["http", "faultline:", "#s=", "#w=", "#t="].iter().any(|start| bare.starts_with(start)) {
        return text.to_owned();
    }

    let link = clean_link(bare);
    let starts = ["#s=", "#w=", "#t=", "faultline:"];
    let is_link =
        starts.iter().find_map(|start| link.split_once(start)).is_some_and(|(page, rest)| {
            !page.contains(['"', '\'', '(']) && rest.chars().all(crate::link::is_of_link)
        });
    if is_link { link } else { text.to_owned() }
}

#[cfg(test)]
mod tests {
    use super::{clean_if_link, clean_link};

    #[test]
    fn a_file_is_cleaned_only_if_it_is_a_link() {
        assert_eq!(clean_if_link("> <https://a.org/#w=Ab\r\n> Cd>.\n"), "https://a.org/#w=AbCd");
        assert_eq!(clean_if_link("(faultline:Ab\nCd).\n"), "faultline:AbCd");
        for script in ["#s=1\ndef f(x):\n    pass\n", "http = 'a.org/#w=Ab'\n", "{ \"a\": 1 }"] {
            assert_eq!(clean_if_link(script), script);
        }
    }

    #[test]
    fn every_kind_of_link_survives_punctuation_and_wrapping() {
        for link in ["#s=Ab-", "#w=Ab_", "#t=Ab0", "#h=Ab", "#v=2&s=Ab", "#e=write-skew", "#tour"] {
            for end in ["", ".", ").", "]", ">,", "%3E", "%22", "\u{201d}", "%E3%80%82", "!\n"] {
                assert_eq!(clean_link(&format!("{link}{end}")), link);
            }
            let (head, tail) = link.split_at(4);
            for gap in ["\r\n", "\n> ", "%20", "%0d%0a", "\u{200b}"] {
                assert_eq!(clean_link(&format!("{head}{gap}{tail}")), link);
            }
        }
        assert_eq!(clean_link("#v%3D2&amp;s=Ab"), "#v=2&s=Ab");
        assert_eq!(clean_link("#w=A%5Fb%2dc%2D)."), "#w=A_b-c-");
    }

    #[test]
    fn a_link_survives_an_escaped_hash_and_an_appended_query() {
        for link in ["https://a.org/?embed&present#s=Ab", "#v=2&says=3&s=Ab", "#tour"] {
            for end in ["", "?utm_source=news", "&fbclid=1", "%3Fa%3D1", ").?a=1&b=2", "?a=1)."] {
                assert_eq!(clean_link(&format!("{link}{end}")), link);
                assert_eq!(clean_link(&format!("{link}{end}").replace('#', "%23")), link);
            }
        }
    }

    #[test]
    fn other_damage_is_left_for_the_decoder() {
        for link in ["", "#s=", "#s=A*b", "#s=A%C3%A9b"] {
            assert_eq!(clean_link(link), link);
        }
    }
}
