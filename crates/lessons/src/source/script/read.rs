//! From TOML to a script, with a complaint for everything that means nothing.

use super::settings::{changes, params};
use super::{Action, Played, Script, Step, action, names, places};
use crate::source::fields::{Fields, Value};
use crate::source::mistake::{Mistake, Mistakes, Source, unknown};
use engine::sim::{DisplayNames, Params};
use std::collections::{BTreeMap, BTreeSet};
use topics::Topic;

/// Reads all scripts of a lesson. `files` are (name of the file without ending, path, text).
pub fn read_all(
    topic: &'static Topic,
    files: &[(String, String, String)],
    mistakes: &mut Mistakes,
) -> BTreeMap<String, Script> {
    let mut reader = Reader { files, ..Reader::new(topic, mistakes) };
    for (id, _, _) in files {
        reader.read(id);
    }
    reader.done.into_iter().filter_map(|(id, script)| Some((id, script?))).collect()
}

/// Reads a run that stands in another file as a table, without a title and a note.
pub fn read_inline(
    topic: &'static Topic,
    mut fields: Fields<'_>,
    mistakes: &mut Mistakes,
) -> Result<Script, Mistake> {
    let mut reader = Reader::new(topic, mistakes);
    let mut script = Script { file: fields.mistake("").file, ..reader.blank(&mut fields)? };
    reader.changes(&mut script, &mut fields)?;
    fields.finish(mistakes);
    Ok(script)
}

/// A script with the changes that it takes out of `fields`. New steps go among its own, by time.
pub fn amended(
    script: &Script,
    fields: &mut Fields<'_>,
    mistakes: &mut Mistakes,
) -> Result<Script, Mistake> {
    let mut changed = Script { steps: Vec::new(), ..script.clone() };
    Reader::new(script.topic, mistakes).changes(&mut changed, fields)?;
    changed.steps.extend(script.steps.iter().cloned());
    changed.steps.sort_by_key(|step| step.at_us);
    Ok(changed)
}

/// A script with more steps after its own.
pub fn followed_by(script: &Script, steps: Vec<Fields<'_>>, mistakes: &mut Mistakes) -> Script {
    let mut longer = script.clone();
    Reader::new(script.topic, mistakes).steps(&mut longer, steps);
    longer
}

/// A script that opens at `from_us`, with other params from its start, and with `moves` among its steps.
/// Each move is made then, or `after` so long.
pub fn continued(
    script: &Script,
    from_us: u64,
    with: Option<Fields<'_>>,
    moves: Vec<Fields<'_>>,
    mistakes: &mut Mistakes,
) -> Result<Script, Mistake> {
    let mut changed = Script { open_us: from_us, ..script.clone() };
    for (index, value) in with.map_or_else(Vec::new, |with| params(script.entry, with, mistakes)) {
        changed.params.set(index, value);
    }
    for mut fields in moves {
        let place = fields.mistake("");
        let after_us = fields.take("after").map_or(Ok(0), |after| after.duration_us())?;
        let action = action::read(script, &mut fields, mistakes)?;
        fields.finish(mistakes);
        let at_us = from_us.saturating_add(after_us);
        changed.steps.push(Step { file: place.file, line: place.line, at_us, action });
    }
    changed.steps.sort_by_key(|step| step.at_us);
    Ok(changed)
}

struct Reader<'a> {
    topic: &'static Topic,
    files: &'a [(String, String, String)],
    done: BTreeMap<String, Option<Script>>,
    under_way: BTreeSet<String>,
    mistakes: &'a mut Mistakes,
}

impl<'a> Reader<'a> {
    fn new(topic: &'static Topic, mistakes: &'a mut Mistakes) -> Self {
        Reader { topic, files: &[], done: BTreeMap::new(), under_way: BTreeSet::new(), mistakes }
    }

    fn read(&mut self, id: &str) -> Option<Script> {
        if let Some(script) = self.done.get(id) {
            return script.clone();
        }
        let (_, file, text) = self.files.iter().find(|(name, _, _)| name == id)?;
        self.under_way.insert(id.to_owned());
        let result = Fields::parse(Source { file, text }, text, 0, "a scenario")
            .and_then(|fields| self.script(id, file, fields));
        self.under_way.remove(id);
        let script = self.mistakes.keep(result);
        self.done.insert(id.to_owned(), script.clone());
        script
    }

    fn script(&mut self, id: &str, file: &str, mut fields: Fields<'_>) -> Result<Script, Mistake> {
        let title = fields.need_text("title", "\"Crash the leader\"")?;
        let note = fields.need_text("note", "\"One sentence on what the run shows.\"")?;
        let mut script = match fields.take("from") {
            Some(value) => self.base(value)?,
            None => self.blank(&mut fields)?,
        };
        (script.id, script.title, script.note, script.file) =
            (id.to_owned(), title, note, file.to_owned());
        self.changes(&mut script, &mut fields)?;
        if let Some(table) = fields.table("names", "[names]")? {
            script.names = names::read(&script, table, self.mistakes)?;
        }
        fields.finish(self.mistakes);
        Ok(script)
    }

