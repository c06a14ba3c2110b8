//! The pseudocode that the lessons print: its main part, its notation, and the run beside it.

use super::shaped;
use faultline::lessons::source::rules::Printed;
use faultline::sim::Protects;

/// About a screen.
const OPEN_LINES_MAX: usize = 30;
const INDENT: usize = 2;

fn listings() -> impl Iterator<Item = &'static Printed> {
    shaped().flat_map(|(_, shape)| &shape.listings)
}

#[test]
fn every_listing_opens_on_a_screen_of_steps() {
    for Printed { title, code, .. } in listings() {
        // A file that names no main part has to be short as a whole.
        let is_main = |part: &String| code.main_parts.is_empty() || code.main_parts.contains(part);
        let main = code.rules.parts.iter().filter(|part| is_main(&part.title));
        let lines: usize = main.flat_map(|part| &part.rules).map(|rule| rule.lines.len()).sum();
        assert!((1..=OPEN_LINES_MAX).contains(&lines), "{title} opens on {lines} lines");
    }
}

#[test]
fn every_step_is_in_a_handler_of_its_own_part_and_no_block_is_empty() {
    for Printed { title, code, .. } in listings() {
        for part in &code.rules.parts {
            let mut allowed = 0..=0;
            for line in part.rules.iter().flat_map(|rule| &rule.lines) {
                let step = line.text.split('#').next().unwrap().trim();
                if step.is_empty() {
                    continue;
                }

                let indent = line.indent();
                assert!(allowed.contains(&indent) && indent % INDENT == 0, "{title}: {step}");
                assert!(indent > 0 || step.contains(':'), "{title}: {step} begins no handler");
                let inside = indent + INDENT;
                allowed = if step.ends_with(':') { inside..=inside } else { 0..=indent };
            }
            assert!(allowed.contains(&0), "{title}: {} ends in an empty block", part.title);
        }
    }
}

#[test]
fn the_run_beside_a_listing_has_every_safeguard_on() {
    let mut lacking = Vec::new();
    for (lesson, shape) in shaped() {
        for listing in &shape.listings {
            let timeline = lesson.scenarios[&listing.scenario].timeline().unwrap();
            let world = timeline.clock().world();
            for (index, spec) in (0..).zip(world.algorithm().params()) {
                let is_safeguard =
                    |protects| matches!(protects, Protects::Invariant(_)) || spec.default == 1;
                if spec.protects().is_some_and(is_safeguard) && world.params().value(index) == 0 {
                    lacking.push((&listing.title, spec.name));
                }
            }
        }
    }
    assert!(lacking.is_empty(), "{lacking:?}");
}
