//! The files of folders that the reader has dropped or chosen.

use js_sys::{Array, Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{File, FileList};

/// A `store/` is three folders deep. The limit ends a walk along links that form a cycle.
const DEPTH_MAX: usize = 8;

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

/// Something that is being dropped.
pub enum Dropped {
    /// A `FileSystemDirectoryEntry`, for [`walk`].
    Folder(JsValue),
    /// A single file.
    File(File),
}

/// All that is being dropped. A browser hands it over only while the event lasts.
pub fn dropped(event: &JsValue) -> Vec<Dropped> {
    let items = property(event, "dataTransfer").and_then(|transfer| property(&transfer, "items"));
    let one = |item: JsValue| {
        let call = |name| method(&item, name)?.call0(&item).ok();
        match call("webkitGetAsEntry").filter(|entry| property(entry, "isDirectory").is_some()) {
            Some(folder) => Some(Dropped::Folder(folder)),
            None => call("getAsFile")?.dyn_into().ok().map(Dropped::File),
        }
    };
    items.map(|items| Array::from(&items).iter().filter_map(one).collect()).unwrap_or_default()
}

/// The files of a chooser.
pub fn chosen(list: &FileList) -> Vec<File> {
    (0..list.length()).filter_map(|index| list.item(index)).collect()
}

/// The path of a file whose folder was chosen.
pub fn path_in_folder(file: &File) -> Option<String> {
    property(file, "webkitRelativePath")?.as_string()
}

/// The path of an entry from [`walk`], beginning with the dropped folder's name.
pub fn path_of(entry: &JsValue) -> String {
    let path = property(entry, "fullPath").and_then(|path| path.as_string());
    path.unwrap_or_default().trim_start_matches('/').to_owned()
}

/// The file of such an entry.
pub async fn file_of(entry: &JsValue) -> Option<File> {
    ask(entry, "file").await?.dyn_into().ok()
}

/// The entries of all files below a folder.
pub async fn walk(root: JsValue) -> Option<Vec<JsValue>> {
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
