//! What turns a file's bytes into text. The code pages' tables are large, so all that needs them
//! loads when a file is first opened.

use encoding_rs::{Encoding, UTF_8};
use js_sys::{Array, Function, JSON, Reflect, Uint8Array};
use judge::format::encoding::{Decoded, Decoder};
use std::cell::Cell;
use std::pin::Pin;
use submissions::roster::Roster;
use submissions::{Inbox, Stored};
use wasm_bindgen::{JsCast, JsValue};

const NOT_LOADED: &str =
    "The program that reads files could not be loaded. Check the connection and try again.";

/// Fetches a part of the program unless it is in memory. Resolves to `None` on failure.
type Loader<T> = fn() -> Pin<Box<dyn Future<Output = Option<T>>>>;

/// What reads the files that a teacher gets.
pub struct Intake {
    /// [`Inbox::add_stored`].
    pub add: fn(&mut Inbox, &str, &dyn Stored) -> Result<(), String>,
    /// [`Roster::read`].
    pub read_sheet: fn(&[u8]) -> Result<Roster, String>,
}

/// Named only where `src/main.rs` marks the part.
pub static TABLE: Intake =
    Intake { add: |inbox, path, file| inbox.add_stored(path, file), read_sheet: Roster::read };

thread_local! {
    /// Where the program gets its decoder.
    pub static DECODER: Cell<Option<Loader<Decoder>>> = const { Cell::new(None) };
    /// Where it gets [`TABLE`].
    pub static INTAKE: Cell<Option<Loader<&'static Intake>>> = const { Cell::new(None) };
}

/// The error is a sentence.
pub async fn decoder() -> Result<Decoder, &'static str> {
    DECODER.get().ok_or(NOT_LOADED)?().await.ok_or(NOT_LOADED)
}

/// The error is a sentence.
pub async fn intake() -> Result<&'static Intake, &'static str> {
    INTAKE.get().ok_or(NOT_LOADED)?().await.ok_or(NOT_LOADED)
}

/// The browser's `TextDecoder`, for UTF-8 and for what has a byte order mark. It serves the home
/// page's program, which has no parts to load, and reads only the JSON that this site saves.
pub fn decode_unicode(bytes: &[u8]) -> Option<Decoded<'_>> {
    let encoding = Encoding::for_bom(bytes).map_or(UTF_8, |(encoding, _)| encoding);
    let function = |owner: &JsValue, name: &str| -> Option<Function> {
        Reflect::get(owner, &name.into()).ok()?.dyn_into().ok()
    };
    let arguments = Array::of2(&encoding.name().into(), &JSON::parse(r#"{"fatal":true}"#).ok()?);
    let class = function(&js_sys::global(), "TextDecoder")?;
    let decoder = Reflect::construct(&class, &arguments).ok()?;
    let text = function(&decoder, "decode")?.call1(&decoder, &Uint8Array::from(bytes)).ok()?;
    Some(Decoded { text: text.as_string()?.into(), encoding, note: None })
}
