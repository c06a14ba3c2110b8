//! What leaves the page: files to download, text to the clipboard. Knows no run.

use crate::ui::browser::{page, readers};
use judge::format::encoding;
use judge::format::file::{GZIP_START, gunzip};
use wasm_bindgen::prelude::*;
use web_sys::{Blob, BlobPropertyBag, DragEvent, HtmlAnchorElement, Url};

/// Largest file that is read, in bytes. Storage holds about five million characters, which take up
/// to six bytes each in JSON, and twice that in UTF-16. A text that fits but is too long for a link
/// gets the link's own sentence.
const FILE_BYTES_MAX: usize = 64 << 20;
/// The most that [`text`] unpacks, in bytes.
const UNPACKED_BYTES_MAX: usize = 4_000_000;
/// How long to wait for a download to start before revoking its object URL, in milliseconds.
const DOWNLOAD_STARTS_MS: i32 = 10_000;

/// The sentence for a file whose content the browser does not hand over.
pub const UNREADABLE: &str = "This file could not be read. Choose it again.";

/// Saves `text` as a file of that name. The error is a sentence.
pub fn download(name: &str, mime: &str, text: &str) -> Result<(), &'static str> {
    download_bytes(name, mime, text.as_bytes())
}

/// Like [`download`], for a file in any encoding.
pub fn download_bytes(name: &str, mime: &str, bytes: &[u8]) -> Result<(), &'static str> {
    try_download(name, mime, bytes)
        .ok_or("Your browser refused the download. Allow downloads for this site and try again.")
}

fn try_download(name: &str, mime: &str, bytes: &[u8]) -> Option<()> {
    let kind = BlobPropertyBag::new();
    kind.set_type(mime);
    let parts = js_sys::Array::of1(&js_sys::Uint8Array::from(bytes));
    let blob = Blob::new_with_u8_array_sequence_and_options(&parts, &kind).ok()?;
    let address = Url::create_object_url_with_blob(&blob).ok()?;
    let anchor: HtmlAnchorElement = page::document()?.create_element("a").ok()?.dyn_into().ok()?;
    anchor.set_href(&address);
    anchor.set_download(name);
    anchor.click();
    // It is harmless if the URL was already revoked.
    let give_back = Closure::once_into_js(move || drop(Url::revoke_object_url(&address)));
    page::window()?
        .set_timeout_with_callback_and_timeout_and_arguments_0(
            give_back.unchecked_ref(),
            DOWNLOAD_STARTS_MS,
        )
        .ok()
        .map(|_| ())
}

/// Copies `text` to the clipboard and returns whether that worked. Requires a secure context.
pub async fn copy(text: String) -> bool {
    let Some(navigator) = page::window().map(|window| window.navigator()) else { return false };
    let is_there = js_sys::Reflect::get(&navigator, &JsValue::from_str("clipboard"))
        .is_ok_and(|clipboard| clipboard.is_object());
    is_there
        && wasm_bindgen_futures::JsFuture::from(navigator.clipboard().write_text(&text))
            .await
            .is_ok()
}

/// The text of a file that the reader chose or dropped, in any usual encoding and compressed with
/// gzip or not, unless it is longer than anything that this site saves. A link in it is cleaned.
/// The error is a sentence.
pub async fn read(file: &Blob) -> Result<String, &'static str> {
    let too_large = "This file is too large to have been saved by this site. Choose a file that you saved here.";
    if file.size() > FILE_BYTES_MAX as f64 {
        return Err(too_large);
    }
    text_within(file, FILE_BYTES_MAX, too_large).await.map(|text| submissions::clean_if_link(&text))
}

/// Like [`read`], for a file of any size, or one that unpacks to at most 4 MB.
pub async fn text(file: &Blob) -> Result<String, &'static str> {
    let too_large = "This file holds more than 4 MB when it is unpacked. Choose a shorter one.";
    text_within(file, UNPACKED_BYTES_MAX, too_large).await
}

async fn text_within(
    file: &Blob,
    unpacked_bytes_max: usize,
    too_large: &'static str,
) -> Result<String, &'static str> {
    let stored = bytes(file).await.ok_or(UNREADABLE)?;
    // The browser's `DecompressionStream` refuses a gzip file of several members.
    let bytes = gunzip(&stored, unpacked_bytes_max)?;
    if stored.starts_with(GZIP_START) && bytes.len() > unpacked_bytes_max {
        return Err(too_large);
    }
    let decoded = readers::decoder().await?(&bytes).ok_or(encoding::NOT_TEXT)?;
    Ok(decoded.text.into_owned())
}

/// A file's content. `None` if it has been moved or changed since it was chosen.
pub async fn bytes(file: &Blob) -> Option<Vec<u8>> {
    let buffer = wasm_bindgen_futures::JsFuture::from(file.array_buffer()).await.ok()?;
    Some(js_sys::Uint8Array::new(&buffer).to_vec())
}

/// The files that are being dragged or dropped. The list is empty until the drop.
pub fn dropped(event: &web_sys::Event) -> Option<web_sys::FileList> {
    let transfer = event.dyn_ref::<DragEvent>()?.data_transfer()?;
    let has_files = transfer.types().iter().any(|kind| kind == "Files");
    if has_files { transfer.files() } else { None }
}
