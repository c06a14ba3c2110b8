//! A scenario as text: the part of a link after `#s=`, and the content of a scenario file.
//!
//! ```text
//!   version 1   base64url( 1: u8 · checksum: u32 · postcard(RawScenario) )
//!   version 2   base64url( 2: u8 · checksum: u32 · postcard(RawScenario) · postcard(RawExtras) )
//!   versions 3 and 4: as 1 and 2, with postcard(Vec<Repeat>) right after the scenario
//!   version 5   as 3, then a bool: whether postcard(RawExtras) follows
//!   version 6   as 5, with postcard(RawOrigin) before that bool
//!   version 7   as 5, with postcard(Option<RawOrigin>) · postcard(RawDifference) before that bool
//!   version 8   as 5, with postcard(RawOrigin, anchor: str, Option<RawDifference>) before that bool
//!   version 9   as 5, with tagged sections before that bool (`link/sections.rs`)
//! ```
//!
//! A run is written in the lowest version that fits it: 9 with regions, customers, or names for
//! nodes, beside a run without one of its moves or with another range, or if its [`Origin`]
//! has a passage or a paragraph, 8 if that has an anchor,
//! 7 for a comparison, 6 with an origin, 5 with a fingerprint
//! of its events, 3 or 4 if an action was applied to many nodes at once, and 2 if it has extras.
//!
//! Links must work forever, so every version keeps its decoder and has golden tests. Links are
//! untrusted input: the length is checked before parsing, counts are bounded by the remaining
//! bytes, and every failure has a readable message.

mod difference;
mod origin;
mod repeats;
mod sections;

pub use origin::Origin;

use super::challenge::{
    Challenge, Extras, NAME_BYTES_MAX, NOTE_CHARS_MAX, STEPS_MAX, TITLE_CHARS_MAX, plain,
};
use super::compare::Difference;
use super::goal::Goal;
use super::names::Renames;
use super::{Bookmark, Invalid, Scenario, base64};
use difference::RawDifference;
use engine::sim::hash::stable_hash;
use engine::sim::timeline::Entry;
use engine::sim::{Conditions, Intervention, Params, Position};
use origin::RawOrigin;
use postcard::{DecodeError, DeserializerError, UnexpectedEnd};
use sections::{RawReading, RawSections, Sections};
use serde::{Deserialize, Serialize};
use std::convert::Infallible;
use std::fmt;
use topics::Topic;

/// The format version for a run without extras.
const VERSION_RUN: u8 = 1;
/// The format version for a run with extras.
const VERSION_EXTRAS: u8 = 2;
/// Added to either version if the journal is packed.
const PACKED: u8 = 2;
/// The format version for a run with a fingerprint of its events.
const VERSION_EVENTS: u8 = 5;
/// The format version for a run with its origin.
const VERSION_ORIGIN: u8 = 6;
/// The format version for two runs side by side.
const VERSION_COMPARED: u8 = 7;
/// The format version for a run that names where in the text it was sent from.
const VERSION_ANCHORED: u8 = 8;
/// The format version with tagged sections, to which all later additions belong.
const VERSION_SECTIONS: u8 = 9;
/// The maximum input length that the decoder accepts.
pub const LINK_CHARS_MAX: usize = 65_536;
/// Links up to this length survive email, chat, and address bars. Longer runs should be shared as
/// files.
pub const LINK_CHARS_COMFORTABLE: usize = 2_000;
/// Longest texts that are taken from a link, in bytes: four for each character.
const NOTE_BYTES_MAX: usize = 4 * NOTE_CHARS_MAX;
const TITLE_BYTES_MAX: usize = 4 * TITLE_CHARS_MAX;
/// Longest goal that is taken from a link, in bytes.
const GOAL_BYTES_MAX: usize = 2 * STEPS_MAX * NAME_BYTES_MAX;
/// In front of the text in a scenario file.
pub const FILE_PREFIX: &str = "faultline:";

