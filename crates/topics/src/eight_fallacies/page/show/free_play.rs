//! What a fault does to the page that a browser is loading.

use crate::common::absence::{lost_anyway, repaired};
use crate::eight_fallacies::page::params::PARTS;
use crate::eight_fallacies::page::{LOST_US, Load, Page, SERVER, Volatile, browser};
use crate::eight_fallacies::show::{blocked, clear, obstacle, was_dropped};
use engine::sim::NodeId;
use engine::sim::free_play::{Aftermath, Fault};

type After<'a> = Aftermath<'a, Page>;

const LOST_S: u64 = LOST_US / 1_000_000;

pub fn consequence(after: &After<'_>) -> Option<String> {
    match after.fault() {
        Fault::Drop(_) => lost_anyway(after).or_else(|| dropped(after)),
        Fault::Crash(node) if node != SERVER => browser_crashed(after, node),
        Fault::Restart(node) if node != SERVER => outcome(after, node),
        _ => {
            let running = || after.ids().skip(1).filter(|node| !after.is_down(*node));
            let hit = running().find(|node| {
                obstacle(after, &[*node, SERVER, *node]).is_some() || stuck(after, *node).is_some()
            });
            let Some(node) = hit.or_else(|| running().next()) else {
                let start = repaired(after, "but");
                return Some(format!("{start}no browser is running, so nobody asks for a page."));
            };
            outcome(after, node)
        }
    }
}

fn dropped(after: &After<'_>) -> Option<String> {
    let (id, message) = after.dropped()?;
    let node = if id.to == SERVER { id.from } else { id.to };
    let cause = was_dropped(message);
    if browser(after, node).is_none_or(|browser| !browser.is_loading) {
        return Some(format!("{cause}, but node {node} no longer waits for that page."));
    }

    let state = progress(after, stuck(after, node).filter(|load| load.is_late)?);
    Some(format!("{cause}, so {state}. Node {node} retries only after {LOST_S} s."))
}

fn browser_crashed(after: &After<'_>, node: NodeId) -> Option<String> {
    let Volatile::Browser(browser) = after.forgotten()? else { return None };
    let page = browser.now.number;
    Some(if browser.is_loading {
        format!("Node {node} crashed while loading page {page}. A restart begins from nothing.")
    } else {
        format!("Node {node} is down, and asks for no more pages. None was loading.")
    })
}

fn outcome(after: &After<'_>, node: NodeId) -> Option<String> {
    let path = [node, SERVER, node];
    if let Some(load) = stuck(after, node).filter(|load| load.is_late) {
        return Some(match blocked(after, &path) {
            Some(cause) => format!("{cause}, so {}.", progress(after, load)),
            None => format!(
                "{}page {} still waits for a lost message. Node {node} retries only after \
                 {LOST_S} s.",
                repaired(after, "but"),
                load.number
            ),
        });
    }

    let loaded = after.fired("page-loaded").filter(|about| about.nodes.contains(&node))?;
    let start = clear(after, &path)?;
    Some(format!("{start}page {} loads in {}.", loaded.value("page")?, loaded.value("took")?))
}

/// The page that a browser waits for, if nothing is on its way that could bring it.
fn stuck<'a>(after: &After<'a>, node: NodeId) -> Option<&'a Load> {
    let browser = browser(after, node)?;
    let has_traffic = after.messages().any(|(id, _)| id.from == node || id.to == node);
    (browser.is_loading && !has_traffic).then_some(&browser.now)
}

fn progress(after: &After<'_>, load: &Load) -> String {
    let all = after.params().count(PARTS);
    format!("page {} stalls at {} of {all} parts", load.number, load.parts)
}
