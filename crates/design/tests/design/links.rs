//! Designs as links, which drafts, scores, and hand-ins hold too.

use crate::{brief, variant, with_settings};
use design::Setting;

/// Each line has a brief, its settings, a link, and that link's steps. Lines are only ever added.
const GOLDEN: &str = include_str!("../../../../tests/golden/design-links.txt");

#[test]
fn released_links_open_with_the_same_steps() {
    for line in GOLDEN.lines() {
        let [name, settings, link, steps] = line.splitn(4, ' ').collect::<Vec<_>>()[..] else {
            panic!("{line}")
        };
        let named = [
            ("leases", Setting::Leases),
            ("lifetime", Setting::Lifetime),
            ("read-committed", Setting::ReadCommitted),
        ];
        let on = named.iter().filter(|(word, _)| settings.contains(word));
        let on: Vec<Setting> = on.map(|(_, setting)| *setting).collect();

        let design = with_settings(variant(name, steps), &on);
        let spec = &brief(name).spec;
        assert_eq!(spec.open(link), Ok(design.clone()), "today it is {}", spec.link(&design));
    }
}

#[test]
fn a_link_that_is_cut_or_of_another_brief_is_refused_with_its_cause() {
    let parcel = brief("parcel");
    let link = parcel.spec.link(&parcel.solution);
    assert!(brief("pay-once").spec.open(&link).unwrap_err().contains("another page"));
    for length in 1..link.len() {
        assert!(parcel.spec.open(&link[..length]).unwrap_err().contains("link"));
    }
}

#[test]
fn a_link_with_what_the_editor_does_not_offer_is_refused() {
    let spec = &brief("parcel").spec;
    let steps = [
        "write parcel",
        "= | publish timeout=refuse",
        "= | publish timeout=error",
        "read order from=replica",
    ];
    let designs = steps.map(|steps| variant("parcel", steps));
    for design in designs.iter().chain([&with_settings(variant("parcel", "="), &[Setting::Leases])])
    {
        assert!(spec.open(&spec.link(design)).unwrap_err().contains("does not offer"));
    }
}
