//! The functions that a program imports, and those that it calls on a type.

mod bisect;
mod copy;
mod dataclasses;
mod heapq;
mod math;

use super::calls::{ANY_NAME, Builtin};
use super::{bytes, defaults, methods, rows};
pub use dataclasses::OF_NAMED_TUPLES;
pub use math::pow;

static COLLECTIONS: &[Builtin] = &[
    Builtin::new("Counter", 0..=1, defaults::counter).with(&[ANY_NAME]),
    Builtin::new("defaultdict", 1..=2, defaults::defaultdict).with(&[ANY_NAME]),
    Builtin::new("deque", 0..=2, rows::deque).with(&["iterable", "maxlen"]),
];
static OF_DICT: &[Builtin] = &[Builtin::new("fromkeys", 1..=2, methods::dict::fromkeys)];
static OF_INT: &[Builtin] =
    &[Builtin::new("from_bytes", 1..=2, bytes::from_bytes).with(&["byteorder"])];

/// A function of a module, or of a built-in type.
pub fn imported_builtin(owner: &str, name: &str) -> Option<&'static Builtin> {
    let functions = match owner {
        "bisect" => bisect::FUNCTIONS,
        "collections" => COLLECTIONS,
        "copy" => copy::FUNCTIONS,
        "dataclasses" => dataclasses::FUNCTIONS,
        "heapq" => heapq::FUNCTIONS,
        "math" => math::FUNCTIONS,
        "dict" => OF_DICT,
        "int" => OF_INT,
        _ => return None,
    };
    functions.iter().find(|function| function.name == name)
}
