//! Names of branches: where each forked, and what was done there.

use crate::scenario::deed::Target;
use crate::scenario::export::groups_in_words;
use crate::scenario::goal;
use crate::sim::timeline::{Branch, Entry};
use crate::sim::{Choice, Intervention, MessageId, Timeline, World};
use presenter::action::Action;
use presenter::time::format_time;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// Letters of a branch's name at most.
const NAME_LETTERS_MAX: usize = 60;

/// The menu that switches between the branches of a run.
pub fn menu(timeline: &Timeline, act: &Callback<Action>) -> Html {
    let active = timeline.branch().id;
    let onchange = act.reform(|event: Event| {
        Action::Branch(
            event.target_unchecked_into::<HtmlSelectElement>().value().parse().unwrap_or(0),
        )
    });
    html! {
        <>
            <label class="sr-only" for="branch">{ "Branch" }</label>
            <select class="select" id="branch" {onchange}>
                { for timeline.branches().iter().map(|branch| html! {
                    <option value={branch.id.to_string()} selected={branch.id == active}>{ name(timeline, branch) }</option>
                }) }
            </select>
        </>
    }
}

/// The name of a branch of `timeline`: "Main run", "Branch 2: crash 0 at 1.200 s".
fn name(timeline: &Timeline, branch: &Branch) -> String {
    let Some((parent, _)) = branch.parent else { return "Main run".to_owned() };
    let empty = Vec::new();
    let theirs = timeline
        .branches()
        .iter()
        .find(|other| other.id == parent)
        .map_or(&empty, |parent| &parent.journal);
    let common = branch.journal.iter().zip(theirs).take_while(|(a, b)| a == b).count();
    let number = branch.id + 1;
    match branch.journal.get(common) {
        // A run found by a search starts by switching to manual mode.
        Some(Entry { at, what: Intervention::Manual(true) })
            if matches!(
                branch.journal.get(common + 1),
                Some(Entry { what: Intervention::Scripted(..), .. })
            ) =>
        {
            format!("Branch {number}: found, from {}", format_time(at.time_us))
        }
        Some(entry) => {
            let name = format!(
                "Branch {number}: {} at {}",
                deed(timeline.clock().world(), &entry.what),
                format_time(entry.at.time_us)
            );
            match name.char_indices().nth(NAME_LETTERS_MAX) {
                Some((end, _)) => format!("{}…", name.get(..end).unwrap_or("")),
                None => name,
            }
        }
        None => format!("Branch {number}"),
    }
}

/// What was done, in a few words: "crash 0", "drop 1→2".
fn deed(world: &World, what: &Intervention) -> String {
    let (algorithm, names) = (world.algorithm(), world.names());
    match what {
        Intervention::Do(choice) | Intervention::Scripted(choice, _) => match choice {
            Choice::Fire(id) => {
                let timer = algorithm.timer(id.code).map_or("timer", |info| info.name);
                return format!("{timer} of {}", names.short(id.node));
            }
            Choice::Command { node, call, .. } => {
                let commands = algorithm.commands();
                let spec = commands.get(usize::from(call.command));
                let name = spec.map_or("command", |spec| spec.name);
                return format!("{name} on {}", names.short(*node));
            }
            Choice::Partition(groups) => {
                return format!("partition {}", groups_in_words(groups, names));
            }
            Choice::Param { index, .. } => {
                let spec = algorithm.params().get(usize::from(*index));
                return spec.map_or("a setting", |spec| spec.label).to_owned();
            }
            _ => {}
        },
        Intervention::Manual(on) => return if *on { "by hand" } else { "by the clock" }.to_owned(),
        _ => {}
    }
    let name = goal::deed(what);
    match Target::of(what) {
        Target::Node(node) => format!("{name} {}", names.short(node)),
        Target::Link(from, to) | Target::Message(MessageId { from, to, .. }) => {
            format!("{name} {}", names.way(from, to))
        }
        Target::Cluster => name.to_owned(),
    }
}

/// When each of the other branches leaves the current one, in virtual microseconds.
pub fn forks(timeline: &Timeline) -> Vec<u64> {
    let branch = timeline.branch();
    let others = timeline.branches().iter().filter(|other| other.id != branch.id);
    let forks = others.filter_map(|other| {
        let common = branch.journal.iter().zip(&other.journal).take_while(|(a, b)| a == b).count();
        let from_here = [other.journal.get(common), branch.journal.get(common)];
        from_here.into_iter().flatten().map(|entry| entry.at.time_us).min()
    });
    forks.collect()
}
