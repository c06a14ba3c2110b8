//! What a reader may set: sliders, choices, and the rules of an algorithm that may be turned off.
//!
//! An algorithm declares each param once, in [`params!`](macro@super::params). That makes a list of
//! [`ParamSpec`] for the page, and a typed handle through which handlers read the value, so neither
//! the order of the list nor a unit can be mistaken.

use super::{Algorithm, Customers, Error, Regions, placed};
use std::hash::{Hash, Hasher};
use std::ops::RangeInclusive;

/// What kind of thing a param is, with its range. All values are `i64`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ParamKind {
    /// A number from `min` to `max` in steps of `step`, shown with `unit` ("ms", "entries", "").
    Range {
        /// Smallest value.
        min: i64,
        /// Largest value.
        max: i64,
        /// Distance between neighboring values.
        step: i64,
        /// Shown after the number.
        unit: &'static str,
    },
    /// One of several; the value is the index.
    Choice(&'static [&'static str]),
    /// Off (0) or on (1).
    Toggle,
    /// A rule of the algorithm: on (1) unless the reader turns it off (0) to see what breaks.
    Rule(Protects),
}

/// What a rule protects, given as the name of an invariant or a fact.
///
/// The page shows this beside the switch. Tests verify that it breaks with the rule off, and that
/// nothing breaks with the rule on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Protects {
    /// This invariant, which some run breaks once the rule is off.
    Invariant(&'static str),
    /// Liveness or efficiency: with the rule off, this fact becomes true in some run.
    Against(&'static str),
}

/// One thing that the reader may set.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ParamSpec {
    /// Stable name, used in lesson files: `election_timeout_min`.
    pub name: &'static str,
    /// What the page calls it.
    pub label: &'static str,
    /// One sentence: what it does, and for a rule what breaks without it.
    pub help: &'static str,
    /// Kind and range.
    pub kind: ParamKind,
    /// The default value.
    pub default: i64,
}

impl ParamSpec {
    /// A number, from the smallest to the largest, in steps of one; the smallest is the default.
    pub const fn number(
        name: &'static str,
        label: &'static str,
        range: RangeInclusive<i64>,
        unit: &'static str,
        help: &'static str,
    ) -> Self {
        let (min, max) = (*range.start(), *range.end());
        let kind = ParamKind::Range { min, max, step: 1, unit };
        ParamSpec { name, label, help, kind, default: min }
    }
    /// One of several; the first is the default.
    pub const fn choice(
        name: &'static str,
        label: &'static str,
        options: &'static [&'static str],
        help: &'static str,
    ) -> Self {
        ParamSpec { name, label, help, kind: ParamKind::Choice(options), default: 0 }
    }
    /// Something that is on or off, and off by default.
    pub const fn toggle(name: &'static str, label: &'static str, help: &'static str) -> Self {
        ParamSpec { name, label, help, kind: ParamKind::Toggle, default: 0 }
    }
    /// A rule of the algorithm, on by default.
    pub const fn rule(
        name: &'static str,
        label: &'static str,
        protects: Protects,
        help: &'static str,
    ) -> Self {
        ParamSpec { name, label, help, kind: ParamKind::Rule(protects), default: 1 }
    }
    /// Sets the default value.
    pub const fn with_default(self, default: i64) -> Self {
        ParamSpec { default, ..self }
    }
    /// Sets the step size of a numeric param.
    pub const fn with_step(self, step: i64) -> Self {
        match self.kind {
            ParamKind::Range { min, max, unit, .. } => {
                ParamSpec { kind: ParamKind::Range { min, max, step, unit }, ..self }
            }
            _ => self,
        }
    }

    /// What it protects, if it is a rule.
    pub const fn protects(&self) -> Option<Protects> {
        if let ParamKind::Rule(protects) = self.kind { Some(protects) } else { None }
    }
    /// Whether `value` is one that this param may have.
    pub fn admits(&self, value: i64) -> bool {
        match self.kind {
            ParamKind::Range { min, max, step, .. } => {
                value >= min && value <= max && (value - min) % step.max(1) == 0
            }
            ParamKind::Choice(options) => usize::try_from(value).is_ok_and(|i| i < options.len()),
            ParamKind::Toggle | ParamKind::Rule(_) => value == 0 || value == 1,
        }
    }
}

/// Several constant lists as one. The build stops if they do not have `N` items in all.
pub const fn joined<T: Copy, const N: usize>(mut lists: &[&[T]]) -> [T; N] {
    let mut all = [lists[0][0]; N];
    let mut count = 0;
    while let [list, others @ ..] = lists {
        let mut item = 0;
        while item < list.len() {
            all[count] = list[item];
            count += 1;
            item += 1;
        }
        lists = others;
    }
    assert!(count == N, "the lists are shorter than the type says");
    all
}

/// The index of the named param in `specs`.
#[allow(clippy::panic, reason = "evaluated by the compiler: a wrong name stops the build")]
const fn place(specs: &[ParamSpec], name: &str) -> usize {
    let mut index = 0;
    while index < specs.len() {
        if is_same(specs[index].name, name) {
            return index;
        }
        index += 1;
    }
    panic!("no param has that name")
}

const fn is_same(one: &str, other: &str) -> bool {
    let (one, other) = (one.as_bytes(), other.as_bytes());
    let mut index = 0;
    while index < one.len() && index < other.len() && one[index] == other[index] {
        index += 1;
    }
    index == one.len() && index == other.len()
}

