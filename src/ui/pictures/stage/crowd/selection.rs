//! The menu of many nodes at once.

use crate::scenario::deed::{DEEDS, Effect, Form};
use crate::scenario::sample::sample;
use crate::scenario::words::count;
use crate::sim::{NodeId, World};
use presenter::stage::groups::isolate;
use presenter::stage::menu::{Content, Does, Entry, entry};

/// The deeds on offer by name, each with the percentages of the nodes that it can be done to.
const SHARES: [(&str, &[u8]); 4] =
    [("crash", &[10, 30, 90, 100]), ("pause", &[30, 100]), ("restart", &[100]), ("resume", &[100])];

/// What can be done with these nodes, which are in order.
pub fn menu(world: &World, nodes: &[NodeId]) -> Content {
    let mut entries = Vec::new();
    for (name, shares) in SHARES {
        let Some(deed) = DEEDS.iter().find(|deed| deed.name == name) else { continue };
        let Form::Node(choice) = deed.form else { continue };
        for percent in shares {
            let label = match percent {
                100 => format!("{} all", deed.label),
                _ => format!("{} {percent}%", deed.label),
            };
            let sampled = sample(world, nodes, choice, *percent);
            if !sampled.is_empty() {
                entries.push(Entry {
                    fault: deed.effect == Effect::Harm,
                    ..entry(deed.icon, label, Does::All(sampled))
                });
            }
        }
    }
    for (label, nodes) in [("Cut off half", &nodes[nodes.len() / 2..]), ("Cut off all", nodes)] {
        let cut = isolate(nodes, world.nodes(), world.groups());
        if cut != isolate(&[], world.nodes(), world.groups()) {
            entries.push(entry("cut", label, Does::All(vec![cut])).fault());
        }
    }
    Content {
        title: format!("{} selected", count(nodes.len() as u64, "node")),
        words: vec!["A percentage picks nodes at random.".to_owned()],
        entries,
        ..Content::default()
    }
}
