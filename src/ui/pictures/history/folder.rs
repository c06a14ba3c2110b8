//! Finds the history in a folder that the reader dropped or chose, such as Jepsen's `store/`.

use crate::scenario::words::thousands;
use crate::ui::browser::files::UNREADABLE;
use crate::ui::browser::folders::{self, Dropped, path_in_folder};
use judge::format::file::find_histories;
use wasm_bindgen::JsValue;
use web_sys::{File, FileList};

/// A file, and what to call it. The error is a sentence.
pub type Found = Result<(File, String), String>;

/// The folder that is being dropped, if that comes first.
pub fn dropped(event: &JsValue) -> Option<JsValue> {
    match folders::dropped(event).into_iter().next()? {
        Dropped::Folder(entry) => Some(entry),
        Dropped::File(_) => None,
    }
}

/// The history below a dropped folder.
pub async fn in_entry(root: JsValue) -> Found {
    let entries =
        folders::walk(root).await.ok_or("This folder could not be read. Drop its history.edn.")?;
    let (index, title) = latest(&entries.iter().map(folders::path_of).collect::<Vec<_>>())?;
    Ok((folders::file_of(&entries[index]).await.ok_or(UNREADABLE)?, title))
}

/// A single file, or the history among the files of a folder. `None` if there are none.
pub fn in_list(list: &FileList) -> Option<Found> {
    let mut files = folders::chosen(list);
    let paths: Vec<String> =
        files.iter().map(|file| path_in_folder(file).unwrap_or_else(|| file.name())).collect();
    let is_folder = path_in_folder(files.first()?).is_some();
    let found = match latest(&paths) {
        Err(_) if !is_folder => Ok((0, paths[0].clone())),
        found => found,
    };
    Some(found.map(|(index, title)| (files.swap_remove(index), title)))
}

fn latest(paths: &[String]) -> Result<(usize, String), String> {
    let runs = find_histories(paths)?;
    let index = runs.last().copied().unwrap_or_default();
    let path = &paths[index];
    Ok(match runs.len() as u64 {
        1 => (index, path.to_owned()),
        count => (index, format!("{path} (the latest of {} runs)", thousands(count))),
    })
}
