//! What a class hands in, for the teacher's page and for `faultline grade`. Knows no task, no lesson,
//! and no file system.
//!
//! ```
//! use submissions::{Content, Inbox};
//!
//! let mut inbox = Inbox::default();
//! inbox.add("ada.txt", b"def on_start(node):\n    pass\n")?;
//! inbox.add("README.txt", b"Due on Friday.")?;
//! assert!(matches!(inbox.files[0].content, Content::Script(_)));
//! assert!(matches!(inbox.files[1].content, Content::Other(_)));
//! # Ok::<(), String>(())
//! ```

mod account;
mod archive;
mod cleaning;
mod content;
mod inbox;
mod link;
mod listing;
mod markup;
mod notebook;
pub mod person;
mod prose;
pub mod roster;
pub mod same;
pub mod sheet;
mod statements;

pub use account::{Account, System};
pub use archive::Stored;
pub use cleaning::{clean_if_link, clean_link};
pub use content::{Content, HAND_IN};
pub use inbox::{BYTES_MAX, FILES_MAX, File, Inbox};
pub use link::Link;
pub use listing::{Listed, shortlist};
