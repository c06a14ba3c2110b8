//! A review as Markdown, for a design document: the setup, the table, the model's limits, and the link.

use super::regions::struck;
use super::table::{self, Figure};
use crate::controller::comparison::Asking;
use crate::controller::setup_words::param;
use crate::narrator::intervention_words::together_in_words;
use crate::narrator::network_words::differences;
use crate::words::{self, count};
use engine::sim::customers::POLICY;
use engine::sim::tuning::Size;
use engine::sim::{Conditions, Params, Scope, Timeline, capital, list};
use scenario::compare::Difference;
use scenario::customers::{duration, duration_ms};
use scenario::review::Reviewed;
use std::fmt::Write;

const MODEL: &str = "This is a simulation. Nodes take no time to compute or to write to disk, so load never slows them. \
    A node that is down or cut off is silent, and resets no connection.";

/// `address` is the whole link to the comparison. `None` if the review's run can't be played.
pub fn review(asking: &Asking, reviewed: &Reviewed, address: &str) -> Option<String> {
    let entry = asking.began.entry().ok()?;
    let timeline = asking.began.timeline().ok()?;
    let [own, other] = asking.names.each_ref().map(|name| escaped(name));

    let (store, stores) = match asking.difference {
        Difference::Algorithm(_) => {
            let second = asking.difference.other(&asking.began, &[]).ok()?.scenario;
            let both =
                [(entry.name, &timeline), (second.entry().ok()?.name, &second.timeline().ok()?)];
            (String::new(), both.map(|(name, run)| (name, model(run))).to_vec())
        }
        _ => (format!("{}: ", escaped(entry.name)), vec![("Store", model(&timeline))]),
    };
    let mut text = format!("## {store}{own} vs. {other}\n\n");
    for (topic, words) in [stores, setup(&timeline)].concat() {
        let _ = writeln!(text, "- **{topic}:** {}", escaped(&words));
    }

    let _ = write!(text, "\n| | {own} | {other} |\n| --- | ---: | ---: |\n");
    for row in table::rows(reviewed) {
        let [own, other] = row.figures.each_ref().map(cell);
        let _ = writeln!(text, "| {} | {own} | {other} |", escaped(&row.name));
    }

    let _ = write!(
        text,
        "\nBold is clearly worse. {}\n\n**Simplifications.** {MODEL} {POLICY}\n\n[Replay it in Faultline](<{address}>)\n",
        table::method(reviewed)
    );
    Some(text)
}

/// A store's settings, and what its model leaves out.
fn model(timeline: &Timeline) -> String {
    let store = timeline.setup().algorithm.store();
    format!("{}. {}", settings(timeline), store.map_or("", |store| store.simplifications))
}

fn cell(figure: &Figure) -> String {
    let median =
        if figure.is_worse { format!("**{}**", figure.median) } else { figure.median.clone() };
    if figure.spread.is_empty() { median } else { format!("{median} ({})", figure.spread) }
}

/// The lines of the setup of a run at its beginning, each with its topic.
fn setup(timeline: &Timeline) -> Vec<(&'static str, String)> {
    let world = timeline.clock().world();
    let params = world.params();
    let mut lines = vec![("Cluster", cluster(timeline)), ("Network", network(timeline))];

    lines.push(("Network", network(timeline)));
    if let Some(customers) = params.customers() {
        let rate = count(customers.per_s.into(), "request");
        let timeout = duration_ms(customers.timeout_ms);
        let reads = customers.read_percent;
        lines.push(("Load", format!("{rate} a second in all, {reads}% reads, timeout {timeout}")));
    }
    lines.push(("Faults and other moves", moves(timeline)));
    lines
}

fn cluster(timeline: &Timeline) -> String {
    let world = timeline.clock().world();
    let size = world.algorithm().tuning().size.unwrap_or(Size {
        one: "node",
        many: "nodes",
        supporting: 0,
    });
    let all = count((world.nodes() - size.supporting).into(), size.one);
    if world.params().regions().is_none() {
        return all;
    }
    let names = world.names();
    let places = world.places().into_iter().map(|place| {
        format!("{} ({})", place.name, list(place.nodes.iter().map(|node| names.full(*node)), ""))
    });
    format!("{all} in {}", list(places, ""))
}

/// The latency, and whatever else differs from a faultless network.
fn network(timeline: &Timeline) -> String {
    let conditions = timeline.clock().network().at(Scope::Everywhere);
    let latency = match timeline.clock().world().params().regions() {
        Some(regions) => {
            let [inside, between] = [regions.inside_us, regions.between_us].map(duration);
            format!("{inside} one way inside a region, {between} between regions")
        }
        None => format!("{} one way", words::latency(conditions.latency)),
    };
    let faults = differences(&Conditions::faultless(conditions.latency), conditions);
    [vec![latency], faults].concat().join("; ")
}

/// The main numbers, and all others that are not at their defaults.
fn settings(timeline: &Timeline) -> String {
    let world = timeline.clock().world();
    let specs = world.algorithm().params();
    let defaults = Params::defaults(specs);
    let main = world.algorithm().tuning().main;

    let told = (0..).zip(specs).filter_map(|(index, spec)| {
        let value = world.params().value(index);
        let is_told = main.contains(&spec.name) || value != defaults.value(index);
        (is_told && !world.algorithm().store()?.replaced.contains(&spec.name))
            .then(|| param(spec, value))
    });
    Vec::from_iter(told).join("; ")
}

fn moves(timeline: &Timeline) -> String {
    let journal = &timeline.branch().journal;
    let instants = journal.chunk_by(|entry, next| entry.at.time_us == next.at.time_us);
    let told = instants.filter_map(|instant| {
        let moves = instant.iter().map(|entry| &entry.what);
        let words = match struck(moves.clone(), timeline.clock().world()) {
            Some((region, deed)) => format!("{region} is {deed}."),
            None => together_in_words(
                &Vec::from_iter(moves.map(|what| (u64::MAX, what.clone()))),
                timeline,
            )?,
        };
        Some(format!("At {}: {}", duration(instant[0].at.time_us), capital(&words)))
    });
    let told = Vec::from_iter(told);
    if told.is_empty() { "none".to_owned() } else { told.join(" ") }
}

/// Text that no Markdown renderer takes for markup, HTML, an address, or the end of a cell.
fn escaped(text: &str) -> String {
    let mut escaped = String::new();
    let mut signs = text.chars().peekable();
    while let Some(sign) = signs.next() {
        // A period or a colon makes an address only if a letter or a slash follows at once.
        let joins = signs.peek().is_some_and(|next| next.is_alphabetic() || *next == '/');
        if "\\`*_[]<>|&~$#@!".contains(sign) || (".:".contains(sign) && joins) {
            escaped.push('\\');
        }
        escaped.push(sign);
    }
    escaped
}
