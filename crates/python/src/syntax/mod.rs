//! The tree of a program. The parser leaves names as text, and `resolve` replaces them.

mod classes;
mod exceptions;
mod expressions;
mod lexer;
mod module;
pub mod outline;
mod parser;
mod patterns;
mod statements;
mod strings;

use crate::machine::Builtin;
use crate::{At, Signature, Value};
pub use exceptions::Exception;
pub use expressions::callee;
pub use lexer::is_name;
pub use module::parse;
use std::sync::Arc;

/// A source file.
#[derive(Default)]
pub struct Module {
    pub items: Vec<Item>,
    /// The names of its own exceptions.
    pub exceptions: Vec<String>,
}

/// What stands at the top level.
pub enum Item {
    Function(Function),
    Class(ClassSource),
    /// Names that all get this value.
    Constant(Vec<(String, At)>, Expr),
    /// Names, and a tuple with a value for each.
    Constants(Vec<(String, At)>, Expr),
    Import(Import),
    /// A class that is an exception. The parser has resolved its uses.
    Exception(String, At),
}

/// `from module import name as alias`, or without a name `import module as alias`.
pub struct Import {
    pub at: At,
    pub module: String,
    pub name: Option<String>,
    pub alias: String,
}

pub struct ClassSource {
    pub name: String,
    pub at: At,
    pub decorators: Vec<Expr>,
    pub bases: Vec<Expr>,
    pub fields: Vec<FieldSource>,
    pub methods: Vec<Function>,
}

/// `name: hint = value`, with at least one of the two.
pub struct FieldSource {
    pub name: String,
    pub at: At,
    /// `ClassVar` counts as none.
    pub has_hint: bool,
    pub value: Option<Expr>,
}

pub struct Function {
    pub signature: Signature,
    /// For the last parameters. `resolve` makes literals of them.
    pub defaults: Vec<Expr>,
    /// The names that `:=`, a pattern, `except`, or a hint makes variables of.
    pub bound: Vec<String>,
    pub body: Vec<Stmt>,
    /// The number of its variables. Parameters come first.
    pub slots: usize,
    pub role: Role,
    pub is_generator: bool,
    pub is_resolved: bool,
}

impl Function {
    /// The name of `self`, if a method has it.
    pub fn receiver(&self) -> Option<&str> {
        let first = self.signature.parameters.first()?;
        (!matches!(self.role, Role::Static | Role::OfClass)).then_some(first)
    }
}

/// What a decorator makes of a method.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Role {
    Plain,
    Static,
    OfClass,
    Getter,
    Setter,
}

pub struct Stmt {
    pub at: At,
    pub kind: StmtKind,
}

pub enum StmtKind {
    Expr(Expr),
    Assign(Vec<Expr>, Expr),
    Update(Expr, Binary, Expr),
    Delete(Vec<Expr>),
    /// The branches, and `else`.
    If(Vec<(Expr, Vec<Stmt>)>, Vec<Stmt>),
    Loop(Box<Loop>),
    Return(Option<Expr>),
    Yield(Expr),
    YieldFrom(Expr),
    Assert(Expr, Option<Expr>),
    Try(Box<Try>),
    /// Without an exception, it raises again the one that is being handled.
    Raise(Option<Exception>, Option<Expr>),
    Match(Expr, Vec<Case>),
    Break,
    Continue,
    Pass,
}

/// `for target in subject`, or without a target `while subject`.
pub struct Loop {
    pub target: Option<Expr>,
    pub subject: Expr,
    pub body: Vec<Stmt>,
    pub otherwise: Vec<Stmt>,
}

pub struct Try {
    pub body: Vec<Stmt>,
    pub handlers: Vec<Handler>,
    pub otherwise: Vec<Stmt>,
    pub finally: Vec<Stmt>,
}

/// `except catches as name`.
pub struct Handler {
    pub at: At,
    pub catches: Vec<Exception>,
    pub name: Option<Expr>,
    pub body: Vec<Stmt>,
}

pub struct Case {
    pub at: At,
    pub pattern: Pattern,
    pub guard: Option<Expr>,
    pub body: Vec<Stmt>,
}

pub enum Pattern {
    /// `_`.
    Any,
    /// `pattern as name`. A bare name is `_ as name`.
    As(Box<Pattern>, Expr),
    Value(Expr),
    Or(Vec<Pattern>),
    /// With the place of the item that has a star.
    Sequence(Vec<Pattern>, Option<usize>),
    /// With the name after `**`.
    Mapping(Vec<(Expr, Pattern)>, Option<Expr>),
    /// A type, and patterns for its fields. `resolve` names the fields that go by position, and
    /// leaves without a name what stands for the value itself, as in `int(n)`.
    Class(Expr, Vec<(Option<String>, Pattern)>),
}

