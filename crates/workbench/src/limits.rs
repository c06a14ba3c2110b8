//! What a script may ask of the cluster. The language has [limits](python::limits) of its own.
//! Reaching one is an error at that line.

pub use python::limits::*;

/// Messages that one handler sends.
pub const SENDS_MAX: usize = 200;
/// [Cells](python::Value::cells) of a message or an answer.
pub const MESSAGE_CELLS_MAX: usize = 2_000;
/// Kinds of message, of timer, of request, and of invariant, each.
pub const KINDS_MAX: usize = 32;
/// The ways in which the `choose` calls of one handler can go. A search tries each.
pub const WAYS_MAX: u64 = 1_000;
/// The longest timer, in milliseconds, which is as long as any run. A longer one counts as this.
pub const TIMER_MS_MAX: i64 = 3_600_000;
/// The fuel of one node at the start of a run. This keeps a run from freezing the page.
pub const RUN_FUEL_MAX: u64 = 10_000_000;
/// The fuel that it gains with each millisecond of the run.
pub const FUEL_PER_MS: u64 = 500;
/// The most fuel that it gains in this way.
pub const FUEL_GAIN_MAX: u64 = 90_000_000;
/// The fuel that a call of a handler costs beside its own work.
pub const CALL_FUEL: u64 = 200;
/// The fuel that each message costs.
pub const SEND_FUEL: u64 = 50;
/// The most nodes of a cluster on the page, except for broadcast.
pub const NODES_MAX: u16 = 7;
/// [Cells](python::Value::cells) of all that one node announces in a run.
pub const ANNOUNCED_CELLS_MAX: usize = 1_000;
/// The fuel of the functions of a task's file in one run.
pub const TASK_FUEL_MAX: u64 = 100_000_000;
/// The requests of one batch.
pub const BATCH_MAX: i64 = 1_000;
/// [Cells](python::Value::cells) of all answers in one batch.
pub const BATCH_CELLS_MAX: usize = 4_000;