    /// Applies all that a scenario may say besides its name and its algorithm.
    fn changes(&mut self, script: &mut Script, fields: &mut Fields<'_>) -> Result<(), Mistake> {
        if let Some(value) = fields.take("nodes") {
            let (min, _, max) = script.entry.nodes;
            let nodes: u16 = value.number("a number of nodes")?;
            if nodes < min || nodes > max {
                return Err(value.mistake(format!(
                    "{} runs with {min} to {max} nodes, not {nodes}.",
                    script.entry.name
                )));
            }
            script.nodes = nodes;
        }
        if let Some(value) = fields.take("seed") {
            script.seed = value.number("a seed, which is a whole number from 0")?;
        }
        if let Some(table) = fields.table("params", "[params]")? {
            for (index, value) in params(script.entry, table, self.mistakes) {
                script.params.set(index, value);
            }
        }
        if let Some(table) = fields.table("regions", "[regions]")? {
            script.params.set_regions(Some(places::regions(table, self.mistakes)?));
        }
        if let Some(table) = fields.table("customers", "[customers]")? {
            script.params.set_customers(Some(places::customers(table, self.mistakes)?));
        }
        let places = script.params.validate_places(script.entry.algorithm, script.nodes);
        places.map_err(|error| fields.mistake(error.to_string()))?;
        if let Some(table) = fields.table("network", "[network]")? {
            let at = table.mistake("");
            script.network = changes(table, self.mistakes)?.apply(script.network);
            script.network.validate().map_err(|error| Mistake { says: error.to_string(), ..at })?;
        }
        if let Some(value) = fields.take("open") {
            script.open_us = value.duration_us()?;
        }
        self.steps(script, fields.tables("do", "a step")?);
        Ok(())
    }

    fn steps(&mut self, script: &mut Script, steps: Vec<Fields<'_>>) {
        for mut step in steps {
            let place = step.mistake("");
            let read = self.step(script, &mut step);
            if let Some((at_us, action)) = self.mistakes.keep(read) {
                if script.steps.last().is_some_and(|last| last.at_us > at_us) {
                    self.mistakes.add(Mistake {
                        says: "this step comes before the one above it in time; steps go in order."
                            .into(),
                        ..place
                    });
                    continue;
                }
                script.steps.push(Step { file: place.file, line: place.line, at_us, action });
                step.finish(self.mistakes);
            }
        }
    }

    fn base(&mut self, value: Value<'_>) -> Result<Script, Mistake> {
        let place = value.mistake("");
        let name = value.text()?;
        if self.under_way.contains(&name) {
            return Err(Mistake {
                says: format!("\u{201c}{name}\u{201d} goes on from this scenario itself."),
                ..place
            });
        }
        let known: Vec<&str> = self.files.iter().map(|(id, _, _)| id.as_str()).collect();
        if !known.contains(&name.as_str()) {
            return Err(Mistake { says: unknown("scenario", &name, &known), ..place });
        }
        let says = format!("\u{201c}{name}\u{201d} has mistakes of its own.");
        let base = self.read(&name).ok_or(Mistake { says, ..place })?;
        Ok(Script { from: Some(name), ..base })
    }

    fn blank(&mut self, fields: &mut Fields<'_>) -> Result<Script, Mistake> {
        let value = fields.need("algorithm", "\"raft\"")?;
        let name = value.parsed("the name of an algorithm", |text| Some(text.to_owned()))?;
        let Some((algorithm, entry)) = self.topic.by_id(&name) else {
            let known: Vec<&str> = self.topic.algorithms.iter().map(|entry| entry.id).collect();
            return Err(value.mistake(unknown("algorithm", &name, &known)));
        };
        Ok(Script {
            id: String::new(),
            title: String::new(),
            note: String::new(),
            algorithm,
            entry,
            from: None,
            file: String::new(),
            topic: self.topic,
            nodes: entry.nodes.1,
            seed: 0,
            params: Params::defaults(entry.algorithm.params()),
            network: entry.network,
            steps: Vec::new(),
            open_us: 0,
            names: DisplayNames::NONE,
            played: Played::default(),
        })
    }

    fn step(&mut self, script: &Script, fields: &mut Fields<'_>) -> Result<(u64, Action), Mistake> {
        let at_us = fields.need("at", "\"1.2 s\"")?.duration_us()?;
        Ok((at_us, action::read(script, fields, self.mistakes)?))
    }
}
