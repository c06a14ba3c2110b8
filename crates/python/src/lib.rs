//! A strict subset of Python: a program does what CPython does, or it stops with a [`Mistake`].
//!
//! Where Python promises no order, as for sets, the order is sorted, so that equal states behave
//! alike. Every resource has a [limit](limits), so code from strangers is safe to run.
//! `docs/workbench.md` describes the language.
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

mod aliases;
mod classes;
mod entries;
mod float;
pub mod limits;
mod machine;
mod mistake;
mod node;
mod program;
mod resolve;
mod sort;
mod syntax;
mod value;

pub use classes::{Defaulting, Member, Object, Row, Symbol};
pub use entries::Entries;
pub use float::Float;
pub use machine::{builtin_names, callable_names};
pub use mistake::{At, Mistake, did_you_mean};
pub use node::{Node, Store};
pub use program::{Call, Host, HostCall, Named, NoHost, Program, Ran, Signature};
pub use syntax::outline::{Part, outline};
pub use value::Value;

/// The version of the language. What loads in one version loads in all later ones, and does
/// something else only where it did not do what CPython does.
pub const VERSION: u8 = 4;
