//! For authors: what happens in a run, whether the numbers of a text still hold, and what its
//! searches come to.

use faultline::lessons::goal::deed;
use faultline::lessons::source::evidence::{Finding, searches_of};
use faultline::lessons::source::vouch::Vouch;
use faultline::lessons::source::{self, Lesson, script};
use faultline::lessons::views::verdict;
use faultline::sim::{Outcome, Standing, Timeline, free_play};
use std::fmt::Write as _;
use std::path::Path;

/// Events that a printed run may take.
const EVENTS_MAX: u32 = 2_000_000;

/// Everything in a run that goals and captions can refer to, with its time. Other scenarios and the
/// text may have mistakes; those of scenarios are printed, since this one may build on them.
pub fn run(lessons: &Path, slug: &str, scenario: &str, until_s: u64) -> Result<String, String> {
    let (scripts, mistakes) =
        source::read_scripts(lessons, slug).map_err(|mistakes| mistakes.to_string())?;
    let own_file = format!("{scenario}.toml");
    if mistakes.0.iter().any(|mistake| Path::new(&mistake.file).ends_with(&own_file)) {
        return Err(mistakes.to_string());
    }
    eprint!("{mistakes}");
    let script = scripts.get(scenario).ok_or_else(|| {
        let known: Vec<&str> = scripts.keys().map(String::as_str).collect();
        format!("There is no scenario \u{201c}{scenario}\u{201d}. Known: {}.", known.join(", "))
    })?;
    let scenario = script.play(script.seed()).map_err(|mistake| mistake.to_string())?;
    let mut timeline = scenario.timeline().map_err(|why| why.to_string())?;
    timeline.play_to(until_s * 1_000_000, EVENTS_MAX).map_err(|error| error.to_string())?;
    let promise = source::views::read_promise(lessons, slug, &script.id, &scenario);
    let promise = promise.map_err(|mistake| mistake.to_string())?;
    let picture = verdict(promise.as_ref(), &timeline)
        .map(|verdict| format!("\npicture: {}  {}", verdict.state(), verdict.why()));
    Ok(happened(&timeline) + &told(&timeline) + &picture.unwrap_or_default())
}

/// The answers to the run's faults, and its present headline, each on a line that begins with a break.
fn told(timeline: &Timeline) -> String {
    let mut text = String::new();
    for answer in timeline.consequences() {
        let outcome = match answer.outcome {
            Some(free_play::Outcome::Harmless) => "harmless",
            Some(free_play::Outcome::Waiting) => "waiting",
            Some(free_play::Outcome::Harmful) => "harmful",
            None => "unmarked",
        };
        let time_ms = answer.time_us as f64 / 1_000.0;
        let _ = write!(text, "\nfault: {outcome}  {} (at {time_ms:.3} ms)", answer.says);
    }

    let world = timeline.clock().world();
    let scene = world.algorithm().scene(world, &timeline.record().trace, timeline.now_us());
    if let Some(headline) = scene.headline {
        let tone = if headline.is_harm { "harm" } else { "calm" };
        let _ = write!(text, "\nheadline: {tone}  {}", headline.says);
    }
    text
}

/// What has happened in a run, a line for each thing.
pub fn happened(timeline: &Timeline) -> String {
    let algorithm = timeline.setup().algorithm;
    let facts = algorithm.facts();
    let mut lines: Vec<(u64, String)> = Vec::new();
    for entry in timeline.journal() {
        let action = script::action(algorithm, &entry.what);
        lines.push((entry.at.time_us, format!("do:{:30} {action}", deed(&entry.what))));
    }
    for fired in &timeline.record().fired {
        let Some(info) = facts.get(usize::from(fired.fact)) else { continue };
        let values = fired
            .bindings
            .values
            .iter()
            .map(|(name, value)| (format!("{{{name}}}"), value.clone()));
        let node = fired.bindings.nodes.first().map(|node| ("{node}".to_owned(), node.to_string()));
        let says = values
            .chain(node)
            .fold(info.sentence.to_owned(), |says, (name, value)| says.replace(&name, &value));
        lines.push((fired.time_us, format!("{:33} {says}", info.name)));
    }
    let mut add =
        |time_us, what: String, says: &str| lines.push((time_us, format!("{what:33} {says}")));
    for operation in timeline.clock().world().operations() {
        let (id, node) = (operation.id, operation.node);
        let Some((time_us, outcome)) = &operation.done else { continue };
        let says = match outcome {
            Outcome::Done(value) => format!("Node {node} answers {value}."),
            Outcome::Refused(why) => format!("Node {node} refuses: {why}"),
        };
        add(*time_us, format!("answer:{id}"), &says);
    }
    for lapse in timeline.clock().lapses() {
        add(lapse.time_us, format!("not-promised:{}", lapse.promise), lapse.assumption.reason);
        if let Some(renewed_us) = lapse.renewed_us() {
            add(renewed_us, format!("renewed:{}", lapse.promise), "its assumptions hold again");
        }
    }
    for promise in timeline.promises() {
        let (word, violation) = match promise.standing {
            Standing::Broken(violation) => ("broken", violation),
            Standing::NotPromised { harm: Some(violation), .. } => ("harm", violation),
            _ => continue,
        };
        add(violation.time_us, format!("{word}:{}", promise.name), &violation.broken.says);
    }
    for stall in timeline.clock().stalls() {
        let why = stall.why.unwrap_or("no fault is left, and the time is up");
        add(stall.time_us, format!("stuck:{}", stall.promise), why);
    }
    lines.sort_by_key(|(time_us, _)| *time_us);
    let mut text = String::new();
    for (time_us, line) in lines {
        let _ = writeln!(text, "{:9.3} ms  {line}", time_us as f64 / 1_000.0);
    }
    let _ = write!(text, "Steps that could not be done: {}.", timeline.skipped());
    text
}

/// Whether each number of the text still holds.
pub fn measure(lesson: &Lesson) -> String {
    let mut text = String::new();
    for figure in &lesson.figures {
        match figure.check(&lesson.scripts) {
            Ok(()) => {
                let _ = writeln!(text, "{}: {}, as stated", figure.name, figure.value);
            }
            Err(mistake) => {
                let _ = writeln!(text, "{mistake}");
            }
        }
    }
    text
}

/// Runs one experiment's search, or else all of them and those that they vouch for.
pub fn search(lessons: &Path, slug: &str, experiment: Option<&str>) -> Result<String, String> {
    let (lesson, shape) =
        source::read_shaped(lessons, slug).map_err(|mistakes| mistakes.to_string())?;
    let mut searches = searches_of(&lesson);
    if let Some(id) = experiment {
        let known: Vec<&str> = searches.iter().map(|one| one.experiment.id.as_str()).collect();
        if !known.contains(&id) {
            let known = known.join(", ");
            return Err(format!("There is no search \u{201c}{id}\u{201d}. Known: {known}."));
        }
        searches.retain(|search| search.experiment.id == id);
    } else {
        shape.vouches.iter().try_for_each(Vouch::check).map_err(|mistake| mistake.to_string())?;
    }
    let mut text = String::new();
    for search in &searches {
        let (Finding { bounds, outcome, .. }, progress) = search.run()?;
        let (generated, depth, kib) =
            (progress.generated, progress.depth, progress.memory_bytes >> 10);
        let _ = writeln!(
            text,
            "{}: {outcome} ({bounds}; {} states, {generated} generated, {depth} deep, {kib} KiB)",
            search.experiment.id, progress.distinct
        );
    }
    Ok(text)
}
