//! Reads the files that the teacher has chosen or dropped.

use super::roster::Export;
use crate::ui::browser::folders::{self, Dropped};
use crate::ui::browser::{files, readers};
use js_sys::Uint8Array;
use submissions::{Content, Inbox, Stored, shortlist};
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

/// What has come of the files.
pub struct Intake {
    pub inbox: Inbox,
    /// A course system's sheet that was among them, or why a spreadsheet is none.
    pub export: Option<Result<Export, String>>,
}

/// A file's content outside the program's memory, which never shrinks.
struct Buffer(Uint8Array);

impl Stored for Buffer {
    fn size(&self) -> u64 {
        self.0.length().into()
    }

    fn copy_to(&self, buffer: &mut [u8], offset: u64) -> std::io::Result<()> {
        let start = offset as u32;
        self.0.subarray(start, start + buffer.len() as u32).copy_to(buffer);
        Ok(())
    }
}

/// Adds the files to the inbox. The error says that they are too many, or that their reader did
/// not load, before any is read.
pub async fn read(mut inbox: Inbox, dropped: Vec<Dropped>) -> Result<Intake, String> {
    let listed = shortlist(with_paths(dropped).await);
    inbox.has_room(listed.len(), 0)?;
    let add = readers::intake().await?.add;
    let is_alone = listed.len() == 1;

    let mut export = None;
    for (path, file) in listed {
        if let Ok(Some(file)) = &file
            && may_be_export(&path)
        {
            match Export::read(file).await {
                Err(why) if !is_alone => inbox.note(&path, Content::Other(why))?,
                read => export = Some(read),
            }
            continue;
        }
        match load(&path, file).await {
            Ok(buffer) => add(&mut inbox, &path, &buffer)?,
            Err(content) => inbox.note(&path, content)?,
        }
    }
    inbox.forget_repeats();
    Ok(Intake { inbox, export })
}

/// A student's spreadsheet is never taken for the teacher's.
fn may_be_export(path: &str) -> bool {
    let is_table = [".csv", ".tsv", ".xls", ".xlsx"]
        .iter()
        .any(|ending| path.to_lowercase().ends_with(ending));
    is_table && !path.contains('/') && submissions::Account::of(path).is_none()
}

async fn with_paths(dropped: Vec<Dropped>) -> Vec<(String, Option<File>)> {
    let mut all = Vec::new();
    for one in dropped {
        match one {
            Dropped::File(file) => all
                .push((folders::path_in_folder(&file).unwrap_or_else(|| file.name()), Some(file))),
            Dropped::Folder(folder) => {
                // A folder that can't be listed has no file either, so it is listed as unreadable.
                for entry in folders::walk(folder.clone()).await.unwrap_or_else(|| vec![folder]) {
                    all.push((folders::path_of(&entry), folders::file_of(&entry).await));
                }
            }
        }
    }
    all
}

/// The error stands in the file's place.
async fn load(path: &str, file: Result<Option<File>, Content>) -> Result<Buffer, Content> {
    let file = file?.ok_or_else(|| Content::Unreadable(files::UNREADABLE.to_owned()))?;
    if let Some(content) = Content::of_size(path, file.size() as u64) {
        return Err(content);
    }
    match JsFuture::from(file.array_buffer()).await {
        Ok(buffer) => Ok(Buffer(Uint8Array::new(&buffer))),
        Err(_) => Err(Content::Unreadable(format!(
            "{} If it is a very large zip, unpack it first.",
            files::UNREADABLE
        ))),
    }
}
