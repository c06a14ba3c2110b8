//! Reads a zip entry by entry, so that one of any size takes little memory. Errors are sentences.

use std::collections::BTreeSet;
use std::io::{self, Read, Seek, SeekFrom};
use zip::read::{ZipReadOptions, read_zipfile_from_stream_with_options};
use zip::{CompressionMethod, ZipArchive};

const DAMAGED: &str = "This zip is damaged or was cut short. Download it again.";
const DAMAGED_FILE: &str = "This file is damaged inside its zip. Download the zip again.";
/// These two bound the memory that a zip's directory takes.
const ENTRIES_MAX: u64 = 200_000;
const NAME_BYTES_MAX: usize = 500;
/// The records that end a zip, with the longest comment.
const END_BYTES_MAX: u64 = 66_000;

/// A file that need not fit into memory.
pub trait Stored {
    /// In bytes.
    fn size(&self) -> u64;
    /// Fills all of `buffer`. It is never asked for bytes beyond its size.
    fn copy_to(&self, buffer: &mut [u8], offset: u64) -> io::Result<()>;
}

impl Stored for &[u8] {
    fn size(&self) -> u64 {
        self.len() as u64
    }

    fn copy_to(&self, buffer: &mut [u8], offset: u64) -> io::Result<()> {
        (&self[offset as usize..]).read_exact(buffer)
    }
}

#[derive(Clone, Copy)]
struct Reader<'a> {
    file: &'a dyn Stored,
    at: u64,
}

impl Read for Reader<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let offset = self.at.min(self.file.size());
        let length = (self.file.size() - offset).min(buffer.len() as u64);
        self.file.copy_to(&mut buffer[..length as usize], offset)?;
        self.at += length;
        Ok(length as usize)
    }
}

impl Seek for Reader<'_> {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        let at = match to {
            SeekFrom::Start(at) => Some(at),
            SeekFrom::End(by) => self.file.size().checked_add_signed(by),
            SeekFrom::Current(by) => self.at.checked_add_signed(by),
        };
        self.at = at.ok_or(io::ErrorKind::InvalidInput)?;
        Ok(self.at)
    }
}

pub struct Entry {
    /// Unpacked, as the zip declares it.
    pub size: u64,
    pub is_name_guessed: bool,
    /// Its own, or that of the later entry with the same name.
    index: usize,
    /// Its own header, if there is such a later entry.
    shadowed: Option<Header>,
}

/// The fixed part of an entry's header in the central directory.
struct Header([u8; 46]);

fn little_endian(bytes: &[u8]) -> u64 {
    bytes.iter().rev().fold(0, |number, byte| (number << 8) | u64::from(*byte))
}

impl Header {
    fn crc(&self) -> u32 {
        little_endian(&self.0[16..20]) as u32
    }

    fn packed_size(&self) -> u64 {
        little_endian(&self.0[20..24])
    }

    fn size(&self) -> u64 {
        little_endian(&self.0[24..28])
    }

    /// Those of the name, the extra fields, and the comment, which follow in this order.
    fn lengths(&self) -> [u64; 3] {
        [28, 30, 32].map(|at| little_endian(&self.0[at..at + 2]))
    }

    fn file_offset(&self) -> u64 {
        little_endian(&self.0[42..])
    }
}

pub struct Archive<'a> {
    file: &'a dyn Stored,
    zip: ZipArchive<Reader<'a>>,
}

