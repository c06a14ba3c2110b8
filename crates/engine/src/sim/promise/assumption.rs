//! What a promise takes for granted, as an algorithm declares it.

use crate::sim::{NodeId, Params, Step, Switch, World};

/// A value that depends on the params and the number of nodes.
pub type Setting<T> = fn(&Params, u16) -> T;

/// Something that promises take for granted. Once it fails, they are off for the rest of the run,
/// unless it is [renewed](Self::renewed_after).
///
/// Each constructor takes the source: where the paper or the real system makes this assumption.
///
/// ```
/// use engine::sim::Assumption;
///
/// const ASSUMPTIONS: &[Assumption] = &[
///     Assumption::durable_disks("Lamport 2001, section 2.5"),
///     Assumption::fifo_links("Chandy and Lamport 1985, section 2").only(&["consistent-cut"]),
/// ];
/// assert!(!ASSUMPTIONS[1].is_for("agreement"));
/// ```
#[derive(Clone, Copy, Debug)]
pub struct Assumption {
    /// Stable name: `durable-disks`.
    pub name: &'static str,
    /// For the page: "Disks keep what was written."
    pub sentence: &'static str,
    /// Follows "No guarantee, because" once it has ended: "a disk was wiped".
    pub reason: &'static str,
    /// Takes its place once the settings that it describes are gone.
    past_reason: &'static str,
    /// Who makes this assumption.
    pub source: &'static str,
    /// The promises that need it; all of them if empty.
    pub promises: &'static [&'static str],
    pub(super) test: Test,
    pub(super) spares: fn(&World, NodeId) -> bool,
    when: Setting<bool>,
    pub(super) calm_us: Option<Setting<u64>>,
    pub(super) allows_jumps: bool,
}