/// Why a text is not a scenario. Each is a sentence for the reader who opened it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum LinkError {
    /// Nothing there.
    Empty,
    /// Longer than anything this page writes.
    TooLong,
    /// An invalid character at this 1-based position.
    Character(usize),
    /// The text is truncated.
    Cut,
    /// It was made by a later version.
    Newer(u8),
    /// The text is corrupted.
    Damaged,
    /// Extra data follows the scenario.
    Trailing,
    /// The text decodes but fails validation.
    Invalid(Invalid),
}

/// Where a text came from, for wording a [`LinkError`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Source {
    /// The address of the page, or one that was pasted.
    Link,
    /// A file that was chosen or dropped.
    File,
}

impl LinkError {
    /// The sentence for the reader who opened `source`.
    pub fn sentence(&self, source: Source) -> String {
        let (this, again) = match source {
            Source::Link => ("This link", "Ask for it again, and copy all of it."),
            Source::File => ("This file", "Ask for it again, or save the run again."),
        };
        match self {
            LinkError::Empty => {
                format!("{this} holds no run. Ask for it again, or start from the lesson.")
            }
            LinkError::TooLong => format!(
                "{this} is longer than {LINK_CHARS_MAX} characters, so it was not made by this page."
            ),
            LinkError::Character(position) => {
                format!("{this} is damaged: character {position} does not belong there. {again}")
            }
            LinkError::Cut => format!("{this} was cut short: its end is missing. {again}"),
            LinkError::Newer(version) => {
                format!(
                    "{this} was made by a newer version of the page (format {version}). Reload the page to get that version."
                )
            }
            LinkError::Damaged => {
                format!("{this} is damaged: some of its characters were changed. {again}")
            }
            LinkError::Trailing => {
                format!("{this} has extra characters at its end. Ask for it again.")
            }
            LinkError::Invalid(invalid) => format!("{this} cannot be played here. {invalid}"),
        }
    }
}

impl fmt::Display for LinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.sentence(Source::Link))
    }
}

impl std::error::Error for LinkError {}

/// Version 1 on the wire. Field order is the format: never change it, write a version 2.
#[derive(Serialize, Deserialize)]
struct RawScenario {
    topic: u8,
    algorithm: u8,
    nodes: u16,
    seed: u64,
    /// Params that are not at their default.
    params: Vec<(u16, i64)>,
    /// Absent when it is the algorithm's usual network.
    network: Option<Conditions>,
    journal: Vec<RawEntry>,
    at: Position,
    fingerprint: Option<(u16, u64)>,
}

/// Times are deltas from the previous entry, which encode in fewer bytes.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
struct RawEntry {
    later_us: u64,
    after: u32,
    what: Intervention,
}

/// The extras of version 2. Field order is the format: add a new version rather than change it.
/// Strings are borrowed, so nothing is allocated before their lengths are checked.
#[derive(Serialize, Deserialize)]
struct RawExtras<'a> {
    note: &'a str,
    challenge: Option<RawChallenge<'a>>,
}

#[derive(Serialize, Deserialize)]
struct RawChallenge<'a> {
    title: &'a str,
    /// See [`Goal::to_text`]. Uses names, which unlike indices survive reordering.
    goal: &'a str,
    /// Kinds of deeds by index, as bits.
    tools: u32,
    /// Params by index, as bits.
    fixed: u64,
    deeds_max: Option<u16>,
    begins_us: u64,
}

/// Encodes a scenario.
pub fn encode(scenario: &Scenario) -> Result<String, Invalid> {
    encode_with(scenario, &Extras::default())
}

/// Encodes a scenario and its extras.
pub fn encode_with(scenario: &Scenario, extras: &Extras) -> Result<String, Invalid> {
    encode_from(scenario, extras, None)
}

/// Encodes a scenario, its extras, and where in its lesson it began.
pub fn encode_from(
    scenario: &Scenario,
    extras: &Extras,
    origin: Option<&Origin>,
) -> Result<String, Invalid> {
    encode_compared(scenario, extras, origin, None)
}

