//! Every bound of the language. Reaching one is a [`Mistake`](crate::Mistake) at that line. They may
//! rise in a later version, but never fall.

/// Bytes of a program.
pub const SOURCE_BYTES_MAX: usize = 30_000;
/// Characters of a name.
pub const NAME_CHARS_MAX: usize = 60;
/// Different names in a program. This bounds the time that loading takes.
pub const NAMES_MAX: usize = 1_000;
/// Different attribute names in a program.
pub const ATTRIBUTES_MAX: usize = 100;
/// Classes above a class.
pub const BASES_MAX: usize = 8;
/// Exceptions that a program defines.
pub const EXCEPTIONS_MAX: usize = 32;
/// Blocks within blocks.
pub const BLOCKS_MAX: u32 = 16;
/// Brackets, prefix operators, and the like within each other.
pub const NESTING_MAX: u32 = 30;
/// Binary operators, calls, subscripts, and attributes in one statement.
pub const OPERATORS_MAX: u32 = 120;
/// Calls, blocks, expressions, and iterators within each other while a program runs.
pub const DEPTH_MAX: u32 = 200;
/// Containers within containers.
pub const VALUE_DEPTH_MAX: u32 = 20;
/// Fuel of one call. A statement, an expression, and each item that is made, copied, or compared
/// cost one, so this bounds memory too.
pub const FUEL_MAX: u32 = 100_000;
/// Bytes of a string. Within a call of `print`, only fuel bounds them, and the line is cut here.
pub const TEXT_BYTES_MAX: usize = 10_000;
/// [Cells](crate::Value::cells) of a node's memory and disk together.
pub const STATE_CELLS_MAX: usize = 10_000;
/// Lines of `print` that are kept of one call.
pub const PRINTS_MAX: usize = 20;
/// Mistakes that are told of a program that does not load.
pub const MISTAKES_MAX: usize = 20;
