//! Turns bytes into text, however an editor, a shell, or a spreadsheet saved them. Knows no format,
//! so the site's other files use it too.

use std::borrow::Cow;

/// The characters of the bytes 0x80 to 0x9F in Windows-1252. The rest of it is Latin-1.
const WINDOWS_1252: &str = "€\u{81}‚ƒ„…†‡ˆ‰Š‹Œ\u{8d}Ž\u{8f}\u{90}‘’“”•–—˜™š›œ\u{9d}žŸ";
/// How many bytes at the start of a file decide whether it is text, and in which encoding.
const SAMPLE_BYTES: usize = 512;

/// A file as text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Decoded<'a> {
    /// Without a byte order mark.
    pub text: Cow<'a, str>,
    /// A sentence, if the encoding is a guess.
    pub note: Option<String>,
}

/// Decodes UTF-8, UTF-16, or UTF-32. Bytes that are not valid UTF-8 are read as Windows-1252, which
/// includes Latin-1, so values that differ in the file still differ. `None` for binary data.
pub fn decode(bytes: &[u8]) -> Option<Decoded<'_>> {
    let sample = &bytes[..bytes.len().min(SAMPLE_BYTES)];
    // Without a byte order mark, UTF-16 shows in the zero halves of its ASCII characters.
    let has_zeros_at = |parity: usize| {
        let zeros = sample.iter().skip(parity).step_by(2).filter(|byte| **byte == 0).count();
        zeros * 4 > sample.len()
    };
    let mut note = None;
    let text: Cow<'_, str> = match bytes {
        [0xff, 0xfe, 0, 0, rest @ ..] => utf32(rest, u32::from_le_bytes)?.into(),
        [0, 0, 0xfe, 0xff, rest @ ..] => utf32(rest, u32::from_be_bytes)?.into(),
        [0xff, 0xfe, rest @ ..] => utf16(rest, u16::from_le_bytes).into(),
        [0xfe, 0xff, rest @ ..] => utf16(rest, u16::from_be_bytes).into(),
        _ if has_zeros_at(1) => utf16(bytes, u16::from_le_bytes).into(),
        _ if has_zeros_at(0) => utf16(bytes, u16::from_be_bytes).into(),
        _ => {
            let bytes = bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(bytes);
            std::str::from_utf8(bytes).map(Cow::from).unwrap_or_else(|error| {
                let line = bytes[..error.valid_up_to()].split(|byte| *byte == b'\n').count();
                note = Some(format!(
                    "Bytes that are not UTF-8, the first on line {line}, were read as Latin-1."
                ));
                utf8_or_windows_1252(bytes).into()
            })
        }
    };
    let is_binary = text.chars().take(SAMPLE_BYTES).any(|c| c == '\0');
    (!is_binary).then_some(Decoded { text, note })
}

fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> String {
    let chars = char::decode_utf16(bytes.as_chunks().0.iter().copied().map(unit));
    chars.map(|c| c.unwrap_or(char::REPLACEMENT_CHARACTER)).collect()
}

fn utf32(bytes: &[u8], unit: fn([u8; 4]) -> u32) -> Option<String> {
    bytes.as_chunks().0.iter().copied().map(unit).map(char::from_u32).collect()
}

fn utf8_or_windows_1252(bytes: &[u8]) -> String {
    let mut text = String::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        text += chunk.valid();
        text.extend(chunk.invalid().iter().map(|byte| {
            let special = WINDOWS_1252.chars().nth(usize::from(byte.wrapping_sub(0x80)));
            special.unwrap_or(char::from(*byte))
        }));
    }
    text
}

/// Drops a byte order mark and DOS's end-of-file mark, and makes every line end in LF or CRLF.
pub fn normalize(text: &str) -> Cow<'_, str> {
    let text = text.trim_start_matches('\u{feff}').trim_end_matches('\u{1a}');
    if text.split('\r').skip(1).all(|after| after.starts_with('\n')) {
        return text.into();
    }
    // CR CR LF is what a program writes when it and Windows both add the CR.
    text.replace("\r\r\n", "\n").replace("\r\n", "\n").replace('\r', "\n").into()
}
