//! Takes what the teacher pastes, chooses, or drops.

use crate::ui::folders::{self, Dropped};
use crate::ui::{files, page};
use submissions::{Content, Inbox};
use wasm_bindgen::JsCast;
use web_sys::{Event, File, HtmlInputElement};

fn input(id: &str) -> Option<HtmlInputElement> {
    page::document()?.get_element_by_id(id)?.dyn_into().ok()
}

/// Opens the chooser with this id.
pub fn choose(id: &str) {
    input(id).inspect(|input| input.click());
}

/// Empties the field with this id, and returns what it held.
pub fn take_value(id: &str) -> String {
    let value = input(id).map(|input| input.value()).unwrap_or_default();
    input(id).inspect(|input| input.set_value(""));
    value
}

/// The files of a chooser that has changed. The same ones can then be chosen again.
pub fn take_files(event: &Event) -> Vec<File> {
    let Some(input) = event.target().and_then(|target| target.dyn_into::<HtmlInputElement>().ok())
    else {
        return Vec::new();
    };
    let files = input.files().as_ref().map(folders::chosen).unwrap_or_default();
    input.set_value("");
    files
}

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
        match bytes {
            Some(bytes) => inbox.add(&path, &bytes)?,
            None => inbox.note(&path, Content::Unreadable(files::UNREADABLE.to_owned()))?,
        }
    }
    inbox.forget_repeats();
    Ok(inbox)
}
