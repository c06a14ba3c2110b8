//! Reads what a step is aimed at: nodes, links, messages, or the sides of a partition.

use super::{Action, Group, MessageName, Script, Which, Who};
use crate::source::fields::Value;
use crate::source::mistake::{Mistake, unknown};

/// A node by number or by role.
pub fn who(script: &Script, value: &Value<'_>) -> Result<Who, Mistake> {
    let who = match (value.as_number(), value.as_text()) {
        (Some(number), _) => u16::try_from(number).ok().map(Who::Number),
        (_, Some(text)) => who_text(text).filter(|who| !matches!(who, Who::Any)),
        _ => None,
    };
    let who = who.ok_or_else(|| {
        value.mistake(format!("expected a node, such as 2 or \"leader\", found {}.", value.words()))
    })?;
    in_range(script, &who).map_err(|says| value.mistake(says))?;
    Ok(who)
}

fn who_text(text: &str) -> Option<Who> {
    match text.trim() {
        "" => None,
        "*" => Some(Who::Any),
        text => match text.parse() {
            Ok(number) => Some(Who::Number(number)),
            Err(_) => text.chars().all(char::is_alphabetic).then(|| Who::Role(text.to_owned())),
        },
    }
}

fn in_range(script: &Script, who: &Who) -> Result<(), String> {
    match who {
        Who::Number(number) if *number >= script.nodes => Err(format!(
            "there is no node {number}: this run has nodes 0 to {}.",
            script.nodes.saturating_sub(1)
        )),
        _ => Ok(()),
    }
}

/// "0>2" is one direction, "0<>2" both.
fn link(script: &Script, text: &str) -> Option<Result<Vec<(Who, Who)>, String>> {
    let (ends, both) = match text.split_once("<>") {
        Some(ends) => (ends, true),
        None => (text.split_once('>')?, false),
    };
    let (from, to) = (who_text(ends.0)?, who_text(ends.1)?);
    Some(in_range(script, &from).and(in_range(script, &to)).map(|()| {
        let back = both.then(|| (to.clone(), from.clone()));
        std::iter::once((from, to)).chain(back).collect()
    }))
}

pub fn links(script: &Script, value: Value<'_>) -> Result<Vec<(Who, Who)>, Mistake> {
    let place = value.mistake("");
    let expected = "a link such as \"0>2\" (one direction) or \"0<>2\" (both)";
    let mut all = Vec::new();
    for (text, _) in value.texts(expected)? {
        let found = link(script, &text).ok_or_else(|| Mistake {
            says: format!("expected {expected}, found \"{text}\"."),
            ..place.clone()
        })?;
        all.extend(found.map_err(|says| Mistake { says, ..place.clone() })?);
    }
    Ok(all)
}

pub fn messages(script: &Script, value: Value<'_>) -> Result<Vec<MessageName>, Mistake> {
    let place = value.mistake("");
    let expected = "a message such as \"0>2 RequestVote\" or \"0>2 #3\"";
    let mut all = Vec::new();
    for (text, _) in value.texts(expected)? {
        let fail = |says: String| Mistake { says, ..place.clone() };
        let (ends, name) = text
            .trim()
            .split_once(' ')
            .ok_or_else(|| fail(format!("expected {expected}, found \"{text}\".")))?;
        let found = link(script, ends)
            .ok_or_else(|| fail(format!("expected {expected}, found \"{text}\".")))?
            .map_err(fail)?;
        let which = match name.trim().strip_prefix('#') {
            Some(position) => {
                let (k, copy) = position.split_once(" copy ").unwrap_or((position, "0"));
                let parsed = k.trim().parse().ok().zip(copy.trim().parse().ok());
                let (k, copy) = parsed
                    .ok_or_else(|| fail(format!("expected {expected}, found \"{text}\".")))?;
                Which::Position(k, copy)
            }
            None => {
                let kinds: Vec<&str> =
                    script.entry.algorithm.kinds().iter().map(|kind| kind.name).collect();
                let index = kinds.iter().position(|kind| *kind == name.trim());
                let index =
                    index.ok_or_else(|| fail(unknown("kind of message", name.trim(), &kinds)))?;
                Which::Kind(u16::try_from(index).unwrap_or(u16::MAX))
            }
        };
        all.extend(found.into_iter().map(|(from, to)| MessageName {
            words: text.clone(),
            from,
            to,
            which: which.clone(),
        }));
    }
    Ok(all)
}

/// "0 1 | 2 3 4", "0..499 | rest", or "leader 1 | rest".
pub fn partition(script: &Script, value: &Value<'_>) -> Result<Action, Mistake> {
    let expected = || {
        value.mistake(format!(
            "expected groups such as \"0 1 | 2 3 4\" or \"leader 1 | rest\", found {}.",
            value.words()
        ))
    };
    let text = value.as_text().ok_or_else(expected)?;
    let mut groups = Vec::new();
    for part in text.split('|') {
        if part.trim() == "rest" {
            groups.push(Group::Rest);
            continue;
        }
        if let Some((first, last)) = part.trim().split_once("..") {
            let (first, last) = first
                .parse::<u16>()
                .ok()
                .zip(last.parse::<u16>().ok())
                .filter(|(first, last)| first <= last)
                .ok_or_else(expected)?;
            in_range(script, &Who::Number(last)).map_err(|says| value.mistake(says))?;
            groups.push(Group::Named((first..=last).map(Who::Number).collect()));
            continue;
        }
        let named: Option<Vec<Who>> = part.split_whitespace().map(who_text).collect();
        let named = named
            .filter(|named| !named.is_empty() && !named.iter().any(|who| matches!(who, Who::Any)))
            .ok_or_else(expected)?;
        for who in &named {
            in_range(script, who).map_err(|says| value.mistake(says))?;
        }
        groups.push(Group::Named(named));
    }
    if groups.len() < 2 {
        return Err(expected());
    }
    Ok(Action::Partition(groups))
}
