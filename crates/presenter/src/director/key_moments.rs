//! Chooses the few moments of a run that get a sentence.

use super::Brief;
use crate::gather::gather;
use crate::moment::Moment;
use crate::narrator::is_fault;
use crate::narrator::{Record, Sentence, What};
use engine::sim::sorted::sort_by_key;
use engine::sim::timeline::Entry;
use engine::sim::{Choice, Intervention, Timeline};
use lessons::goal::{self, Condition, Goal};
use std::collections::{BTreeMap, BTreeSet};

/// A fact that comes true more often than this in a segment is part of its background.
const RARE_MAX: usize = 6;
/// A fact that comes true no more often than this may be told each time.
const REPEATS_MAX: usize = 3;
/// Of a longer script, only the first intervention of each kind is sure to be told.
const INTERVENTIONS_MAX: usize = 7;

/// The part of a run to choose from.
pub struct Segment {
    /// The moment after which it begins.
    pub from: Moment,
    /// Its end, in virtual microseconds.
    pub until_us: u64,
    /// How many sentences it gets, unless more are essential.
    pub room: usize,
    /// Whether its last fact is told even if that is no news, so that no old sentence is left standing.
    pub tells_last: bool,
    /// Whether room that is left goes to what has been told before, or happens all the time.
    pub tells_routine: bool,
}

/// Why a moment might be told, the strongest reason first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Consequence,
    Harm,
    GoalStep,
    /// This and all above are told however little room there is.
    Intervention,
    Last,
    Highlight,
    Answer,
    News,
    Routine,
}

struct Candidate {
    rank: Rank,
    record: Record,
}

/// The key moments of a segment, in order, and at most one for each instant. `told` are those before it.
pub fn choose(
    timeline: &Timeline,
    brief: &Brief,
    segment: &Segment,
    told: &[Sentence],
) -> Vec<Sentence> {
    let is_within =
        |step: u64, time_us: u64| step >= segment.from.steps && time_us <= segment.until_us;
    // On the way to a fault's answer, the page may deliver dozens of messages.
    let tells_deliveries = segment.tells_routine || !brief.answers_faults;
    // While a run lingers, no caption would tell what came of a request.
    let tells_requests = !brief.captions.is_empty() || !brief.answers_faults;
    let entries: Vec<_> = goal::deeds(timeline)
        .skip(brief.hidden_entries)
        .filter(|(step, entry)| is_within(*step, entry.at.time_us))
        .filter(|(_, entry)| tells_deliveries || goal::deed(&entry.what) != "deliver")
        .filter(|(_, entry)| {
            tells_requests || !matches!(entry.what, Intervention::Do(Choice::Command { .. }))
        })
        .collect();
    let harms = timeline.violations().iter().filter(|harm| is_within(harm.step, harm.time_us));

    let mut candidates = rank_interventions(&entries);
    candidates.extend(rank_facts(timeline, brief, segment, told, &entries));
    candidates
        .extend(harms.map(|harm| Candidate { rank: Rank::Harm, record: Record::of_harm(harm) }));
    let consequences = Record::of_free_play(timeline, brief.answers_faults).filter(|record| {
        let Moment { time_us, steps } = record.moment;
        record.moment > segment.from && steps >= segment.from.steps && time_us <= segment.until_us
    });
    candidates.extend(consequences.map(|record| Candidate { rank: Rank::Consequence, record }));
    candidates.retain(|one| one.rank < Rank::Routine || segment.tells_routine);
    sort_by_key(&mut candidates, |one| (one.rank, one.record.moment.time_us));

    let mut chosen = BTreeMap::new();
    for Candidate { rank, record } in candidates {
        let time_us = record.moment.time_us;
        let has_room = rank <= Rank::Intervention || chosen.len() < segment.room;
        if has_room
            && !chosen.contains_key(&time_us)
            && let Some(moment) = sentence(record, timeline, brief)
        {
            chosen.insert(time_us, moment);
        }
    }

    let mut moments: Vec<Sentence> = chosen.into_values().collect();
    moments.dedup_by(|later, earlier| later.record.fact().is_some() && later.say == earlier.say);
    moments
}

