//! Lights up the running rule in the pseudocode that a lesson prints.

use crate::ui::browser::page;
use presenter::controller::Controller;
use web_sys::Element;

/// A listing of the page, and what is lit in it.
pub struct Listing {
    id: String,
    preset: String,
    scenario: String,
    lit: Option<Step>,
}

/// The rules that one event applied, and the name of the node that applied them.
#[derive(PartialEq)]
struct Step {
    rules: Vec<&'static str>,
    node: String,
}

/// The listings in the lesson's text.
pub fn listings() -> Vec<Listing> {
    let listing = |figure: Element| {
        let preset = figure.get_attribute("data-preset")?;
        let scenario = figure.get_attribute("data-scenario")?;
        Some(Listing { id: figure.id(), preset, scenario, lit: None })
    };
    page::all(".pseudocode").into_iter().filter_map(listing).collect()
}

/// Marks the rules that were applied last. It is called in every frame, so it touches only the
/// listings that change.
pub fn show_in_text(state: &Controller, listings: &mut [Listing]) {
    for listing in listings {
        let is_running = state.illustrates(&listing.preset, &listing.scenario);
        let step = if is_running { latest_step(state) } else { None };
        if step != listing.lit {
            light(&listing.id, step.as_ref());
            listing.lit = step;
        }
    }
}

fn latest_step(state: &Controller) -> Option<Step> {
    let timeline = state.session().run.timeline.borrow();
    let event = timeline.record().trace.events().rev().find(|event| !event.rules.is_empty())?;
    let node = event.actor.map(|node| timeline.clock().world().names().full(node));
    Some(Step { rules: event.rules.to_vec(), node: node.unwrap_or_default() })
}

fn light(listing_id: &str, step: Option<&Step>) {
    for element in page::all(&format!("#{listing_id} [data-applied-by]")) {
        // The attribute names are valid ones.
        let _ = element.remove_attribute("aria-current");
        let _ = element.remove_attribute("data-applied-by");
    }

    let Some(step) = step else { return };
    for name in &step.rules {
        for rule in page::all(&format!("#{listing_id} [data-rule=\"{name}\"]")) {
            page::mark(&rule, "aria-current", "step");
            page::mark(&rule, "data-applied-by", &step.node);
            // A folded part lights up in place of its rule.
            if let Some(part) = rule.parent_element() {
                page::mark(&part, "data-applied-by", &step.node);
            }
        }
    }
}