/// Like [`encode_from`], with the difference of a second run that opens beside the first.
pub fn encode_compared(
    scenario: &Scenario,
    extras: &Extras,
    origin: Option<&Origin>,
    difference: Option<Difference>,
) -> Result<String, Invalid> {
    let mut raw = lower(scenario)?;
    let repeats = repeats::pack(&mut raw.journal);
    let mut version = if extras.is_empty() { VERSION_RUN } else { VERSION_EXTRAS };
    // Writing into memory cannot fail: every type here has a definite length.
    let mut body = postcard::to_vec(&raw).unwrap_or_default();
    let raw_difference = difference.and_then(RawDifference::of);
    let has_sections = matches!(difference, Some(Difference::Range(_) | Difference::Without(..)))
        || origin.is_some_and(Origin::has_passage_or_paragraph)
        || !extras.names.is_empty()
        || scenario.params.has_places();
    if has_sections || scenario.moment.is_of_events() || origin.is_some() || difference.is_some() {
        version = VERSION_EVENTS;
        body.extend(postcard::to_vec(&repeats).unwrap_or_default());
        if has_sections {
            version = VERSION_SECTIONS;
            body.extend(sections::encode(origin, difference, &extras.names, &scenario.params));
        } else if let Some(origin) = origin.filter(|origin| !origin.anchor.is_empty()) {
            version = VERSION_ANCHORED;
            let anchored = (RawOrigin::of(origin), &*origin.anchor, raw_difference);
            body.extend(postcard::to_vec(&anchored).unwrap_or_default());
        } else if let Some(difference) = raw_difference {
            version = VERSION_COMPARED;
            let compared = (origin.map(RawOrigin::of), difference);
            body.extend(postcard::to_vec(&compared).unwrap_or_default());
        } else if let Some(origin) = origin {
            version = VERSION_ORIGIN;
            body.extend(postcard::to_vec(&RawOrigin::of(origin)).unwrap_or_default());
        }
        body.push(u8::from(!extras.is_empty()));
    } else if !repeats.is_empty() {
        version += PACKED;
        body.extend(postcard::to_vec(&repeats).unwrap_or_default());
    }
    if !extras.is_empty() {
        extras.validate(scenario)?;
        let goal =
            extras.challenge.as_ref().map_or(String::new(), |challenge| challenge.goal.to_text());
        let challenge = extras.challenge.as_ref().map(
            |Challenge { title, tools, fixed, deeds_max, begins_us, .. }| RawChallenge {
                title,
                goal: &goal,
                tools: *tools,
                fixed: *fixed,
                deeds_max: *deeds_max,
                begins_us: *begins_us,
            },
        );
        body.extend(
            postcard::to_vec(&RawExtras { note: &extras.note, challenge }).unwrap_or_default(),
        );
    }
    let mut bytes = vec![version];
    bytes.extend(checksum(&body));
    bytes.extend(body);
    Ok(base64::encode(&bytes))
}

fn lower(scenario: &Scenario) -> Result<RawScenario, Invalid> {
    let entry = scenario.entry()?;
    let defaults = Params::defaults(entry.algorithm.params());
    let params = (0u16..).zip(scenario.params.values().iter().zip(defaults.values()));
    let mut before_us = 0;
    Ok(RawScenario {
        topic: scenario.topic.number,
        algorithm: scenario.algorithm,
        nodes: scenario.nodes,
        seed: scenario.seed,
        params: params
            .filter(|(_, (value, default))| value != default)
            .map(|(index, (value, _))| (index, *value))
            .collect(),
        network: (scenario.network != entry.network).then_some(scenario.network),
        journal: scenario
            .journal
            .iter()
            .map(|item| {
                let later_us = item.at.time_us.saturating_sub(before_us);
                before_us = item.at.time_us;
                RawEntry { later_us, after: item.at.after, what: item.what.clone() }
            })
            .collect(),
        at: scenario.moment.at,
        fingerprint: scenario.moment.fingerprint,
    })
}

