//! What comes before a history's text: the folder that holds it, and its compression. Knows no file
//! system, so the page and the command share it.

use super::BYTES_MAX;
use super::encoding::{self, Decoded, Decoder};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::io::{self, Read as _};

/// The files of a run that hold its history, the most exact first.
pub const HISTORY_NAMES: [&str; 6] =
    ["history.edn", "history.json", "history.jsonl", "history.csv", "history.txt", "jepsen.log"];

/// How a gzip file begins.
pub const GZIP_START: &[u8] = b"\x1f\x8b";
/// The sentence for a gzip file that cannot be unpacked.
pub const DAMAGED_GZIP: &str = "This gzip file is damaged or was cut short. Compress it again.";
const NO_MEMORY: &str = "There is not enough memory to unpack this gzip file. Close other programs, \
    or use a shorter file.";

/// How files that are not text begin, what they are, and what to do instead.
const SIGNATURES: [(&[u8], &str, &str); 6] = [
    (b"JEPSEN", "Jepsen's binary test.jepsen", "Use the history.edn in the same folder."),
    (b"PK\x03\x04", "a ZIP archive or a workbook", "Unpack it, or save the sheet as CSV."),
    (b"\xd0\xcf\x11\xe0", "an Excel workbook", "Save the sheet as CSV."),
    (b"\xfd7zXZ\0", "compressed with xz", "Unpack it, or use gzip."),
    (b"\x28\xb5\x2f\xfd", "compressed with Zstandard", "Unpack it, or use gzip."),
    (b"BZh91AY", "compressed with bzip2", "Unpack it, or use gzip."),
];

/// Refuses a file by its size, so that it need not be read.
///
/// # Errors
/// A sentence, if it is larger than [`BYTES_MAX`].
pub fn check_size(bytes: u64) -> Result<(), String> {
    check_size_within(bytes, BYTES_MAX)
}

/// Like [`check_size`], with a limit of your own.
///
/// # Errors
/// A sentence, if it is larger than `bytes_max`.
pub fn check_size_within(bytes: u64, bytes_max: usize) -> Result<(), String> {
    if bytes <= bytes_max as u64 {
        return Ok(());
    }
    let megabytes = bytes_max >> 20;
    Err(format!(
        "This file is larger than {megabytes} MB. Check one key at a time, or a shorter test."
    ))
}

/// The text of a file, which may be compressed with gzip.
///
/// # Errors
/// A sentence that says what the file is instead.
pub fn unpack(bytes: &[u8]) -> Result<Decoded<'_>, String> {
    unpack_with(bytes, BYTES_MAX, encoding::decode)
}

/// Like [`unpack`], with a limit of your own, and without linking the decoder.
///
/// # Errors
/// The same.
pub fn unpack_with(bytes: &[u8], bytes_max: usize, decode: Decoder) -> Result<Decoded<'_>, String> {
    let plain = gunzip(bytes, bytes_max);
    if matches!(plain, Err(NO_MEMORY)) {
        // More memory would not help a file that is too large anyway.
        let size = io::copy(&mut unpacker(bytes, bytes_max), &mut io::sink());
        check_size_within(size.map_err(|_| DAMAGED_GZIP)?, bytes_max)?;
    }
    let plain = plain?;
    check_size_within(plain.len() as u64, bytes_max)?;
    match plain {
        Cow::Borrowed(plain) => as_text(plain, decode),
        Cow::Owned(plain) => {
            let Decoded { text, encoding, note } = as_text(&plain, decode)?;
            Ok(Decoded { text: text.into_owned().into(), encoding, note })
        }
    }
}

/// The content of a gzip file, up to one byte more than `bytes_max`. Any other file stays as it is.
///
/// # Errors
/// A sentence, if the file is damaged or memory runs out.
pub fn gunzip(bytes: &[u8], bytes_max: usize) -> Result<Cow<'_, [u8]>, &'static str> {
    if !bytes.starts_with(GZIP_START) {
        return Ok(bytes.into());
    }
    let mut plain = Vec::new();
    match unpacker(bytes, bytes_max).read_to_end(&mut plain) {
        Ok(_) => Ok(plain.into()),
        Err(error) if error.kind() == io::ErrorKind::OutOfMemory => Err(NO_MEMORY),
        Err(_) => Err(DAMAGED_GZIP),
    }
}

fn unpacker(bytes: &[u8], bytes_max: usize) -> impl io::Read {
    flate2::read::MultiGzDecoder::new(bytes).take((bytes_max as u64).saturating_add(1))
}

fn as_text(bytes: &[u8], decode: Decoder) -> Result<Decoded<'_>, String> {
    if bytes.get(257..262) == Some(b"ustar") {
        return Err("This file is a tar archive. Unpack it, and use the folder.".to_owned());
    }
    match (decode(bytes), SIGNATURES.iter().find(|(start, ..)| bytes.starts_with(start))) {
        (Some(decoded), _) if decoded.note.is_none() => Ok(decoded),
        (_, Some((_, what, advice))) => Err(format!("This file is {what}. {advice}")),
        (decoded, None) => decoded.ok_or_else(|| encoding::NOT_TEXT.to_owned()),
    }
}

/// The history of each run among the files of a folder such as Jepsen's `store/`, as indices into
/// `paths`, whose parts are separated by slashes. Runs are in the order of their folders' names,
/// which in a `store/` are the times at which they began.
///
/// # Errors
/// A sentence, if there is none.
pub fn find_histories(paths: &[String]) -> Result<Vec<usize>, String> {
    let mut best: BTreeMap<&str, (usize, usize)> = BTreeMap::new();
    for (index, path) in paths.iter().enumerate() {
        let (folder, name) = path.rsplit_once('/').unwrap_or(("", path));
        let name = name.strip_suffix(".gz").unwrap_or(name);
        if let Some(rank) = HISTORY_NAMES.iter().position(|one| one.eq_ignore_ascii_case(name)) {
            let known = best.entry(folder).or_insert((rank, index));
            *known = (rank, index).min(*known);
        }
    }
    // Jepsen repeats each key's part of a run's history in `independent/<key>/`.
    let is_part_of_run = |folder: &str| {
        let run = folder.rsplit_once("independent/").map(|(run, _)| run.trim_end_matches('/'));
        run.is_some_and(|run| best.contains_key(run))
    };
    let runs = best.iter().filter(|(folder, _)| !is_part_of_run(folder));
    let runs: BTreeMap<_, usize> =
        runs.map(|(folder, (_, index))| ((folder.rsplit('/').next(), folder), *index)).collect();
    if runs.is_empty() {
        let names = HISTORY_NAMES.join(", ");
        return Err(format!("This folder holds no history. Expected one of these files: {names}."));
    }
    Ok(runs.into_values().collect())
}
