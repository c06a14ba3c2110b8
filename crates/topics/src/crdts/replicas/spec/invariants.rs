//! What must hold whatever arrives in whatever order: strong eventual consistency, and that each
//! type means what its updates say.

use super::past::{Past, Story, Word};
use crate::crdts::replicas::Replicas;
use crate::crdts::replicas::data::{Data, Update};
use crate::crdts::replicas::laws::{LAWS, try_all};
use crate::crdts::replicas::message::update_words;
use crate::crdts::replicas::params::{Rules, WAYS, Way};
use crate::crdts::replicas::replica::Replica;
use crate::crdts::replicas::text::{Dot, Text};
use engine::sim::sorted::SortedMap;
use engine::sim::{Broken, Cluster, Invariant, NodeId, list};
use std::cell::RefCell;
use std::rc::Rc;

pub const INVARIANTS: &[Invariant<Replicas>] = &[
    Invariant {
        name: "strong-eventual-consistency",
        sentence: "Replicas that have received the same updates are in the same state.",
        check: same_updates_same_state,
    },
    Invariant {
        name: "counters-count",
        sentence: "A counter counts each increment and decrement that its replica has received exactly once.",
        check: |cluster, past| {
            drops_counts(cluster, past)?;
            each(cluster, past, counts_wrongly)
        },
    },
    Invariant {
        name: "sets-hold-what-was-added",
        sentence: "A set holds what the received updates say; in an OR-Set, an add wins over a remove that has not seen it.",
        check: |cluster, past| each(cluster, past, holds_wrongly),
    },
    Invariant {
        name: "register-keeps-concurrent",
        sentence: "An MV-Register holds exactly the received values that no other received write had seen.",
        check: |cluster, past| each(cluster, past, keeps_wrongly),
    },
    Invariant {
        name: "words-stay-whole",
        sentence: "Words that two replicas typed at the same time do not mix.",
        check: |cluster, past| each(cluster, past, mixes),
    },
    Invariant {
        name: "merge-is-a-join",
        sentence: "Merging is commutative, associative and idempotent, and updates only add.",
        check: merge_is_a_join,
    },
];

/// The replicas of one way, of nodes that are up.
pub fn replicas<'a>(
    cluster: &Cluster<'a, Replicas>,
    way: Way,
) -> impl Iterator<Item = (NodeId, &'a Replica)> {
    let cluster = *cluster;
    cluster.ids().filter_map(move |id| {
        cluster.memory(id)?;
        Some((id, cluster.disk(id)?.get(way.index())?))
    })
}

/// What a replica is called, which depends on whether there are several on a node.
fn named(cluster: &Cluster<'_, Replicas>, way: Way, id: NodeId) -> String {
    match Way::in_use(cluster.params()).len() {
        1 => format!("Replica {id}"),
        _ => format!("Replica {id} of the {}", way.label()),
    }
}

/// Checks each replica that is in use. `wrong` says what is wrong, if anything is. A replica that
/// claims a name which stands for two updates is held to both.
fn each(
    cluster: &Cluster<'_, Replicas>,
    past: &Past,
    wrong: fn(&Story, &Replica) -> Option<String>,
) -> Result<(), Broken> {
    for (way, story) in ways(cluster, past) {
        for (id, replica) in replicas(cluster, way) {
            if let Some(says) = wrong(story, replica) {
                return Err(Broken {
                    nodes: vec![id],
                    says: format!("{} {says}", named(cluster, way, id)),
                });
            }
        }
    }
    Ok(())
}

fn ways<'a>(
    cluster: &Cluster<'_, Replicas>,
    past: &'a Past,
) -> impl Iterator<Item = (Way, &'a Story)> {
    Way::in_use(cluster.params())
        .iter()
        .filter_map(|way| Some((*way, past.stories.get(way.index())?)))
}

/// A replica that lost its disk counts from 0 again, under the name for which the others have a
/// higher count.
fn drops_counts(cluster: &Cluster<'_, Replicas>, past: &Past) -> Result<(), Broken> {
    let found = ways(cluster, past).find_map(|(way, story)| {
        let made = story.reused()?;
        matches!(made.update, Update::Increment(_) | Update::Decrement(_)).then_some((way, made))
    });
    let Some((way, made)) = found else { return Ok(()) };
    let id = NodeId(made.stamp.replica);
    Err(Broken {
        nodes: vec![id],
        says: format!(
            "{} lost its disk and counts on under its old name, so the others drop its {}.",
            named(cluster, way, id),
            update_words(&made.update)
        ),
    })
}