/// Decodes a scenario for one of `topics`. Accepts bare text, text with [`FILE_PREFIX`], or a full
/// link.
pub fn decode(text: &str, topics: &'static [Topic]) -> Result<Scenario, LinkError> {
    decode_with(text, topics).map(|(scenario, _)| scenario)
}

/// Like [`decode`], but also returns the extras.
pub fn decode_with(text: &str, topics: &'static [Topic]) -> Result<(Scenario, Extras), LinkError> {
    let sealed = Sealed::of(text)?;
    let (scenario, said, names) =
        unseal(&sealed, Some(|bytes| postcard::take_from_bytes(bytes)), topics)?;
    let extras = elevate_extras(&said, &scenario).map_err(LinkError::Invalid)?;
    Ok((scenario, Extras { names, ..extras }))
}

/// Like [`decode`], but only for runs without extras, such as a lesson's own.
pub fn decode_plain(text: &str, topics: &'static [Topic]) -> Result<Scenario, LinkError> {
    unseal(&Sealed::of(text)?, None, topics).map(|(scenario, ..)| scenario)
}

/// What a link says of itself. Reading it needs no algorithm, so nothing here is checked against one.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Summary {
    /// The number of its topic.
    pub topic: u8,
    /// The title of its challenge, which may be empty; `None` if it has no challenge.
    pub challenge: Option<String>,
    /// Whether somebody has played that challenge, or acted in it.
    pub is_played: bool,
}

/// Reads the [`Summary`] of a link of any topic.
pub fn summary(text: &str) -> Result<Summary, LinkError> {
    let sealed = Sealed::of(text)?;
    let Parsed { raw, said, .. } = parse(&sealed, Some(|bytes| postcard::take_from_bytes(bytes)))?;
    let last_us = raw.journal.iter().map(|entry| entry.later_us).reduce(u64::saturating_add);
    let is_played = said.challenge.as_ref().is_some_and(|challenge| {
        raw.at.time_us > challenge.begins_us || last_us >= Some(challenge.begins_us)
    });
    let challenge = said.challenge.map(|challenge| plain(challenge.title, TITLE_CHARS_MAX));
    Ok(Summary { topic: raw.topic, challenge, is_played })
}

/// Where a link's run began; `None` if it does not say, or is no link.
pub fn origin(text: &str) -> Option<Origin> {
    let sealed = Sealed::of(text).ok()?;
    let parsed = parse(&sealed, Some(|bytes| postcard::take_from_bytes(bytes))).ok()?;
    parsed.sections.origin.map(|origin| origin.into_origin(parsed.sections.reading))
}

/// How the second run of a comparison's link differs; `None` for any other text. [`decode`] checks
/// that it fits the first run.
pub fn difference(text: &str) -> Option<Difference> {
    let sealed = Sealed::of(text).ok()?;
    let parsed = parse(&sealed, Some(|bytes| postcard::take_from_bytes(bytes))).ok()?;
    parsed.sections.difference
}

/// A link that is base64-decoded but not yet parsed.
struct Sealed {
    /// Without [`PACKED`].
    version: u8,
    is_packed: bool,
    /// What follows the version.
    bytes: Vec<u8>,
    /// Whether trailing characters could not be decoded.
    has_trailing: bool,
}

