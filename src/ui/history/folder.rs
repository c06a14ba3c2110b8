//! Finds the history in a folder that the reader dropped or chose, such as Jepsen's `store/`.

use crate::scenario::words::thousands;
use crate::ui::files::UNREADABLE;
use js_sys::{Array, Function, Promise, Reflect};
use judge::format::file::find_histories;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{File, FileList};

/// A `store/` is three folders deep. The limit ends a walk along links that form a cycle.
const DEPTH_MAX: usize = 8;

/// A file, and what to call it. The error is a sentence.
pub type Found = Result<(File, String), String>;

fn property(object: &JsValue, name: &str) -> Option<JsValue> {
    Reflect::get(object, &name.into()).ok().filter(JsValue::is_truthy)
}

fn method(object: &JsValue, name: &str) -> Option<Function> {
    property(object, name)?.dyn_into().ok()
}

/// Calls a method that takes one callback for its result and one for its error.
async fn ask(object: &JsValue, name: &str) -> Option<JsValue> {
    let method = method(object, name)?;
    let promise = Promise::new(&mut |resolve, reject| {
        if let Err(error) = method.call2(object, &resolve, &reject) {
            // Rejecting a promise does not throw.
            let _ = reject.call1(&JsValue::NULL, &error);
        }
    });
    JsFuture::from(promise).await.ok()
}

/// The folder that is being dropped, as a `FileSystemDirectoryEntry`. A browser hands it over only
/// while the event lasts.
pub fn dropped(event: &JsValue) -> Option<JsValue> {
    let item = property(&property(&property(event, "dataTransfer")?, "items")?, "0")?;
    let entry = method(&item, "webkitGetAsEntry")?.call0(&item).ok()?;
    property(&entry, "isDirectory").map(|_| entry)
}

/// The history below a dropped folder.
pub async fn in_entry(root: JsValue) -> Found {
    let entries = walk(root).await.ok_or("This folder could not be read. Drop its history.edn.")?;
    let path = |entry| property(entry, "fullPath").and_then(|path| path.as_string());
    let paths: Vec<String> = entries.iter().map(|entry| path(entry).unwrap_or_default()).collect();
    let (index, title) = latest(&paths)?;
    let file = ask(&entries[index], "file").await.and_then(|file| file.dyn_into().ok());
    Ok((file.ok_or(UNREADABLE)?, title))
}

/// A single file, or the history among the files of a folder. `None` if there are none.
pub fn in_list(list: &FileList) -> Option<Found> {
    let mut files: Vec<File> = (0..list.length()).filter_map(|index| list.item(index)).collect();
    let in_folder = |file: &File| property(file, "webkitRelativePath")?.as_string();
    let paths: Vec<String> =
        files.iter().map(|file| in_folder(file).unwrap_or_else(|| file.name())).collect();
    let is_folder = in_folder(files.first()?).is_some();
    let found = match latest(&paths) {
        Err(_) if !is_folder => Ok((0, paths[0].clone())),
        found => found,
    };
    Some(found.map(|(index, title)| (files.swap_remove(index), title)))
}

fn latest(paths: &[String]) -> Result<(usize, String), String> {
    let runs = find_histories(paths)?;
    let index = runs.last().copied().unwrap_or_default();
    let path = paths[index].trim_start_matches('/');
    Ok(match runs.len() as u64 {
        1 => (index, path.to_owned()),
        count => (index, format!("{path} (the latest of {} runs)", thousands(count))),
    })
}

/// The entries of all files below a folder.
async fn walk(root: JsValue) -> Option<Vec<JsValue>> {
    let (mut files, mut folders) = (Vec::new(), vec![(root, 0)]);
    while let Some((folder, depth)) = folders.pop() {
        let reader = method(&folder, "createReader")?.call0(&folder).ok()?;
        // Each call returns some of the entries, and the last returns none.
        loop {
            let entries: Array = ask(&reader, "readEntries").await?.dyn_into().ok()?;
            if entries.length() == 0 {
                break;
            }
            for entry in entries.iter() {
                match property(&entry, "isDirectory") {
                    Some(_) if depth < DEPTH_MAX => folders.push((entry, depth + 1)),
                    Some(_) => {}
                    None => files.push(entry),
                }
            }
        }
    }
    Some(files)
}