impl<'a> Archive<'a> {
    pub fn open(file: &'a dyn Stored) -> Result<Self, &'static str> {
        let mut end = Vec::new();
        let at = file.size().saturating_sub(END_BYTES_MAX);
        Reader { file, at }.read_to_end(&mut end).map_err(|_| DAMAGED)?;
        // Only Zip64's end record can count this high. One before the last header is an inner zip's.
        let last = end
            .windows(40)
            .rfind(|record| matches!(record, [b'P', b'K', 6, 6, ..] | [b'P', b'K', 1, 2, ..]));
        if last.is_some_and(|record| record[2] == 6 && little_endian(&record[32..]) > ENTRIES_MAX) {
            return Err(crate::listing::CROWDED);
        }

        let zip = ZipArchive::new(Reader { file, at: 0 }).map_err(|_| DAMAGED)?;
        Ok(Archive { file, zip })
    }

    /// Its files with their paths, of which two may be the same.
    pub fn entries(&self) -> Result<Vec<(String, Entry)>, &'static str> {
        let shadowed =
            self.shadowed().ok_or("This zip has two files of one name. Unpack it first.")?;
        let shadowed = shadowed.into_iter().map(|(index, header)| (index, Some(header)));

        let mut entries = Vec::new();
        for (index, shadowed) in shadowed.chain((0..self.zip.len()).map(|index| (index, None))) {
            let file = self.zip.by_index_data(index).map_err(|_| DAMAGED)?;
            let name = file.name().map_err(|_| DAMAGED)?;
            let path = name[..name.floor_char_boundary(NAME_BYTES_MAX)].replace('\\', "/");
            let size = shadowed.as_ref().map_or(file.size(), Header::size);
            let is_name_guessed = str::from_utf8(file.name_raw()).is_err();
            if !file.is_dir() {
                entries.push((path, Entry { size, is_name_guessed, index, shadowed }));
            }
        }
        Ok(entries)
    }

    /// Of several entries with one name, `ZipArchive` lists the last. These are the others.
    fn shadowed(&self) -> Option<Vec<(usize, Header)>> {
        let mut found = Vec::new();
        if !self.zip.has_duplicate_names() {
            return Some(found);
        }
        let files = (0..self.zip.len()).flat_map(|index| self.zip.by_index_data(index));
        let listed: BTreeSet<u64> = files.map(|file| file.central_header_start()).collect();

        let mut reader = Reader { file: self.file, at: self.zip.central_directory_start() };
        while reader.at < *listed.last()? {
            let is_listed = listed.contains(&reader.at);
            let mut header = Header([0; 46]);
            reader.read_exact(&mut header.0).ok()?;
            let [name_bytes, extra_bytes, comment_bytes] = header.lengths();
            let mut name = vec![0; name_bytes as usize];
            reader.read_exact(&mut name).ok()?;
            reader.at += extra_bytes + comment_bytes;
            if !is_listed {
                found.push((self.zip.index_for_name_raw(&name)?, header));
            }
        }
        Some(found)
    }

    /// Reads no more than the entry declares, which the caller has found acceptable.
    pub fn unpack(&self, entry: &Entry) -> Result<Vec<u8>, &'static str> {
        let about = self.zip.by_index_data(entry.index).map_err(|_| DAMAGED_FILE)?;
        if about.encrypted() {
            return Err("This file is protected by a password. Unpack its zip first.");
        }
        if ![CompressionMethod::Stored, CompressionMethod::Deflated].contains(&about.compression())
        {
            return Err("This file is compressed in an unusual way. Unpack its zip first.");
        }

        let Some(header) = &entry.shadowed else {
            return read_all(self.zip.clone().by_index(entry.index).ok(), entry.size);
        };
        let mut reader = Reader { file: self.file, at: self.zip.offset() + header.file_offset() };
        let options = ZipReadOptions::default()
            .override_crc(header.crc())
            .override_compressed_size(header.packed_size())
            .override_uncompressed_size(header.size());
        read_all(
            read_zipfile_from_stream_with_options(&mut reader, options).ok().flatten(),
            entry.size,
        )
    }
}

fn read_all(file: Option<impl Read>, size: u64) -> Result<Vec<u8>, &'static str> {
    let mut bytes = Vec::with_capacity(size as usize + 1);
    file.ok_or(DAMAGED_FILE)?.take(size + 1).read_to_end(&mut bytes).map_err(|_| DAMAGED_FILE)?;
    if bytes.len() as u64 == size { Ok(bytes) } else { Err(DAMAGED_FILE) }
}