impl Sealed {
    fn of(text: &str) -> Result<Self, LinkError> {
        if text.len() > LINK_CHARS_MAX {
            return Err(LinkError::TooLong);
        }
        // Mail programs and editors wrap long lines.
        let text: String = text.split(['\n', '\r']).map(str::trim).collect();
        let text = text.rsplit_once("#s=").map_or(&*text, |(_, text)| text);
        let text = text.strip_prefix(FILE_PREFIX).unwrap_or(text).trim();
        if text.is_empty() {
            return Err(LinkError::Empty);
        }
        if let Some(position) = text
            .chars()
            .position(|letter| !letter.is_ascii_alphanumeric() && letter != '-' && letter != '_')
        {
            return Err(LinkError::Character(position + 1));
        }
        // An invalid ending means the text was truncated or extended. Parsing the valid prefix
        // shows which.
        let (mut bytes, has_trailing) = match base64::decode(text) {
            Some(bytes) => (bytes, false),
            None => {
                let mut shorter =
                    (1..=3).filter_map(|fewer| text.get(..text.len().checked_sub(fewer)?));
                (shorter.find_map(base64::decode).ok_or(LinkError::Damaged)?, true)
            }
        };
        if bytes.is_empty() {
            return Err(if has_trailing { LinkError::Cut } else { LinkError::Empty });
        }
        match bytes.remove(0) {
            0 => Err(LinkError::Damaged),
            written if written <= VERSION_EXTRAS + PACKED => {
                let is_packed = written > VERSION_EXTRAS;
                let version = if is_packed { written - PACKED } else { written };
                Ok(Sealed { version, is_packed, bytes, has_trailing })
            }
            version @ VERSION_EVENTS..=VERSION_SECTIONS => {
                Ok(Sealed { version, is_packed: true, bytes, has_trailing })
            }
            newer @ ..=VERSION_MAX => Err(LinkError::Newer(newer)),
            _ => Err(LinkError::Damaged),
        }
    }
}

/// No format gets a higher number, so every link begins with a capital letter. One that was turned into
/// lower case is thus known as damaged.
const VERSION_MAX: u8 = 63;

/// Why bytes could not be parsed.
type Unread = DeserializerError<UnexpectedEnd, Infallible>;
/// A parser for the extras, which also returns the remaining bytes.
type Reads = for<'a> fn(&'a [u8]) -> Result<(RawExtras<'a>, &'a [u8]), Unread>;

/// Without `reads`, a link with extras is refused.
fn unseal<'a>(
    sealed: &'a Sealed,
    reads: Option<Reads>,
    topics: &'static [Topic],
) -> Result<(Scenario, RawExtras<'a>, Renames), LinkError> {
    let Parsed { raw, said, sections } = parse(sealed, reads)?;
    let scenario = from_raw(raw, &sections, topics).map_err(LinkError::Invalid)?;
    if let Some(difference) = sections.difference {
        difference::validate(difference, &scenario).map_err(LinkError::Invalid)?;
    }
    Ok((scenario, said, sections.names))
}

/// The parts of a link, none of them validated yet.
struct Parsed<'a> {
    raw: RawScenario,
    said: RawExtras<'a>,
    sections: Sections<'a>,
}

fn parse(sealed: &Sealed, reads: Option<Reads>) -> Result<Parsed<'_>, LinkError> {
    let (sum, body) = sealed.bytes.split_at_checked(4).ok_or(LinkError::Cut)?;
    let has_trailing = sealed.has_trailing;
    let refuse = |error| match error {
        // A text that ends in the middle of a field was cut; anything else was changed.
        Unread::Decode(DecodeError::Pop(_)) if has_trailing || sum != checksum(body) => {
            LinkError::Cut
        }
        _ => LinkError::Damaged,
    };
    let (mut raw, rest) = postcard::take_from_bytes::<RawScenario>(body).map_err(refuse)?;
    let (repeats, rest) = if sealed.is_packed {
        postcard::take_from_bytes(rest).map_err(refuse)?
    } else {
        (Vec::new(), rest)
    };
    let (origin, anchor, difference, rest) = match sealed.version {
        VERSION_ORIGIN => {
            let (origin, rest) = postcard::take_from_bytes(rest).map_err(refuse)?;
            (Some(origin), "", None, rest)
        }
        VERSION_COMPARED => {
            let ((origin, difference), rest) = postcard::take_from_bytes(rest).map_err(refuse)?;
            (origin, "", Some(difference), rest)
        }
        VERSION_ANCHORED => {
            let ((origin, anchor, difference), rest) =
                postcard::take_from_bytes(rest).map_err(refuse)?;
            (Some(origin), anchor, difference, rest)
        }
        _ => (None, "", None, rest),
    };
    let (tagged, rest) = match sealed.version {
        VERSION_SECTIONS => postcard::take_from_bytes::<RawSections<'_>>(rest)
            .map(|(tagged, rest)| (Some(tagged), rest))
            .map_err(refuse)?,
        _ => (None, rest),
    };
    let (has_extras, rest) = match sealed.version {
        VERSION_EVENTS..=VERSION_SECTIONS => postcard::take_from_bytes(rest).map_err(refuse)?,
        version => (version == VERSION_EXTRAS, rest),
    };
    let (said, rest) = if has_extras {
        reads.ok_or(LinkError::Newer(sealed.version))?(rest).map_err(refuse)?
    } else {
        (RawExtras { note: "", challenge: None }, rest)
    };
    let own = body.get(..body.len() - rest.len()).unwrap_or(body);
    if (has_trailing || !rest.is_empty()) && (sum == checksum(own) || sum == checksum(body)) {
        return Err(LinkError::Trailing);
    }
    if has_trailing || sum != checksum(body) {
        return Err(LinkError::Damaged);
    }
    repeats::unpack(&mut raw.journal, &repeats).ok_or(LinkError::Damaged)?;

    let sections = match tagged {
        Some(tagged) => sections::decode(tagged)?,
        None => {
            let reading = RawReading { anchor, ..Default::default() };
            let difference = difference.map(RawDifference::into_difference);
            Sections { difference, origin, reading, ..Sections::default() }
        }
    };
    Ok(Parsed { raw, said, sections })
}