fn same_updates_same_state(cluster: &Cluster<'_, Replicas>, past: &Past) -> Result<(), Broken> {
    for (way, story) in ways(cluster, past) {
        let all: Vec<(NodeId, &Replica)> = replicas(cluster, way).collect();
        for (at, (id, one)) in all.iter().enumerate() {
            let differs =
                |(_, other): &&(NodeId, &Replica)| one.seen == other.seen && one.data != other.data;
            if let Some((other_id, other)) = all.iter().skip(at + 1).find(differs) {
                let what = difference(&one.data, &other.data);
                let one = named(cluster, way, *id);
                let says = match story.reused() {
                    None => format!(
                        "{one} and replica {other_id} have received the same updates, but {what}."
                    ),
                    Some(made) => format!(
                        "Replica {} lost its disk and gave old names to new updates. {one} and replica {other_id} treat them as the same, but {what}.",
                        made.stamp.replica
                    ),
                };
                return Err(Broken { nodes: vec![*id, *other_id], says });
            }
        }
    }
    Ok(())
}

/// What differs between two replicas, in words.
pub fn difference(one: &Data, other: &Data) -> String {
    let list = |values: Vec<&str>| list(values, "nothing");
    let (a, b) = (&one.small, &other.small);
    let kinds = [
        ("the text is", format!("“{}”", one.text.shown()), format!("“{}”", other.text.shown())),
        ("the G-Counter shows", a.g_counter.value().to_string(), b.g_counter.value().to_string()),
        (
            "the PN-Counter shows",
            a.pn_counter.value().to_string(),
            b.pn_counter.value().to_string(),
        ),
        ("the OR-Set holds", list(a.or_set.value()), list(b.or_set.value())),
        ("the ORSWOT holds", list(a.orswot.value()), list(b.orswot.value())),
        ("the 2P-Set holds", list(a.two_phase_set.value()), list(b.two_phase_set.value())),
        ("the G-Set holds", list(a.g_set.value()), list(b.g_set.value())),
        (
            "the LWW-Register holds",
            list(vec![a.lww_register.value()]),
            list(vec![b.lww_register.value()]),
        ),
        (
            "the MV-Register holds",
            list(a.mv_register.values().map(String::as_str).collect()),
            list(b.mv_register.values().map(String::as_str).collect()),
        ),
    ];
    match kinds.iter().find(|(_, one, other)| one != other) {
        Some((kind, one, other)) => format!("{kind} {one} at one and {other} at the other"),
        None => "they differ internally".to_owned(),
    }
}

/// What a counter shows that it should not.
pub fn counts_wrongly(story: &Story, replica: &Replica) -> Option<String> {
    let (up, sum) = story.counts(&replica.seen);
    let small = &replica.data.small;
    if small.g_counter.value() != up {
        return Some(format!(
            "shows {} on its G-Counter, but the increments that it has received add up to {up}.",
            small.g_counter.value()
        ));
    }
    (small.pn_counter.value() != sum).then(|| {
        format!("shows {} on its PN-Counter, but it should be {sum}.", small.pn_counter.value())
    })
}

fn holds_wrongly(story: &Story, replica: &Replica) -> Option<String> {
    let (set, element, is_held) = wrong_element(story, replica)?;
    let words = if is_held {
        "although every add of it was removed"
    } else {
        "although there is an add of it that no remove has seen"
    };
    let holds = if is_held { "holds" } else { "does not hold" };
    Some(format!("{holds} {element} in its {set}, {words}."))
}

/// An element that a set wrongly holds or wrongly lacks: which set, which element, and whether the
/// set holds it.
pub fn wrong_element(story: &Story, replica: &Replica) -> Option<(&'static str, String, bool)> {
    let small = &replica.data.small;
    let held = [
        small.g_set.value(),
        small.two_phase_set.value(),
        small.or_set.value(),
        small.orswot.value(),
    ];
    let [grow_only, two_phase, add_wins] = &story.elements(&replica.seen);
    let should = [grow_only, two_phase, add_wins, add_wins];
    ["G-Set", "2P-Set", "OR-Set", "ORSWOT"].into_iter().zip(held.iter().zip(should)).find_map(
        |(set, (held, should))| {
            let extra = held
                .iter()
                .find(|element| !should.contains(element))
                .map(|element| (set, (*element).to_owned(), true));
            extra.or_else(|| {
                should
                    .iter()
                    .find(|element| !held.contains(element))
                    .map(|element| (set, (*element).to_owned(), false))
            })
        },
    )
}