/// A fault that gets an answer is simply named. Any other intervention may be told by what it has made true.
fn sentence(record: Record, timeline: &Timeline, brief: &Brief) -> Option<Sentence> {
    let has_fault = matches!(&record.what, What::Interventions(entries) if entries.iter().any(|(_, what)| is_fault(what)));
    let captions = if has_fault && brief.answers_faults { &[] } else { &*brief.captions };
    record.captioned(timeline, captions)
}

fn rank_interventions(entries: &[(u64, &Entry)]) -> Vec<Candidate> {
    let instants: Vec<_> =
        entries.chunk_by(|(_, one), (_, next)| one.at.time_us == next.at.time_us).collect();
    let is_short = instants.len() <= INTERVENTIONS_MAX;

    let mut kinds = BTreeSet::new();
    let mut candidates = Vec::new();
    for together in instants {
        let Some((_, last)) = together.last() else { continue };
        let is_new = kinds.insert(goal::deed(&last.what));
        let rank = if is_short || is_new { Rank::Intervention } else { Rank::Routine };
        candidates.extend(Record::of_entries(together).map(|record| Candidate { rank, record }));
    }
    candidates
}

/// A fact is news the first time that it comes true after an intervention.
fn rank_facts(
    timeline: &Timeline,
    brief: &Brief,
    segment: &Segment,
    told: &[Sentence],
    entries: &[(u64, &Entry)],
) -> Vec<Candidate> {
    let facts = timeline.setup().algorithm.facts();
    let caption_of = |name| brief.captions.iter().find(|caption| caption.when == name);
    let captions: Vec<_> = facts.iter().map(|fact| caption_of(fact.name)).collect();
    let first = timeline.fired().partition_point(|fired| fired.step < segment.from.steps);
    let captioned: Vec<_> = timeline.fired()[first..]
        .iter()
        .take_while(|fired| fired.time_us <= segment.until_us)
        .filter_map(|fired| Some((fired, captions[usize::from(fired.fact)]?)))
        .collect();

    let mut counts = vec![0; facts.len()];
    for (fired, _) in &captioned {
        counts[usize::from(fired.fact)] += 1;
    }
    let steps = steps_reached(timeline, brief);
    let requests = timeline.clock().world().operations().iter().rev().take(INTERVENTIONS_MAX);
    let answers_us: Vec<u64> =
        requests.filter_map(|request| Some(request.done.as_ref()?.0)).collect();

    let mut known: BTreeSet<u16> =
        gather(told.iter().rev().map_while(|moment| moment.record.fact()));
    let mut entries = entries.iter().peekable();
    let mut candidates = Vec::new();
    for (place, (fired, caption)) in captioned.iter().enumerate() {
        while entries.next_if(|(step, _)| *step <= fired.step).is_some() {
            known.clear();
        }
        let is_new = known.insert(fired.fact);
        let count = counts[usize::from(fired.fact)];
        let rank = match () {
            () if steps.contains(&(fired.time_us, &caption.when)) => Rank::GoalStep,
            () if segment.tells_last && place + 1 == captioned.len() => Rank::Last,
            () if is_new && caption.slow => Rank::Highlight,
            () if answers_us.contains(&fired.time_us) => Rank::Answer,
            () if is_new && count <= RARE_MAX => Rank::News,
            () if is_new || (caption.slow && count <= REPEATS_MAX) => Rank::Routine,
            () => continue,
        };
        candidates.push(Candidate { rank, record: Record::of_fact(fired) });
    }
    candidates
}

/// When each of the goal's steps has come true, in virtual microseconds, with its condition's name.
pub fn steps_reached<'a>(timeline: &Timeline, brief: &'a Brief) -> Vec<(u64, &'a str)> {
    let mut so_far = Goal::default();
    let mut reached = Vec::new();
    for step in &brief.steps.steps {
        so_far.steps.push(step.clone());
        let Some(reached_us) = so_far.progress(timeline, brief.since_us).reached_us else { break };
        let condition = Condition::of(step);
        reached.push((reached_us - condition.later_us(), condition.name()));
    }
    reached
}
