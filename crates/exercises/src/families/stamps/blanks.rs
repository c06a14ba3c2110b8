//! What is said of one event's stamp: its rule, and the usual ways to break it.

use super::Stamped;
use crate::blank::{Blank, Claim, Quantity};
use crate::words::joined;

impl Stamped {
    /// What an event's own clock reads just before it.
    fn before(&self, index: usize) -> Vec<i64> {
        match self.diagram.events[index].previous {
            Some(previous) => self.stamps[previous].clone(),
            None => vec![0; self.stamps[index].len()],
        }
    }

    /// The stamp on the message that an event receives.
    fn carried(&self, index: usize) -> Option<Vec<i64>> {
        self.diagram.events[index].sender.map(|sender| self.stamps[sender].clone())
    }

    /// Whether one event is the other or happened before it, by their vectors.
    fn leads_to(&self, from: usize, to: usize) -> bool {
        self.stamps[from].iter().zip(&self.stamps[to]).all(|(from, to)| from <= to)
    }
}

fn bracketed(vector: &[i64]) -> String {
    format!("[{}]", joined(vector, ","))
}

pub fn lamport(stamped: &Stamped, index: usize) -> Blank {
    let event = &stamped.diagram.events[index];
    let name = &event.name;
    let process = &stamped.diagram.names[event.lane];
    let right = stamped.stamps[index][0];
    let own = stamped.before(index)[0];
    let blank = |slips, rule| {
        Blank::number(format!("Timestamp of {name}"), Quantity::whole(right), slips, rule)
    };

    let Some(&[carried]) = stamped.carried(index).as_deref() else {
        let rule =
            format!("{name} receives nothing, so it only adds 1 to the {own} that {process} has");
        return blank(Vec::new(), format!("{rule}.")).because(format!("{rule}: {right}."));
    };

    let given = format!("Before {name}, {process} is at {own}, and the message carries {carried}.");
    let rule = format!("{given} A receiver takes the larger of the two, and then adds 1");
    let slips = vec![(
        own.max(carried) as f64,
        format!("{given} A receive is an event too, so its timestamp must be above both."),
    )];
    blank(slips, format!("{rule}.")).because(format!("{rule}: {right}."))
}

pub fn vector(stamped: &Stamped, index: usize) -> Blank {
    let event = &stamped.diagram.events[index];
    let names = stamped.diagram.names.clone();
    let name = event.name.clone();
    let lane = event.lane;
    let process = names[lane].clone();
    let right = stamped.stamps[index].clone();
    let own = stamped.before(index);
    let carried = stamped.carried(index);

    let merge = carried.as_ref().map(|carried| {
        format!(" takes the larger of each entry from the message’s {},", bracketed(carried))
    });
    let worked = format!(
        "At {name}, {process} starts from {},{} and adds 1 to its own entry: {}.",
        bracketed(&own),
        merge.unwrap_or_default(),
        bracketed(&right)
    );

    let blank = Blank::vector(format!("Vector of {name}"), right.clone(), move |answer| {
        let wrong =
            (0..right.len()).find(|entry| *entry != lane && answer[*entry] != right[*entry]);
        let Some(entry) = wrong else {
            let had = own[lane];
            return format!(
                "At {name}, {process}’s own entry is off. It was {had}, and every event adds exactly 1."
            );
        };

        let other = &names[entry];
        let had = own[entry];
        let Some(heard) = carried.as_ref().map(|carried| carried[entry]) else {
            return format!(
                "{name} receives nothing, so {process} learns nothing new of {other}. That entry stays at {had}."
            );
        };
        let slip = match answer[entry] {
            value if value == heard => format!("{process} has forgotten what it knew of {other}"),
            value if value == had => {
                format!("{process} has missed what the message says of {other}")
            }
            _ => format!("the entry for {other} is off"),
        };
        format!(
            "At {name}, {slip}. {process} had {had} there, the message carries {heard}, and a receiver keeps the larger."
        )
    });
    blank.because(worked)
}

/// The claim that `other` is concurrent with `subject`.
pub fn concurrency(stamped: &Stamped, subject: usize, other: usize) -> Claim {
    let events = &stamped.diagram.events;
    let name = &events[other].name;
    let earlier = subject.min(other);
    let later = subject.max(other);

    if !stamped.leads_to(earlier, later) {
        let why = format!(
            "{name} is concurrent with {}: no path along lanes and arrows leads from either to the other. Their vectors, {} and {}, are each ahead in some entry.",
            events[subject].name,
            bracketed(&stamped.stamps[other]),
            bracketed(&stamped.stamps[subject])
        );
        return Claim::new(name, true, why);
    }

    let back = std::iter::successors(Some(later), |at| {
        let mut causes = events[*at].sender.into_iter().chain(events[*at].previous);
        causes.find(|cause| stamped.leads_to(earlier, *cause))
    });
    let mut path: Vec<&str> = back.map(|at| events[at].name.as_str()).collect();
    path.reverse();

    let relation = if other == earlier { "before" } else { "after" };
    let path = path.join(" → ");
    Claim::new(name, false, format!("{name} happened {relation} {}: {path}.", events[subject].name))
}
