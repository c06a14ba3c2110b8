//! Finds the files that `faultline grade` is given, and the script in each.

use crate::input::{self, Unreadable};
use std::io::{self, Read as _, Seek as _, SeekFrom};
use std::path::{Path, PathBuf};
use submissions::{BYTES_MAX, Content, Inbox, Link, Stored, clean_if_link, clean_link, shortlist};
use workbench::{Task, link};

/// Standard input and a link have no name that says what they are.
const NAMELESS: &str = "script.py";

/// Every file that the arguments name, in folders and zips too. The error says which limit they exceed.
pub fn collect(arguments: &[PathBuf]) -> Result<Inbox, String> {
    let mut inbox = Inbox::default();
    let mut paths = Vec::new();
    for given in arguments {
        match given.is_dir().then(|| input::files_in(given)) {
            Some(Ok(files)) if !files.is_empty() => paths.extend(listed(given, files)),
            _ => paths.push((given.clone(), None)),
        }
    }
    inbox.has_room(paths.len(), 0)?;
    for (path, hidden) in &paths {
        let (name, given) = (input::name(path), path.to_string_lossy());
        if let Some(hidden) = hidden {
            inbox.note(&name, hidden.clone())?;
            continue;
        }
        if let Some(file) = OnDisk::open(path).filter(|_| name == given) {
            inbox.add_stored(&name, &file)?;
            continue;
        }
        let cleaned = clean_if_link(&given);
        match link::find(&cleaned).map_or_else(|| bytes(path), |link| Ok(clean_link(link).into())) {
            Ok(bytes) if name != given => {
                inbox.note(&name, Content::of(NAMELESS, &unzipped(&bytes)))?
            }
            Ok(bytes) => inbox.add(&name, &bytes)?,
            Err(why) => inbox.note(&name, Content::Unreadable(why.says))?,
        }
    }
    Ok(inbox)
}

/// The files of a folder, each with its content if it is not to be read.
fn listed(folder: &Path, files: Vec<PathBuf>) -> impl Iterator<Item = (PathBuf, Option<Content>)> {
    let named = files.into_iter().map(|file| {
        let below = file.strip_prefix(folder).unwrap_or(&file).to_string_lossy();
        (below.replace(std::path::MAIN_SEPARATOR, "/"), file)
    });
    shortlist(named.collect()).into_iter().map(|(below, file)| match file {
        Ok(file) => (file, None),
        Err(content) => (folder.join(below), Some(content)),
    })
}

/// A regular file. Unlike a pipe, it can be read in any order.
struct OnDisk {
    file: std::fs::File,
    size: u64,
}

impl OnDisk {
    fn open(path: &Path) -> Option<Self> {
        let size = path.metadata().ok().filter(|about| about.is_file())?.len();
        Some(OnDisk { file: std::fs::File::open(path).ok()?, size })
    }
}

impl Stored for OnDisk {
    fn size(&self) -> u64 {
        self.size
    }

    fn copy_to(&self, buffer: &mut [u8], offset: u64) -> io::Result<()> {
        (&self.file).seek(SeekFrom::Start(offset))?;
        (&self.file).read_exact(buffer)
    }
}

fn unzipped(bytes: &[u8]) -> Vec<u8> {
    judge::format::file::gunzip(bytes, BYTES_MAX as usize)
        .map_or_else(|_| bytes.to_vec(), Vec::from)
}

fn bytes(path: &Path) -> Result<Vec<u8>, Unreadable> {
    if path.is_dir() {
        input::files_in(path)?;
        return Err("This folder is empty, or only a link to one.".to_owned().into());
    }
    let mut bytes = Vec::new();
    input::open(path)?.take(BYTES_MAX + 1).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// The script of a link, and its task. Of several readings, the shortest names the mistake.
pub fn decode(found: &Link) -> Result<(String, Option<&'static Task>), Unreadable> {
    let mut decoded = Err(String::new());
    for reading in found.readings() {
        decoded = decoded.or_else(|_| link::decode(&reading));
    }
    Ok(decoded.map(|link| (link.source, Some(link.task)))?)
}

/// The one script that a path or a link holds, and the task that a link names.
pub fn script(path: &Path) -> Result<(String, Option<&'static Task>), Unreadable> {
    let inbox = collect(&[path.to_owned()])?;
    match inbox.files.iter().map(|file| &file.content).collect::<Vec<_>>()[..] {
        [Content::Script(source)] => Ok((source.clone(), None)),
        [Content::ScriptLink(link)] => decode(link),
        [Content::Unreadable(says) | Content::Other(says)] => Err(says.clone().into()),
        _ => Err("This is not one script, or one link to a script.".to_owned().into()),
    }
}

/// Refuses a link for another task. A script is graded by the task that is given, never by its link's.
pub fn check_task(named: Option<&Task>, task: &Task) -> Result<(), Unreadable> {
    match named.filter(|named| named.id != task.id) {
        Some(other) => {
            Err(format!("This link is for the task {}, not {}.", other.id, task.id).into())
        }
        None => Ok(()),
    }
}
