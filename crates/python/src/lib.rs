//! A strict subset of Python: a program does what CPython does, or it stops with a [`Mistake`].
//!
//! There are two exceptions, so that equal states behave alike: sets and dicts iterate in sorted
//! order, and a [`Node`]'s state is copied between calls. Every resource has a [limit](limits), so
//! code from strangers is safe to run. `docs/workbench.md` describes the language.
//!
//! ```
//! use python::{Call, NoHost, Node, Program, Value};
//!
//! let program = Program::load("def double(node, n):\n    node.result = 2 * n\n", &[])?;
//! let mut node = Node::new(0, 3);
//! let call = Call { positional: &[Value::Int(21)], ..Call::of(0) };
//! program.call(call, Some(&mut node), &mut NoHost).outcome?;
//! assert_eq!(node.memory.get(0), Some(&Value::Int(42)));
//! # Ok::<(), python::Mistake>(())
//! ```

mod classes;
mod float;
pub mod limits;
mod machine;
mod mistake;
mod node;
mod program;
mod reordering;
mod resolve;
mod sort;
mod syntax;
mod value;

pub use classes::{Defaulting, Member, Object, Row, Symbol};
pub use float::Float;
pub use machine::{builtin_names, callable_names};
pub use mistake::{At, Mistake, did_you_mean};
pub use node::{Node, Store};
pub use program::{Call, Host, HostCall, Named, NoHost, Program, Ran, Sharing, Signature};
pub use reordering::{DictOrder, Reordering};
pub use syntax::outline::{Part, outline};
pub use value::Value;

/// The version of the language. What loads in one version loads and does the same in all later
/// ones, and never for more fuel.
pub const VERSION: u8 = 3;
