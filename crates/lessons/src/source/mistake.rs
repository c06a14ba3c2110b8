//! Mistakes of authors: where, and what was expected. Knows files and lines, not what is in them.

use judge::format::{encoding, file::gunzip};
use std::borrow::Cow;
use std::fmt;
use std::ops::Range;
use std::path::Path;

/// Letters of a complaint. What an author wrote stands in it, and may be a whole file.
const SAYS_CHARS_MAX: usize = 1_200;
/// Bytes of a name for which others like it are looked for.
const NAME_BYTES_MAX: usize = 80;
/// Megabytes of a file, once it is unpacked.
const FILE_MEGABYTES_MAX: usize = 16;

/// Something in a lesson's files that the build cannot accept.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Mistake {
    /// Path of the file, as the author knows it.
    pub file: String,
    /// Line from 1; 0 when it is about the file as a whole.
    pub line: u32,
    /// A sentence: what is wrong, and what was expected.
    pub says: String,
}

impl fmt::Display for Mistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let says = shortened(&self.says);
        match self.line {
            0 => write!(f, "{}: {says}", self.file),
            line => write!(f, "{}:{line}: {says}", self.file),
        }
    }
}

/// The text of a file, for saying where in it something is.
#[derive(Clone, Copy, Debug)]
pub struct Source<'a> {
    /// Its path.
    pub file: &'a str,
    /// Its whole text.
    pub text: &'a str,
}

impl Source<'_> {
    /// The line of a byte offset, from 1.
    pub fn line(&self, offset: usize) -> u32 {
        let before = &self.text[..self.text.floor_char_boundary(offset)];
        // This package is not optimized, and `matches` searches with code that is.
        u32::try_from(before.matches('\n').count())
            .map_or(u32::MAX, |lines| lines.saturating_add(1))
    }

    /// A mistake at a byte offset.
    pub fn mistake(&self, offset: usize, says: impl Into<String>) -> Mistake {
        Mistake { file: self.file.to_owned(), line: self.line(offset), says: says.into() }
    }
}

/// Without its middle, if it is too long to read.
fn shortened(says: &str) -> Cow<'_, str> {
    let letters: Vec<char> = says.chars().collect();
    if letters.len() <= SAYS_CHARS_MAX {
        return Cow::Borrowed(says);
    }
    let (head, tail) = (
        letters.iter().take(SAYS_CHARS_MAX / 2),
        letters.iter().skip(letters.len() - SAYS_CHARS_MAX / 2),
    );
    head.chain(&['\u{2026}']).chain(tail).copied().collect()
}

/// The mistakes found so far: authors want them all at once.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Mistakes(pub Vec<Mistake>);

impl Mistakes {
    /// Notes a mistake.
    pub fn add(&mut self, mistake: Mistake) {
        self.0.push(mistake);
    }

    /// Notes the mistake, if it is one, and goes on without the value.
    pub fn keep<T>(&mut self, result: Result<T, Mistake>) -> Option<T> {
        result.map_err(|mistake| self.add(mistake)).ok()
    }
}

impl fmt::Display for Mistakes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|mistake| writeln!(f, "{mistake}"))
    }
}

/// What a file's byte range is after `base` bytes that come before it.
pub fn shifted(span: Range<usize>, base: usize) -> Range<usize> {
    span.start + base..span.end + base
}

/// How a mistake names a file: relative to `root`, with forward slashes on every system.
pub(super) fn file_name(root: &Path, path: &Path) -> String {
    let relative = path.strip_prefix(root).unwrap_or(path);
    relative.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/")
}

/// Reads a text file in any usual encoding, compressed with gzip or not, with LF for every line
/// ending. Its path relative to `root` is what mistakes name.
pub fn read(root: &Path, path: &Path) -> Result<(String, String), Mistake> {
    let file = file_name(root, path);
    let text = std::fs::read(path).map_err(|error| error.to_string()).and_then(|bytes| {
        let bytes = gunzip(&bytes, FILE_MEGABYTES_MAX << 20)?;
        if bytes.len() > FILE_MEGABYTES_MAX << 20 {
            return Err(format!("it holds more than {FILE_MEGABYTES_MAX} MB."));
        }
        let decoded = encoding::decode(&bytes).ok_or("it is not text. Save it as UTF-8.")?;
        Ok(encoding::normalize(&decoded.text).replace("\r\n", "\n"))
    });
    match text {
        Ok(text) => Ok((file, text)),
        Err(why) => Err(Mistake { file, line: 0, says: format!("cannot be read: {why}") }),
    }
}

/// "there is no X; there are A, B and C", with the nearest name first if one is near.
pub fn unknown(what: &str, name: &str, known: &[impl AsRef<str>]) -> String {
    let names: Vec<&str> = known.iter().map(AsRef::as_ref).collect();
    let comparable = names.iter().filter(|_| name.len() <= NAME_BYTES_MAX);
    let typed = comparable
        .map(|known| (strsim::osa_distance(&name.to_lowercase(), &known.to_lowercase()), *known))
        .min()
        .filter(|(far, known)| *far * 3 <= known.len().max(3));
    let part = || names.iter().find(|known| name.len() >= 4 && known.contains(name)).copied();
    let near = typed.map(|(_, known)| known).or_else(part);
    let suggestion =
        near.map_or(String::new(), |known| format!(" Did you mean \u{201c}{known}\u{201d}?"));
    let list =
        if names.is_empty() { "nothing to choose from here".to_owned() } else { names.join(", ") };
    format!("there is no {what} \u{201c}{name}\u{201d}.{suggestion} Known: {list}.")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_reads_the_same_however_an_editor_saved_it() {
        let folder = std::env::temp_dir();
        let path = folder.join(format!("faultline-saved-{}.toml", std::process::id()));
        let read_back = |bytes: &[u8]| {
            std::fs::write(&path, bytes).expect("it can be written");
            let text = read(&folder, &path).map(|(_, text)| text);
            std::fs::remove_file(&path).expect("it can be removed");
            text
        };
        let text = "title = \"Café\"\nseed = 1\n";
        let windows = format!("\u{feff}{}", text.replace('\n', "\r\n"));
        let utf16: Vec<u8> = windows.encode_utf16().flat_map(u16::to_le_bytes).collect();
        for bytes in [windows.as_bytes(), &utf16, b"title = \"Caf\xe9\"\rseed = 1\r"] {
            assert_eq!(read_back(bytes).as_deref(), Ok(text));
        }
        let gzip =
            b"\x1f\x8b\x08\x00\x00\x00\x00\x00\x02\x03\x2b\xc9\x2c\xc9\x49\x55\xb0\x55\x50\x72\
            \x4e\x4c\x3b\xbc\x52\x89\xab\x38\x35\x35\x05\xc8\x35\xe4\x02\x00\x7c\x95\xf3\xf8\
            \x19\x00\x00\x00";
        assert_eq!(read_back(gzip).as_deref(), Ok(text));
        assert!(read_back(&gzip[..30]).is_err_and(|one| one.says.contains("cut short")));
        assert!(read_back(b"PK\x03\x04\x14\0").is_err_and(|one| one.says.contains("not text")));
    }
}
