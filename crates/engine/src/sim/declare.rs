//! The macros with which an algorithm declares each param, message, and timer in one place.
//!
//! They are documented and tested here, because what they expand to needs the engine.

/// Declares what a reader may set: the list `PARAMS`, and a typed handle for each param.
///
/// An entry reads `HANDLE = name("Label"): kind;`. Links refer to params by position, so add new
/// ones at the end.
///
/// | kind | handle | options |
/// | --- | --- | --- |
/// | `100..=5_000 ms`, or `s` | `Duration` | `step 50`, `default 400` |
/// | `1..=9`, `1..=9 nodes`, `0..=100 "%"` | `Number` | `step 5`, `default 10` |
/// | `choice ["one", "other"]`, `choice NAMES` | `Choices` | `default "other"`, `default 1` |
/// | `toggle` | `Switch` | `default on` |
/// | `rule protects "invariant"`, `rule against "fact"` | `Switch` | `default off` |
///
/// Without `default`, a number is at its minimum, a choice at its first option, a toggle off, and
/// a rule on. A bound is a number, a constant, or an expression in parentheses.
///
/// ```
/// use engine::sim::{Params, params};
///
/// params! {
///     /// How long the lock is lent.
///     pub LEASE = lease_ms("Lease"): 100..=10_000 ms, step 100, default 2_000;
///
///     /// Which waiting client gets the lock next.
///     pub NEXT = next("Next holder"): choice ["first", "last"], default "last";
///
///     /// The storage refuses a token lower than one that it has seen.
///     pub FENCING = fencing("Check fencing tokens"): rule protects "no-lost-update";
/// }
///
/// let params = Params::defaults(PARAMS);
/// assert_eq!(params.us(LEASE), 2_000_000);
/// assert_eq!(params.choice(NEXT), 1);
/// assert!(params.on(FENCING));
/// assert_eq!(PARAMS[0].help, "How long the lock is lent.");
/// ```
///
/// # Sharing params
///
/// `..LIST;` includes another list. Its handles stay valid if it comes first.
/// `HANDLE: Type = SPEC;` includes one `ParamSpec` at any position.
///
/// ```
/// use engine::sim::{ParamSpec, params};
///
/// mod lock {
///     engine::sim::params! {
///         /// How long the lock is lent.
///         pub LEASE = lease_s("Lease"): 1..=60 s;
///     }
/// }
/// const RENEWAL: ParamSpec = ParamSpec::toggle("renew", "Renew", "The holder asks for more time.");
///
/// params! {
///     ..lock::PARAMS;
///     RENEW: Switch = RENEWAL;
/// }
///
/// assert_eq!((lock::LEASE.index(), RENEW.index(), PARAMS.len()), (0, 1, 2));
/// ```
pub use macros::params;

/// Implements `Messages` for an enum with one kind of message per variant, or for a struct.
///
/// Each variant has a doc comment and two attributes:
///
/// - `#[request("RV", Candidate)]` or `#[reply(…)]` gives the letters on the moving mark and its
///   `Tone`. The kind is named as the variant, unless `name = "…"` follows.
/// - `#[says("…", arguments)]` describes one message, as `format!` would. Named fields are in scope
///   as references. An expression that returns a `String` may take the place of the format.
///
/// `#[label(…)]` is optional and written like `says`. It gives the few words that a message wears on
/// the stage. A message that no label matches wears the name of its kind.
///
/// `says` may start like a match arm without the variant's name: with a pattern, a guard, or both,
/// and then `=>`. That names the fields of a tuple, and lets a variant have several descriptions, of
/// which the first that matches is used.
///
/// ```
/// use engine::sim::Messages;
///
/// #[derive(Clone, PartialEq, Hash, Debug, Messages)]
/// enum Message {
///     /// A candidate asks for a vote.
///     #[request("RV", Candidate)]
///     #[says("Vote for me in term {term}")]
///     #[label("Vote for me? {term}")]
///     RequestVote { term: u64 },
///     /// The answer to RequestVote.
///     #[reply("V", Follower, name = "vote")]
///     #[says((term, true) => "Yes in term {term}")]
///     #[says((term, false) => "No, try term {}", term + 1)]
///     Vote(u64, bool),
/// }
///
/// assert_eq!(Message::RequestVote { term: 3 }.describe(), "Vote for me in term 3");
/// assert_eq!(Message::Vote(3, false).describe(), "No, try term 4");
/// assert_eq!(Message::RequestVote { term: 3 }.label(), "Vote for me? 3");
/// assert_eq!(Message::Vote(3, true).label(), "vote");
/// assert_eq!(Message::Vote(3, true).kind(), &Message::KINDS[1]);
/// assert_eq!((Message::KINDS[1].name, Message::KINDS[1].reply), ("vote", true));
/// ```
///
/// Where a message's kind depends on its contents, implement the trait by hand.
pub use macros::Messages;

/// Implements `Timers` for an enum with one timer per variant, or for a struct.
///
/// `#[timer("name", "action")]` gives the timer's name, and the label of the command that fires it
/// early. A timer's code is its position, and links store codes, so add new timers at the end.
///
/// A timer may have one field that implements `TimerArgument`. It then takes all codes from
/// `first_code` up to the next such timer's. Leave room below for more plain timers.
///
/// ```
/// use engine::sim::{NodeId, Timers};
///
/// #[derive(Clone, Copy, PartialEq, Debug, Timers)]
/// enum Timer {
///     #[timer("heartbeat", "send it now")]
///     Heartbeat,
///     #[timer("silence", "suspect the node now", first_code = 16)]
///     Silence(NodeId),
/// }
///
/// assert_eq!(Timer::Heartbeat.code(), 0);
/// assert_eq!(Timer::Silence(NodeId(2)).code(), 18);
/// let (timer, info) = Timer::of_code(18).unwrap();
/// assert_eq!((timer, info.name), (Timer::Silence(NodeId(2)), "silence"));
/// ```
pub use macros::Timers;
