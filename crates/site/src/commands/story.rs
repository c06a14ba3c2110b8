//! For authors: what a story says at each step, and what one step's run has to offer.

use super::run::happened;
use faultline::lessons::Station;
use faultline::lessons::source::story::{Cue, Written};
use faultline::lessons::source::{self, Draft, Lesson, story};
use faultline::lessons::story::{ADDRESS, Story, Trail};
use faultline::scenario::link;
use faultline::sim::Timeline;
use faultline::topics::TOPICS;
use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::path::Path;

/// The most facts and deeds that are listed of one step: the last ones.
const LINES_MAX: usize = 60;

/// All steps, or only `step`. A story with mistakes is listed as far as it can be read, and then fails.
pub fn report(lessons: &Path, slug: &str, step: Option<&str>) -> Result<String, String> {
    let Draft { lesson, shape, mistakes } =
        source::read_draft(lessons, slug).map_err(|mistakes| mistakes.to_string())?;
    let stations = &lesson.data.tour;
    let written = shape.story.unwrap_or_else(|| Written {
        story: Story::watched(stations),
        ids: (1..=stations.len()).map(|number| number.to_string()).collect(),
        cues: vec![Vec::new(); stations.len()],
    });
    let ids = &written.ids[..stations.len()];

    let text = match step.map(|id| (id, ids.iter().position(|known| known == id))) {
        None => outline(&written, stations),
        Some((_, Some(index))) => of_step(&lesson, &stations[index])?,
        Some((id, None)) => {
            return Err(format!("There is no step “{id}”. Known: {}.\n{mistakes}", ids.join(", ")));
        }
    };
    if mistakes.0.is_empty() { Ok(text) } else { Err(format!("{text}\n{mistakes}")) }
}

fn milliseconds(time_us: u64) -> f64 {
    time_us as f64 / 1_000.0
}

fn span(station: &Station) -> String {
    format!("{:.3}..{:.3} ms", milliseconds(station.from_us), milliseconds(station.at_us))
}

fn outline(Written { story, ids, cues }: &Written, stations: &[Station]) -> String {
    let trails = Trail::all(story);
    let mut text = String::new();
    for (index, (step, station)) in story.steps.iter().zip(stations).enumerate() {
        let trail = trails
            .iter()
            .filter(|trail| trail.at() == index)
            .min_by_key(|trail| trail.text().len());
        let address = trail.map_or_else(String::new, |trail| format!("{ADDRESS}={}", trail.text()));
        let _ = writeln!(text, "{} {address} {} {}", ids[index], station.scenario, span(station));
        let _ = writeln!(text, "    {}", format!("{} {}", step.lead, station.say).trim());

        for Cue { line, checks, .. } in &cues[index] {
            let name = &story.people[line.person].name;
            let mood = line.mood.name();
            let from = milliseconds(line.from_us.max(station.from_us));
            let when = String::from_iter(checks.iter().map(|check| format!(", {}", check.text)));
            let _ = writeln!(text, "    {name}, {mood} from {from:.3} ms{when}: {}", line.say);
        }
        for way in &step.ways {
            let to = ids.get(way.to).map_or("?", String::as_str);
            let verdict = step.verdict(way).unwrap_or_default();
            let line = format!("[{}] → {to} {verdict} {}", way.label, way.reply);
            let _ = writeln!(text, "    {}", line.trim_end());
        }
    }
    text
}

fn of_step(lesson: &Lesson, station: &Station) -> Result<String, String> {
    let changed = link::decode(&station.link, TOPICS).ok();
    let scenario = changed.as_ref().or(lesson.scenarios.get(&station.scenario));
    let scenario = scenario.ok_or("Its scenario has a mistake.")?;
    let mut run = scenario.timeline().map_err(|why| why.to_string())?;
    run.show_names(lesson.scripts[&station.scenario].names());
    run.seek_time(station.at_us).map_err(|why| why.to_string())?;

    let happened = happened(&run);
    let lines = Vec::from_iter(happened.lines());
    let mut text = lines[lines.len().saturating_sub(LINES_MAX)..].join("\n");
    let _ = writeln!(text, "\n\nThe step plays {}. Its messages are labeled:", span(station));
    for label in labels(&run, station.from_us) {
        let _ = writeln!(text, "    {label}");
    }
    text.push_str("At its end:\n");
    for (name, value) in story::readings(&run) {
        let _ = writeln!(text, "    {name} = {value}");
    }
    Ok(text)
}

/// The kind and the label of each message that has been in flight since then.
fn labels(run: &Timeline, since_us: u64) -> BTreeSet<String> {
    let world = run.clock().world();
    let algorithm = world.algorithm();
    let events = run.record().trace.events().filter(|event| event.time_us >= since_us);
    let flights = events.filter_map(|event| event.message.as_ref()).chain(world.in_flight());
    BTreeSet::from_iter(flights.map(|flight| {
        let kind = &algorithm.kinds()[usize::from(algorithm.kind(&*flight.payload))];
        format!("{}: {}", kind.name, world.names().within(&algorithm.label(&*flight.payload)))
    }))
}