fn elevate_extras(said: &RawExtras<'_>, scenario: &Scenario) -> Result<Extras, Invalid> {
    let texts = [(said.note, NOTE_BYTES_MAX)].into_iter();
    let texts = texts.chain(
        said.challenge
            .iter()
            .flat_map(|raw| [(raw.title, TITLE_BYTES_MAX), (raw.goal, GOAL_BYTES_MAX)]),
    );
    if let Some((_, most)) = texts.clone().find(|(text, most)| text.len() > *most) {
        return Err(Invalid::Extras(format!(
            "A text in it is longer than {most} bytes, which this page never writes."
        )));
    }
    let challenge = said.challenge.as_ref().map(|raw| Challenge {
        title: raw.title.to_owned(),
        goal: Goal::from_text(raw.goal),
        tools: raw.tools,
        fixed: raw.fixed,
        deeds_max: raw.deeds_max,
        begins_us: raw.begins_us,
    });
    let extras = Extras { note: said.note.to_owned(), challenge, ..Extras::default() };
    extras.validate(scenario)?;
    Ok(extras)
}

fn from_raw(
    raw: RawScenario,
    sections: &Sections<'_>,
    topics: &'static [Topic],
) -> Result<Scenario, Invalid> {
    let topic =
        topics.iter().find(|topic| topic.number == raw.topic).ok_or(Invalid::Topic(raw.topic))?;
    let mut scenario = Scenario::new(topic, raw.algorithm, raw.seed)?;
    scenario.nodes = raw.nodes;
    for (index, value) in raw.params {
        if !scenario.params.set(index, value) {
            return Err(Invalid::Param(format!(
                "It sets param number {index}, which this algorithm does not have."
            )));
        }
    }
    scenario.params.set_regions(sections.regions.clone());
    scenario.params.set_customers(sections.customers);
    scenario.network = raw.network.unwrap_or(scenario.network);
    let mut time_us: u64 = 0;
    scenario.journal = raw
        .journal
        .into_iter()
        .map(|item| {
            time_us = time_us.saturating_add(item.later_us);
            Entry { at: Position { time_us, after: item.after }, what: item.what }
        })
        .collect();
    scenario.moment = Bookmark { at: raw.at, fingerprint: raw.fingerprint };
    scenario.validate()?;
    Ok(scenario)
}

fn checksum(body: &[u8]) -> [u8; 4] {
    let hash = stable_hash(body);
    ((hash ^ (hash >> 32)) as u32).to_le_bytes()
}
