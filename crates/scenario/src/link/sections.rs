//! The sections of format 9: `postcard(Vec<(tag, bytes)>)`, in the order of their tags.
//!
//! What links gain later is a new tag, and needs no new format. An odd tag only adds to a run, so a
//! page that doesn't know it opens the link without it. An even tag changes what opens, so such a
//! page refuses the link as newer than itself. A tag keeps its meaning and its bytes forever.

use super::difference::{RawDifference, RawWithout};
use super::origin::{Origin, RawOrigin};
use super::{LinkError, VERSION_SECTIONS};
use crate::compare::Difference;
use crate::names::Renames;
use engine::sim::{Customers, Params, Regions};
use serde::{Deserialize, Serialize};

/// [`RawDifference`].
const DIFFERENCE: u8 = 0;
/// [`RawOrigin`].
const ORIGIN: u8 = 1;
/// [`RawWithout`], in place of a [`DIFFERENCE`].
const WITHOUT: u8 = 2;
/// [`RawReading`].
const READING: u8 = 3;
/// The ends of a [`Difference::Range`], in place of a [`DIFFERENCE`].
const RANGE: u8 = 4;
/// The pairs of [`Renames`]: `Vec<(usual name, name)>`.
const NAMES: u8 = 5;
/// [`Regions`].
const REGIONS: u8 = 6;
/// [`Customers`].
const CUSTOMERS: u8 = 8;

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
    pub difference: Option<Difference>,
    pub origin: Option<RawOrigin<'a>>,
    pub reading: RawReading<'a>,
    pub names: Renames,
    pub regions: Option<Regions>,
    pub customers: Option<Customers>,
}

pub(super) fn encode(
    origin: Option<&Origin>,
    difference: Option<Difference>,
    names: &Renames,
    params: &Params,
) -> Vec<u8> {
    let mut sections = Vec::new();
    sections.extend(difference.and_then(RawDifference::of).map(|raw| (DIFFERENCE, bytes_of(&raw))));
    sections.extend(origin.map(|origin| (ORIGIN, bytes_of(&RawOrigin::of(origin)))));
    sections.extend(difference.and_then(RawWithout::of).map(|raw| (WITHOUT, bytes_of(&raw))));
    if let Some(Origin { anchor, passage, paragraph, .. }) = origin {
        sections.push((READING, bytes_of(&RawReading { anchor, passage, paragraph })));
    }
    if let Some(Difference::Range(ends)) = difference {
        sections.push((RANGE, bytes_of(&ends)));
    }
    if !names.is_empty() {
        sections.push((NAMES, bytes_of(&names.pairs())));
    }
    sections.extend(params.regions().map(|regions| (REGIONS, bytes_of(regions))));
    sections.extend(params.customers().map(|customers| (CUSTOMERS, bytes_of(&customers))));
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
            DIFFERENCE => sections.difference = Some(RawDifference::into_difference(whole(bytes)?)),
            WITHOUT | RANGE if sections.difference.is_some() => return Err(LinkError::Damaged),
            WITHOUT => sections.difference = Some(RawWithout::into_difference(whole(bytes)?)),
            RANGE => sections.difference = Some(Difference::Range(whole(bytes)?)),
            ORIGIN => sections.origin = Some(whole(bytes)?),
            READING => sections.reading = whole(bytes)?,
            NAMES => sections.names = Renames::checked(whole(bytes)?).ok_or(LinkError::Damaged)?,
            REGIONS => sections.regions = Some(whole(bytes)?),
            CUSTOMERS => sections.customers = Some(whole(bytes)?),
            _ if tag % 2 == 1 => {}
            _ => return Err(LinkError::Newer(VERSION_SECTIONS)),
        }
    }
    Ok(sections)
}

fn bytes_of(value: &impl Serialize) -> Vec<u8> {
    // Writing into memory cannot fail: every type here has a definite length.
    postcard::to_vec(value).unwrap_or_default()
}

fn whole<'a, T: Deserialize<'a>>(bytes: &'a [u8]) -> Result<T, LinkError> {
    postcard::from_bytes_exact(bytes).map_err(|_| LinkError::Damaged)
}
