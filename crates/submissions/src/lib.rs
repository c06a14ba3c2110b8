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

mod cleaning;
mod content;
mod inbox;
mod link;
mod markup;
mod notebook;
pub mod same;
pub mod sheet;

pub use cleaning::clean_link;
pub use content::{Content, HAND_IN};
pub use inbox::{BYTES_MAX, FILES_MAX, File, Inbox};
pub use link::Link;
