//! The engine: a world of nodes, messages and timers, and the drivers that make choices in it.
//! Knows no algorithm, no screen.
//!
//! ```text
//!   Clock ─┐   time, latencies and losses drawn from a seed
//!   Script ─┼─▶ World::apply(Choice) ─▶ handlers of a Protocol
//!   Explorer ┘  every choice, each distinct state once (in `check`)
//! ```
//!
//! - [`world`]: what there is, and the one way in which it changes.
//! - [`protocol`], [`observe`]: the traits that an algorithm implements.
//! - [`clock`], [`script`]: drivers. `agenda`: what is due when. [`network`], [`rng`]: what the
//!   clock draws.
//! - [`trace`]: what happened. [`timeline`]: rewind, branches, marks.
//! - [`regions`]: where nodes are. [`customers`]: who keeps asking them. [`account`]: what each
//!   request got.
//! - [`promise`]: what is assumed, and whether a promise is in force.
//! - [`free_play`]: what came of a fault, in the algorithm's words.
//! - [`tuning`]: how a reader sets an algorithm up.
//! - [`erased`]: why the engine is compiled once for all algorithms.
//!
//! A build optimized for size may not inline even one-line functions. Those on every event's path
//! are `inline(always)`, which saves about 8% per event and costs half a kilobyte.

/// The version of the engine's behavior, including its random draws. Increment it when a change
/// affects the events of all algorithms.
pub const ENGINE_VERSION: u16 = 2;

pub mod account;
mod agenda;
mod choice;
pub mod clock;
pub mod customers;
mod declare;
pub mod erased;
mod error;
mod flights;
pub mod free_play;
pub mod hash;
mod id;
pub mod limits;
pub mod network;
pub mod observe;
pub mod pages;
mod params;
pub mod promise;
pub mod protocol;
mod queue;
pub mod regions;
pub mod rng;
pub mod script;
pub mod sorted;
pub mod timeline;
pub mod trace;
pub mod tuning;
pub mod world;

pub use choice::{
    Argument, ArgumentKind, Arguments, Choice, CommandCall, CommandSpec, Operation, Outcome,
    Request,
};
pub use clock::{Clock, Intervention, Setup, Tally};
pub use customers::Customers;
pub use declare::{Messages, Timers, params};
pub use erased::{Algorithm, Env, Erased, FactInfo, InvariantInfo};
pub use error::Error;
pub use id::{CommandId, MessageId, NodeId, TimerId};
pub use network::{Conditions, Latency, Scope};
pub use observe::{
    Acted, Bindings, Broken, Cluster, Cuts, Fact, Invariant, Observation, Observe, Transition,
};
pub use params::{
    Choices, Duration, Number, ParamKind, ParamSpec, Params, Protects, Switch, joined,
};
pub use promise::{Assumption, Exchange, Liveness, PromiseState, Standing};
pub use protocol::{Commands, Context, Messages, Never, Node, Protocol, TimerArgument, Timers};
pub use regions::{Regions, placed};
pub use timeline::{Position, Timeline};
pub use trace::{Event, EventMark, Fired, Loss, Mark, MarkKind, Record, Trace, Violation};
pub use tuning::Tuning;
pub use world::{Flight, LocalClock, Status, Step, TimerSlot, World};

// An algorithm imports what it does and what it shows from one place.
pub use crate::view::*;