/// How the engine judges an assumption.
#[derive(Clone, Copy, Debug)]
pub(super) enum Test {
    Wipes,
    Crashes(Setting<u16>),
    Down(Setting<u16>),
    Restarts,
    Losses,
    ReliableLosses,
    Copies,
    Order,
    Delay(Setting<u64>),
    Pauses,
    Drift(Setting<u32>),
    Skew(Setting<u64>),
    Fixed(&'static [u16]),
    Given(Setting<bool>),
    On(Switch),
    Custom(fn(&World, &Step<'_>) -> bool),
}

/// A name, a sentence, and a reason.
type Words = [&'static str; 3];

impl Assumption {
    const fn new([name, sentence, reason]: Words, source: &'static str, test: Test) -> Self {
        let spares = |_: &World, _| false;
        let when = |_: &Params, _| true;
        Assumption {
            name,
            sentence,
            reason,
            past_reason: "earlier settings in this run ruled it out",
            source,
            promises: &[],
            test,
            spares,
            when,
            calm_us: None,
            allows_jumps: false,
        }
    }

    /// No disk is wiped.
    pub const fn durable_disks(source: &'static str) -> Self {
        let words = ["durable-disks", "Disks keep what was written.", "a disk was wiped"];
        Self::new(words, source, Test::Wipes)
    }
    /// No node crashes.
    pub const fn no_crashes(source: &'static str) -> Self {
        let words = ["no-crashes", "No node crashes.", "a node crashed"];
        Self::new(words, source, Test::Crashes(|_, _| 0))
    }
    /// At most this many different nodes ever crash.
    pub const fn crashes_at_most(source: &'static str, most: Setting<u16>) -> Self {
        let words = ["few-crashes", "Only a few nodes ever crash.", "too many nodes crashed"];
        Self::new(words, source, Test::Crashes(most))
    }
    /// At most this many nodes are down at once.
    pub const fn down_at_most(source: &'static str, most: Setting<u16>) -> Self {
        let words = ["few-down", "Only a few nodes are down at once.", "too many nodes were down"];
        Self::new(words, source, Test::Down(most))
    }
    /// A node that crashes stays down.
    pub const fn no_restarts(source: &'static str) -> Self {
        let words = ["no-restarts", "A crashed node stays down.", "a crashed node came back"];
        Self::new(words, source, Test::Restarts)
    }
    /// No message is lost, unless its addressee is down.
    pub const fn no_loss(source: &'static str) -> Self {
        let words = ["no-loss", "The network loses no message.", "a message was lost"];
        Self::new(words, source, Test::Losses)
    }
    /// No [reliable](crate::sim::Protocol::is_reliable) message is lost, unless its sender or its
    /// addressee is down and stays down.
    pub const fn reliable_links(source: &'static str) -> Self {
        let sentence =
            "Every message arrives eventually, unless one of its nodes is down for good.";
        Self::new(["reliable-links", sentence, "a message was lost"], source, Test::ReliableLosses)
    }
    /// No message is duplicated.
    pub const fn no_duplicates(source: &'static str) -> Self {
        let words = ["no-duplicates", "No message arrives twice.", "a message was duplicated"];
        Self::new(words, source, Test::Copies)
    }
    /// No message arrives before an earlier one of the same link.
    pub const fn fifo_links(source: &'static str) -> Self {
        let words = ["fifo-links", "Each link delivers in order.", "a message overtook another"];
        Self::new(words, source, Test::Order)
    }
    /// No message is in flight for longer than this many microseconds. A loss is not a delay.
    pub const fn delay_at_most(source: &'static str, most_us: Setting<u64>) -> Self {
        let words = ["bounded-delay", "Messages arrive in time.", "a message took too long"];
        Self::new(words, source, Test::Delay(most_us))
    }
    /// No node pauses.
    pub const fn no_pauses(source: &'static str) -> Self {
        Self::new(["no-pauses", "No node pauses.", "a node paused"], source, Test::Pauses)
    }
    /// No clock jumps or drifts, and no timer is fired early.
    pub const fn right_clocks(source: &'static str) -> Self {
        let words = ["right-clocks", "Clocks and timers are right.", "a clock or a timer was off"];
        Self::new(words, source, Test::Drift(|_, _| 0))
    }
    /// The same for an algorithm that never reads the time of day, so that a jump does no harm.
    pub const fn right_timers(source: &'static str) -> Self {
        let sentence = "Timers run at the right rate.";
        Assumption { sentence, ..Self::right_clocks(source).despite_jumps() }
    }
    /// No clock jumps or drifts by more parts per million than this, and no timer is fired early.
    pub const fn drift_at_most(source: &'static str, most_ppm: Setting<u32>) -> Self {
        let sentence = "Clocks and timers run at nearly the right rate.";
        let words = ["bounded-drift", sentence, "a clock or a timer was too far off"];
        Self::new(words, source, Test::Drift(most_ppm))
    }
    /// Every clock stays within this many microseconds of true time.
    pub const fn skew_at_most(source: &'static str, most_us: Setting<u64>) -> Self {
        let words = ["bounded-skew", "Clocks stay close to true time.", "a clock was too far off"];
        Self::new(words, source, Test::Skew(most_us))
    }
    /// The params with these indices keep the values that the run began with.
    pub const fn fixed(words: Words, source: &'static str, params: &'static [u16]) -> Self {
        Self::new(words, source, Test::Fixed(params))
    }
    /// The params and the number of nodes satisfy a predicate, from the start of the run.
    pub const fn given(words: Words, source: &'static str, holds: Setting<bool>) -> Self {
        Self::new(words, source, Test::Given(holds))
    }
    /// A toggle or a rule is on, from the start of the run.
    pub const fn switched_on(words: Words, source: &'static str, switch: Switch) -> Self {
        Self::new(words, source, Test::On(switch))
    }
    /// A predicate holds after every step. [`World::cluster`] and [`World::ghost`] give typed state.
    pub const fn custom(
        words: Words,
        source: &'static str,
        holds: fn(&World, &Step<'_>) -> bool,
    ) -> Self {
        Self::new(words, source, Test::Custom(holds))
    }

    /// Only the promises with these names need it.
    pub const fn only(self, promises: &'static [&'static str]) -> Self {
        Assumption { promises, ..self }
    }
    /// A bound on drift survives a jump: for an algorithm that uses only timers and the monotonic clock.
    pub const fn despite_jumps(self) -> Self {
        Assumption { allows_jumps: true, ..self }
    }
    /// It is needed only while the settings satisfy a predicate, such as in one variant. A fault that
    /// still lasts when they begin to do so ends it then.
    pub const fn when(self, when: Setting<bool>) -> Self {
        Assumption { when, ..self }
    }
    /// Faults of these nodes, and of the messages that they send, do not count: clients, traitors.
    pub const fn except(self, spares: fn(&World, NodeId) -> bool) -> Self {
        Assumption { spares, ..self }
    }
    /// Its promises are in force again once it has held for this many microseconds: for a fault whose
    /// effects pass. An invariant that has failed meanwhile stays out of force.
    pub const fn renewed_after(self, calm_us: Setting<u64>) -> Self {
        Assumption { calm_us: Some(calm_us), ..self }
    }
    /// Replaces the sentence and the reason, for example to state a bound.
    pub const fn worded(self, sentence: &'static str, reason: &'static str) -> Self {
        Assumption { sentence, reason, ..self }
    }
    /// The reason of an assumption about settings, for when they have been changed back: "unclean
    /// elections were on".
    pub const fn formerly(self, past_reason: &'static str) -> Self {
        Assumption { past_reason, ..self }
    }

    /// Why it has ended, in words that are true of this later world.
    pub fn reason_in(&self, world: &World) -> &'static str {
        let is_past = match self.test {
            Test::Given(holds) => holds(world.params(), world.nodes()) || !self.applies(world),
            Test::On(switch) => world.params().on(switch) || !self.applies(world),
            _ => false,
        };
        if is_past { self.past_reason } else { self.reason }
    }
    /// Whether the promise with this name needs it.
    pub fn is_for(&self, promise: &str) -> bool {
        self.promises.is_empty() || self.promises.contains(&promise)
    }
    /// Whether it bounds how wrong clocks may be.
    pub fn is_about_clocks(&self) -> bool {
        matches!(self.test, Test::Drift(_) | Test::Skew(_))
    }
    /// Whether the settings alone decide if it holds, so that no fault can end it.
    pub fn is_about_settings(&self) -> bool {
        matches!(self.test, Test::Given(_) | Test::On(_))
    }
    /// The indices of the params that it takes to be [fixed](Self::fixed).
    pub fn fixed_params(&self) -> &'static [u16] {
        if let Test::Fixed(indices) = self.test { indices } else { &[] }
    }
    /// Whether it is needed with the world's present settings.
    pub fn applies(&self, world: &World) -> bool {
        (self.when)(world.params(), world.nodes())
    }
}
