//! What loading a file has brought, counted as a reader would count it. An answer with its miss is one
//! answer, and a puzzle with three variants one puzzle.

use super::{Backup, Progress};
use crate::{outage, path};
use engine::sim::sorted::SortedMap;
use scenario::words::count;

/// The kinds of thing, in the order of the sentence.
const THINGS: [&str; 12] = [
    "story",
    "experiment",
    "bet",
    "answer",
    "design choice",
    "outage",
    "puzzle",
    "exercise",
    "design",
    "script",
    "assignment",
    "route",
];

/// The kind and the name of each thing that is new or better.
#[derive(Default)]
struct News {
    things: Vec<(&'static str, String)>,
    /// Whether an answer or a bet has given way to another.
    has_replaced: bool,
}

/// Says what the reader has gained between two states of their work.
pub fn news(before: &Backup, after: &Backup) -> String {
    let mut news = News::default();
    for (slug, progress) in after.lessons.iter() {
        news.compare(slug, &before.lessons.get(slug).cloned().unwrap_or_default(), progress);
    }
    for (task, draft) in after.drafts.iter() {
        if before.drafts.get(task).cloned().unwrap_or_default().absorb(draft.clone()) > 0 {
            news.add(if is_design(task) { "design" } else { "script" }, task.clone());
        }
    }
    for (id, work) in after.assignments.iter() {
        if before.assignments.get(id).is_none_or(|old| old.clone().absorb(work) > 0) {
            news.add("assignment", id.clone());
        }
    }
    if before.route != after.route {
        news.add("route", String::new());
    }
    news.in_words()
}

/// Whether a draft or a puzzle with this id is one of "Design it".
pub fn is_design(id: &str) -> bool {
    id.starts_with("design-")
}

impl News {
    fn add(&mut self, kind: &'static str, name: String) {
        let thing = (kind, name);
        if !self.things.contains(&thing) {
            self.things.push(thing);
        }
    }

    fn compare(&mut self, slug: &str, old: &Progress, new: &Progress) {
        let within = |id: &str| format!("{slug}/{id}");
        if old.story != new.story {
            self.add("story", slug.to_owned());
        }
        for id in changed(&old.reached, &new.reached) {
            if slug.starts_with(outage::FOLDER) {
                self.add("outage", slug.to_owned());
            } else {
                self.add("experiment", within(id));
            }
        }
        for id in changed(&old.bets, &new.bets) {
            self.has_replaced |= old.bets.contains_key(id);
            self.add("bet", within(id));
        }
        for name in changed(&old.answers, &new.answers) {
            let (id, suffix) = name.split_once(':').unwrap_or((name, ""));
            self.has_replaced |= suffix.is_empty() && old.answers.contains_key(name);
            let kind = match suffix {
                "" | "missed" | "first" if slug == path::CAPSTONE.slug => "design choice",
                "" | "missed" | "first" => "answer",
                _ => "bet",
            };
            self.add(kind, within(id));
        }
        for key in changed(&old.puzzles, &new.puzzles) {
            match key.split_once('/').map_or(key, |(id, _)| id) {
                id if is_design(id) => self.add("design", id.to_owned()),
                id => self.add("puzzle", within(id)),
            }
        }
        for family in changed(&old.practice.0, &new.practice.0) {
            self.add("exercise", family.to_owned());
        }
    }

    fn in_words(&self) -> String {
        let counted = THINGS.iter().filter_map(|thing| {
            let number = self.things.iter().filter(|(kind, _)| kind == thing).count();
            (number > 0).then(|| count(number as u64, thing))
        });
        let listed = match &Vec::from_iter(counted)[..] {
            [] => return "It held nothing new.".to_owned(),
            [only] => only.clone(),
            [first, second] => format!("{first} and {second}"),
            [others @ .., last] => format!("{}, and {last}", others.join(", ")),
        };
        let rule =
            " Where the file and this browser differed, the right answer or the played bet counts.";
        format!("Loaded: {listed}.{}", if self.has_replaced { rule } else { "" })
    }
}

/// The keys whose values are new or different.
fn changed<'a, V: PartialEq>(
    old: &'a SortedMap<String, V>,
    new: &'a SortedMap<String, V>,
) -> impl Iterator<Item = &'a str> {
    new.iter().filter(|(key, value)| old.get(*key) != Some(value)).map(|(key, _)| key.as_str())
}
