//! Finds links in running text.

use crate::clean_link;

/// No link is shorter. This tells one from an address such as `video#t=90`.
const CHARS_MIN: usize = 12;
/// Bounds the work on a text that is full of links, or of lines that could continue one.
const LINKS_MAX: usize = 50;
const LINES_MAX: usize = 500;

/// A link in a text. Mail programs wrap long lines, so only its checksum can tell where it ends.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Link {
    /// The first has the link's start, such as `#w=`.
    pieces: Vec<String>,
}

impl Link {
    pub(crate) fn bytes(&self) -> usize {
        self.pieces.iter().map(String::len).sum()
    }

    /// What the link may be, the longest first.
    pub fn readings(&self) -> impl Iterator<Item = String> {
        (1..=self.pieces.len()).rev().map(|count| self.pieces[..count].concat())
    }
}

/// The different links that begin with `start`. One that is the beginning of another is a shortened
/// copy, as a web page shows it.
pub fn all(text: &str, start: &str) -> Vec<Link> {
    // Some mail systems wrap an address into one of their own.
    let text = text.replace("%23", "#").replace("%3D", "=").replace("%3d", "=");
    let mut links: Vec<Link> = Vec::new();
    for link in text.split(start).skip(1).take(LINKS_MAX).filter_map(|after| read(start, after)) {
        let is_same = |other: &Link| {
            let (one, other) = (&link.pieces[0], &other.pieces[0]);
            one.starts_with(other) || other.starts_with(one)
        };
        match links.iter().position(is_same) {
            Some(at) if links[at].pieces[0].len() < link.pieces[0].len() => links[at] = link,
            Some(_) => {}
            None => links.push(link),
        }
    }
    links
}

pub fn is_of_link(sign: char) -> bool {
    sign.is_ascii_alphanumeric() || matches!(sign, '-' | '_')
}

fn read(start: &str, after: &str) -> Option<Link> {
    let unquoted = after.lines().map(|line| line.trim_start_matches(['>', ' ']).trim());
    let mut pieces = Vec::new();
    for line in unquoted.filter(|line| !line.is_empty()).take(LINES_MAX) {
        let word = line.split(|sign: char| sign.is_whitespace() || sign == '>').next()?;
        let cleaned = clean_link(word);
        let piece = cleaned.split(|sign| !is_of_link(sign)).next()?;
        pieces.push(piece.to_owned());
        if word != line || piece != cleaned {
            break;
        }
    }
    let length: usize = pieces.iter().map(String::len).sum();
    pieces.first_mut()?.insert_str(0, start);
    (length >= CHARS_MIN).then_some(Link { pieces })
}