fn keeps_wrongly(story: &Story, replica: &Replica) -> Option<String> {
    let values: Vec<&str> = replica.data.small.mv_register.values().map(String::as_str).collect();
    let should = story.values(&replica.seen);
    (values != should).then(|| {
        format!(
            "holds {} in its MV-Register, but it should be {}.",
            values.join(", "),
            should.join(", ")
        )
    })
}

fn mixes(story: &Story, replica: &Replica) -> Option<String> {
    let (word, other) = mixed(story, replica)?;
    Some(format!(
        "has mixed “{}” and “{}”: “{}”.",
        word.letters,
        other.letters,
        replica.data.text.shown()
    ))
}

/// Positions of the letters of a text, removed ones included.
struct Positions(SortedMap<Dot, u32>);

impl Positions {
    fn of(text: &Text) -> Self {
        let mut dots: Vec<(Dot, u32)> = text.iter().map(|(dot, ..)| dot).zip(0..).collect();
        // Sorted first, because inserting into the middle of a sorted vector is slow.
        engine::sim::sorted::sort_by_key(&mut dots, |(dot, _)| *dot);
        Positions(dots.into_iter().collect())
    }
    /// Positions of the first and the last letter of a word, if it is there.
    fn span(&self, word: &Word) -> Option<(u32, u32)> {
        Some((*self.0.get(&word.first)?, *self.0.get(&word.last)?))
    }
}

/// Two words of this replica's text that were typed at the same time and overlap.
pub fn mixed<'a>(story: &'a Story, replica: &Replica) -> Option<(&'a Word, &'a Word)> {
    let mut pairs = story.pairs().peekable();
    pairs.peek()?;
    let positions = Positions::of(&replica.data.text);
    pairs.find(|(word, other)| {
        let (Some(one), Some(two)) = (positions.span(word), positions.span(other)) else {
            return false;
        };
        one.0 < two.1 && two.0 < one.1
    })
}

/// Two words of this replica's text that were typed at the same time and place and are both whole,
/// in the order of the text.
pub fn met<'a>(story: &'a Story, replica: &Replica) -> Option<(&'a Word, &'a Word)> {
    let is_word = |word: &Word| word.first != word.last;
    let mut pairs = story
        .pairs()
        .filter(|(word, other)| word.place == other.place && is_word(word) && is_word(other))
        .peekable();
    pairs.peek()?;
    let positions = Positions::of(&replica.data.text);
    pairs.find_map(|(word, other)| {
        let (one, two) = (positions.span(word)?, positions.span(other)?);
        match (one.1 < two.0, two.1 < one.0) {
            (true, _) => Some((word, other)),
            (_, true) => Some((other, word)),
            _ => None,
        }
    })
}

/// States, and the rules under which they obey all laws.
type Lawful = (Rules, Vec<Rc<Data>>);

thread_local! {
/// For each way, the last states that passed. Trying the laws is slow, and most steps change no
/// state. The verdict depends on these values alone, so the memory changes no result.
static LAWFUL: RefCell<[Option<Lawful>; WAYS.len()]> = RefCell::default();
}

fn merge_is_a_join(cluster: &Cluster<'_, Replicas>, _: &Past) -> Result<(), Broken> {
    let rules = Rules::of(cluster.params());
    for way in Way::in_use(cluster.params()).iter().filter(|way| **way != Way::Operations) {
        let mut states: Vec<Rc<Data>> = Vec::new();
        for (_, replica) in replicas(cluster, *way) {
            if !states.contains(&replica.data) {
                states.push(Rc::clone(&replica.data));
            }
        }
        let now = (rules, states);
        if LAWFUL.with_borrow(|last| last[way.index()].as_ref() == Some(&now)) {
            continue;
        }
        let states: Vec<&Data> = now.1.iter().map(|state| &**state).collect();
        for trial in try_all(&states, &rules) {
            let broken =
                LAWS.iter().zip(trial.broken).find_map(|((law, _), example)| Some((law, example?)));
            if let Some((law, example)) = broken {
                return Err(Broken {
                    nodes: replicas(cluster, *way).map(|(id, _)| id).collect(),
                    says: format!(
                        "{}: the merge breaks the law \u{201c}{law}\u{201d}. {example}.",
                        trial.name
                    ),
                });
            }
        }
        LAWFUL.with_borrow_mut(|last| last[way.index()] = Some(now));
    }
    Ok(())
}