/// Microseconds in a unit of time; `None` where a param is not a duration.
const fn unit_us(kind: ParamKind) -> Option<u64> {
    match kind {
        ParamKind::Range { unit, .. } if is_same(unit, "ms") => Some(1_000),
        ParamKind::Range { unit, .. } if is_same(unit, "s") => Some(1_000_000),
        _ => None,
    }
}

macro_rules! handle {
    ($(#[$doc:meta])* $name:ident, $kind:pat, $wanted:literal) => {
        $(#[$doc])*
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub struct $name(u16);

        impl $name {
            /// Looks up a param by name. In a constant, an unknown name or the wrong kind is a
            /// compile error.
            #[allow(clippy::panic, reason = "evaluated by the compiler")]
            pub const fn named(specs: &[ParamSpec], name: &str) -> Self {
                let index = place(specs, name);
                let kind = specs[index].kind;
                if !matches!(kind, $kind) || unit_us(kind).is_some() {
                    panic!(concat!("this param is not ", $wanted));
                }
                $name(index as u16)
            }
            /// The param's index, which identifies it in links and journals.
            pub const fn index(self) -> u16 {
                self.0
            }
        }
    };
}

handle! {
    /// Handle on a number that is not a duration. Read by [`Params::number`] and [`Params::count`].
    Number, ParamKind::Range { .. }, "a number without a unit of time"
}
handle! {
    /// Handle on one of several. Read by [`Params::choice`].
    Choices, ParamKind::Choice(_), "a choice"
}
handle! {
    /// Handle on a rule or a toggle. Read by [`Params::on`].
    Switch, ParamKind::Rule(_) | ParamKind::Toggle, "a rule or a toggle"
}

/// Handle on a duration, declared in milliseconds or seconds. Read by [`Params::us`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Duration {
    index: u16,
    unit_us: u64,
}

impl Duration {
    /// Looks up a param by name. In a constant, an unknown name or the wrong kind is a compile
    /// error.
    #[allow(clippy::panic, reason = "evaluated by the compiler")]
    pub const fn named(specs: &[ParamSpec], name: &str) -> Self {
        let index = place(specs, name);
        let Some(unit_us) = unit_us(specs[index].kind) else {
            panic!("this param is not a duration in ms or s")
        };
        Duration { index: index as u16, unit_us }
    }
    /// The param's index, which identifies it in links and journals.
    pub const fn index(self) -> u16 {
        self.index
    }
}

/// What a reader has set: the values of all params of an algorithm, in the order in which it declares
/// them, and the regions and customers, which any algorithm shares.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Params {
    values: Vec<i64>,
    regions: Option<Box<Regions>>,
    customers: Option<Customers>,
}

/// Regions and customers can't change within a run, so a state's fingerprint needs neither.
impl Hash for Params {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.values.hash(state);
    }
}

impl Params {
    /// Every param at its default.
    pub fn defaults(specs: &[ParamSpec]) -> Self {
        Params { values: specs.iter().map(|spec| spec.default).collect(), ..Params::default() }
    }

    /// Where the nodes are, if they are in regions.
    #[inline(always)]
    pub fn regions(&self) -> Option<&Regions> {
        self.regions.as_deref()
    }

    /// Puts the nodes into regions, or takes them out.
    pub fn set_regions(&mut self, regions: Option<Regions>) {
        self.regions = regions.map(Box::new);
    }

    /// The customers, if they are on. An algorithm's own steady clients are then off.
    #[inline(always)]
    pub fn customers(&self) -> Option<Customers> {
        self.customers
    }

    /// Turns customers on or off.
    pub fn set_customers(&mut self, customers: Option<Customers>) {
        self.customers = customers;
    }

    /// Whether there are regions or customers.
    pub fn has_places(&self) -> bool {
        self.regions.is_some() || self.customers.is_some()
    }

    /// Refuses regions or customers that this cluster can't have, with a sentence.
    pub fn validate_places(&self, algorithm: &dyn Algorithm, nodes: u16) -> Result<(), Error> {
        match algorithm.equipment() {
            _ if !self.has_places() => Ok(()),
            Some(equipment) => (equipment.validate)(self, placed(algorithm, nodes)),
            None => Err(Error::Range("Only a store has customers or regions.".to_owned())),
        }
    }

    /// Whether a rule or a toggle is on.
    pub fn on(&self, switch: Switch) -> bool {
        self.value(switch.0) != 0
    }

    /// A duration, in microseconds.
    pub fn us(&self, duration: Duration) -> u64 {
        self.value(duration.index).unsigned_abs() * duration.unit_us
    }

    /// A number.
    pub fn number(&self, number: Number) -> i64 {
        self.value(number.0)
    }

    /// A number, clamped to the range of `u32`.
    pub fn count(&self, number: Number) -> u32 {
        u32::try_from(self.value(number.0).max(0)).unwrap_or(u32::MAX)
    }

    /// The index of the selected option.
    pub fn choice(&self, choices: Choices) -> usize {
        self.value(choices.0).unsigned_abs() as usize
    }

    /// The raw value of the param at `index`.
    pub fn value(&self, index: u16) -> i64 {
        let value = self.values.get(usize::from(index));
        debug_assert!(value.is_some(), "there is no param {index}");
        value.copied().unwrap_or_default()
    }

    /// Sets a value and returns whether the param exists. The caller must check
    /// [`ParamSpec::admits`] first.
    pub fn set(&mut self, index: u16, value: i64) -> bool {
        match self.values.get_mut(usize::from(index)) {
            Some(slot) => {
                *slot = value;
                true
            }
            None => false,
        }
    }

    /// All values in order.
    pub fn values(&self) -> &[i64] {
        &self.values
    }
}