/// What `isinstance` and a pattern can ask for.
#[derive(Clone, Copy)]
pub enum Type {
    Builtin(&'static str),
    Class(usize),
}

/// A piece of an f-string.
pub struct Part {
    pub value: Expr,
    /// `true` for `!r`, and `false` for `!s`.
    pub is_repr: Option<bool>,
    /// What follows the colon.
    pub spec: Option<Expr>,
}

pub struct Expr {
    pub at: At,
    pub kind: ExprKind,
}

pub enum ExprKind {
    Literal(Value),
    Name(Name),
    Format(Vec<Part>),
    /// The items of a dict are its keys and values in turn. `**other` is a starred key.
    Display(Shape, Vec<Expr>),
    /// Without a shape, a generator.
    Comprehension(Option<Shape>, Box<Comprehension>),
    Unary(Unary, Box<Expr>),
    Binary(Binary, Box<[Expr; 2]>),
    /// `or` stops at the first true operand, and `and` at the first false one.
    Logic {
        stops_at: bool,
        operands: Vec<Expr>,
    },
    Compare(Box<Expr>, Vec<(Comparison, Expr)>),
    /// The condition, and the values if it is true and if it is false.
    Conditional(Box<[Expr; 3]>),
    Attribute(Box<Expr>, Attribute),
    Index(Box<[Expr; 2]>),
    /// The sequence, then start, stop, and step. A bound that is left out is the literal `None`.
    Slice(Box<[Expr; 4]>),
    Call(Box<CallSite>),
    /// The value of `key=`.
    Key(Box<Key>),
    /// `*items`.
    Starred(Box<Expr>),
    /// `name := value`.
    Walrus(Box<[Expr; 2]>),
    /// `lambda: value`, which can only make a default.
    Lambda(Box<Expr>),
    /// `...`, which can stand only in a hint or for `pass`.
    Ellipsis,
    /// What `resolve` makes of the types of a pattern or of `isinstance`.
    Types(Vec<Type>),
    /// What `resolve` makes of a call of `isinstance`.
    IsInstance(Box<[Expr; 2]>),
}

impl Expr {
    pub fn literal(at: At, value: Value) -> Self {
        Expr { at, kind: ExprKind::Literal(value) }
    }

    pub fn variable(at: At, text: String) -> Self {
        Expr { at, kind: ExprKind::Name(Name { text, place: Place::Unresolved }) }
    }

    /// The name, if it is nothing else.
    pub fn name(&self) -> Option<&str> {
        if let ExprKind::Name(name) = &self.kind { Some(&name.text) } else { None }
    }

    pub fn is_starred(&self) -> bool {
        matches!(self.kind, ExprKind::Starred(_))
    }

    /// Moves it out, and leaves `None`.
    pub fn take(&mut self) -> Expr {
        std::mem::replace(self, Expr::literal(self.at, Value::None))
    }
}

pub struct Name {
    pub text: String,
    pub place: Place,
}

#[derive(Clone, Copy)]
pub enum Place {
    Unresolved,
    Slot(usize),
    Constant(usize),
}

pub struct Attribute {
    pub name: String,
    pub field: Field,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Field {
    Id,
    Count,
    Disk,
    Stored(usize),
}

impl Field {
    /// The attributes that every node has.
    pub const GIVEN: [(&str, Field); 3] =
        [("id", Field::Id), ("count", Field::Count), ("disk", Field::Disk)];

    pub fn given(name: &str) -> Option<Field> {
        Field::GIVEN.into_iter().find(|(own, _)| *own == name).map(|(_, field)| field)
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Shape {
    Tuple,
    List,
    Set,
    Dict,
}

/// The element of a dict's comprehension is a pair.
pub struct Comprehension {
    pub element: Expr,
    pub clauses: Vec<Clause>,
    /// The slots of its own variables.
    pub slots: std::ops::Range<usize>,
}

pub struct Clause {
    pub target: Expr,
    pub iterable: Expr,
    pub conditions: Vec<Expr>,
}

pub struct CallSite {
    pub callee: Callee,
    pub positional: Vec<Expr>,
    /// The name of `**other` is empty.
    pub named: Vec<(Arc<str>, Expr)>,
}

pub enum Callee {
    Unresolved(String),
    Function(usize),
    Builtin(&'static Builtin),
    Host(usize),
    Class(usize),
    Method(Expr, String),
    /// `super().name`: the class above, `self`, and the name.
    Super(Option<usize>, Expr, String),
    /// A value that is a function or a class, or has `__call__`.
    Value(Expr),
}

pub enum Key {
    /// The parameter, and the body.
    Lambda(Expr, Expr),
    Callee(Callee),
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Unary {
    Not,
    Minus,
    Plus,
    Invert,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Binary {
    Or,
    Xor,
    And,
    ShiftLeft,
    ShiftRight,
    Add,
    Subtract,
    Multiply,
    Divide,
    Remainder,
    Power,
    Ratio,
}

impl Binary {
    /// Each operator, its sign, and how tightly it binds.
    pub const ALL: [(Binary, &str, u8); 12] = [
        (Binary::Or, "|", 1),
        (Binary::Xor, "^", 2),
        (Binary::And, "&", 3),
        (Binary::ShiftLeft, "<<", 4),
        (Binary::ShiftRight, ">>", 4),
        (Binary::Add, "+", 5),
        (Binary::Subtract, "-", 5),
        (Binary::Multiply, "*", 6),
        (Binary::Divide, "//", 6),
        (Binary::Remainder, "%", 6),
        (Binary::Power, "**", 8),
        (Binary::Ratio, "/", 6),
    ];

    pub fn sign(self) -> &'static str {
        Binary::ALL[self as usize].1
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Comparison {
    Equal,
    NotEqual,
    Less,
    AtMost,
    Greater,
    AtLeast,
    In,
    NotIn,
    Is,
    IsNot,
}
