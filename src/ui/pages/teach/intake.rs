//! Reads the files that the teacher has chosen or dropped.

use crate::ui::browser::files;
use crate::ui::browser::folders::{self, Dropped};
use submissions::{Content, Inbox};
use web_sys::File;

/// The inbox with these files too. The error names a limit, and comes before any file is read if their
/// number or their sizes show it.
pub async fn read(mut inbox: Inbox, dropped: Vec<Dropped>) -> Result<Inbox, String> {
    let mut all: Vec<(String, Option<File>)> = Vec::new();
    for one in dropped {
        match one {
            Dropped::File(file) => all
                .push((folders::path_in_folder(&file).unwrap_or_else(|| file.name()), Some(file))),
            Dropped::Folder(folder) => {
                // A folder that can't be listed has no file either, so it is listed as unreadable.
                let entries = folders::walk(folder.clone()).await.unwrap_or_else(|| vec![folder]);
                inbox.has_room(all.len() + entries.len(), 0)?;
                for entry in entries {
                    all.push((folders::path_of(&entry), folders::file_of(&entry).await));
                }
            }
        }
    }
    inbox.has_room(
        all.len(),
        all.iter().filter_map(|(_, file)| file.as_ref()).map(|file| file.size() as u64).sum(),
    )?;
    for (path, file) in all {
        let bytes = if let Some(file) = file { files::bytes(&file).await } else { None };
        match (Content::of_hidden(&path), bytes) {
            (Some(hidden), _) => inbox.note(&path, hidden)?,
            (None, Some(bytes)) => inbox.add(&path, &bytes)?,
            (None, None) => inbox.note(&path, Content::Unreadable(files::UNREADABLE.to_owned()))?,
        }
    }
    inbox.forget_repeats();
    Ok(inbox)
}
