//! The sections of format 9: `postcard(Vec<(tag, bytes)>)`, in the order of their tags.
//!
//! What links gain later is a new tag, and needs no new format. An odd tag only adds to a run, so a
//! page that doesn't know it opens the link without it. An even tag changes what opens, so such a
//! page refuses the link as newer than itself. A tag keeps its meaning and its bytes forever.

use super::difference::RawDifference;
use super::origin::{Origin, RawOrigin};
use super::{LinkError, VERSION_SECTIONS};
use crate::compare::Difference;
use serde::{Deserialize, Serialize};

/// [`RawDifference`].
const DIFFERENCE: u8 = 0;
/// [`RawOrigin`].
const ORIGIN: u8 = 1;
/// [`RawReading`].
const READING: u8 = 3;

pub(super) type RawSections<'a> = Vec<(u8, &'a [u8])>;

/// Where in the text the sender was. The fields are those of [`Origin`].
#[derive(Clone, Copy, Default, Serialize, Deserialize)]
pub(super) struct RawReading<'a> {
    pub anchor: &'a str,
    pub passage: &'a str,
    pub paragraph: &'a str,
}

/// What a link of any format says besides its run and its extras.
#[derive(Default)]
pub(super) struct Sections<'a> {
    pub difference: Option<RawDifference>,
    pub origin: Option<RawOrigin<'a>>,
    pub reading: RawReading<'a>,
}

pub(super) fn encode(origin: &Origin, difference: Option<Difference>) -> Vec<u8> {
    let Origin { anchor, passage, paragraph, .. } = origin;
    let mut sections = Vec::new();
    sections.extend(difference.map(|other| (DIFFERENCE, bytes_of(&RawDifference::of(other)))));
    sections.push((ORIGIN, bytes_of(&RawOrigin::of(origin))));
    sections.push((READING, bytes_of(&RawReading { anchor, passage, paragraph })));
    bytes_of(&sections)
}

/// Reads the sections of a link whose checksum is right.
pub(super) fn decode(raw: RawSections<'_>) -> Result<Sections<'_>, LinkError> {
    if !raw.is_sorted_by(|(tag, _), (next, _)| tag < next) {
        return Err(LinkError::Damaged);
    }

    let mut sections = Sections::default();
    for (tag, bytes) in raw {
        match tag {
            DIFFERENCE => sections.difference = Some(whole(bytes)?),
            ORIGIN => sections.origin = Some(whole(bytes)?),
            READING => sections.reading = whole(bytes)?,
            _ if tag % 2 == 1 => {}
            _ => return Err(LinkError::Newer(VERSION_SECTIONS)),
        }
    }
    Ok(sections)
}

fn bytes_of(value: &impl Serialize) -> Vec<u8> {
    // Writing into memory cannot fail: every type here has a definite length.
    postcard::to_allocvec(value).unwrap_or_default()
}

fn whole<'a, T: Deserialize<'a>>(bytes: &'a [u8]) -> Result<T, LinkError> {
    match postcard::take_from_bytes(bytes) {
        Ok((value, [])) => Ok(value),
        _ => Err(LinkError::Damaged),
    }
}
