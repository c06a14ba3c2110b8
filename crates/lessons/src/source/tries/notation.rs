//! The notation of tries and of recorded ways: `fence=on; crash leader; ask 1 read`.
//! `docs/experiments.md` lists its steps.

use super::step::{Kind, Message, Move, Setting, Step};
use crate::source::mistake::unknown;
use crate::source::script::Who;
use engine::sim::{
    Algorithm, Argument, ArgumentKind, Choice, CommandCall, Intervention, Latency, ParamKind,
};
use scenario::deed::{DEEDS, Deed, Form};
use std::str::FromStr;

/// One of each step that is not simply a deed with its target.
#[rustfmt::skip] // They would take a line each.
const EXAMPLES: [&str; 17] = [
    "play", "stop", "undo", "guide", "ask 1 read", "partition 0+1", "timeout 2", "clock 2 500",
    "drift 2 100", "delay 200 0>1", "latency 50", "loss 10", "duplicates 10", "reorder 10",
    "bandwidth 1000", "fifo on", "manual off",
];

/// Reads steps for the runs of one algorithm.
#[derive(Clone, Copy)]
pub struct Notation {
    /// It has the names of params, commands, and messages.
    pub algorithm: &'static dyn Algorithm,
    /// How many nodes the run has.
    pub nodes: u16,
}

impl Notation {
    /// The steps of a row, each with its text. An error is a sentence.
    pub fn steps(self, row: &str) -> Result<Vec<(String, Step)>, String> {
        let step = |text: &str| match self.step(text) {
            Ok(step) => Ok((text.to_owned(), step)),
            Err(why) => Err(format!("in “{text}”, {why}")),
        };
        row.split(';').map(str::trim).map(step).collect()
    }

    fn step(self, text: &str) -> Result<Step, String> {
        if let Some(label) = text.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')) {
            return Ok(Step::Press(label.to_owned()));
        }
        if let Some(ms) = text.strip_prefix('+') {
            return Ok(Step::Seek(micros(ms)?));
        }
        // A request's argument may have an equals sign too.
        if let Some((name, value)) = text.split_once('=')
            && !name.trim().contains(' ')
        {
            let choice = self.param(name.trim(), value.trim())?;
            return Ok(Step::Do(Move(Kind::Fixed(Intervention::Do(choice)))));
        }

        Ok(match Vec::from_iter(text.split_whitespace())[..] {
            [] => return Err("a step is missing: remove the extra semicolon.".to_owned()),
            ["play"] => Step::Play,
            ["stop"] => Step::Stop,
            ["undo"] => Step::Undo,
            ["guide"] => Step::Guide,
            [verb, ref words @ ..] => Step::Do(Move(self.kind(verb, words)?)),
        })
    }

    fn kind(self, verb: &str, words: &[&str]) -> Result<Kind, String> {
        Ok(match (verb, words) {
            ("ask", [who, name, arguments @ ..]) => {
                Kind::Ask(self.who(who)?, self.call(name, arguments)?)
            }
            ("partition", [_, ..]) => Kind::Partition(
                words.iter().map(|side| self.group(side)).collect::<Result<_, _>>()?,
            ),
            ("timeout", [who]) => Kind::Timeout(self.who(who)?),
            ("clock", [who, ms]) => Kind::Clock { who: self.who(who)?, by_us: micros(ms)? },
            ("drift", [who, ppm]) => Kind::Drift { who: self.who(who)?, ppm: number(ppm)? },
            ("delay", [ms, which @ ..]) => {
                Kind::Delay { by_us: micros(ms)?, message: self.message(which)? }
            }
            ("latency", [ms]) => Kind::Network(Setting::Latency(Latency::Fixed(micros(ms)?))),
            ("loss", [percent]) => Kind::Network(Setting::LossPpm(ppm(percent)?)),
            ("duplicates", [percent]) => Kind::Network(Setting::DuplicatePpm(ppm(percent)?)),
            ("reorder", [percent]) => Kind::Network(Setting::ReorderPpm(ppm(percent)?)),
            ("bandwidth", [bytes]) => Kind::Network(Setting::BytesPerS(number(bytes)?)),
            ("fifo", [switch @ ("on" | "off")]) => Kind::Network(Setting::Fifo(*switch == "on")),
            ("manual", [switch @ ("on" | "off")]) => {
                Kind::Fixed(Intervention::Manual(*switch == "on"))
            }
            _ => self.deed(verb, words)?,
        })
    }

    fn deed(self, verb: &str, words: &[&str]) -> Result<Kind, String> {
        match (Deed::named(verb).map(|deed| deed.form), words) {
            (Some(Form::Cluster(make)), []) => Ok(Kind::Fixed(Intervention::Do(make()))),
            (Some(Form::Node(make)), [nodes]) => Ok(Kind::OnNodes(make, self.group(nodes)?)),
            (Some(Form::Message(make)), _) => Ok(Kind::OnMessage(make, self.message(words)?)),
            (Some(Form::Link(make)), [_, ..]) => {
                let links = words.iter().map(|link| self.link(link));
                Ok(Kind::OnLinks(make, links.collect::<Result<_, _>>()?))
            }
            _ => Err(advice(verb)),
        }
    }

    /// A node's number, or its role.
    fn who(self, word: &str) -> Result<Who, String> {
        match word.parse() {
            Ok(node) if node < self.nodes => Ok(Who::Number(node)),
            _ if word.starts_with(char::is_alphabetic) => Ok(Who::Role(word.to_owned())),
            _ => Err(format!("expected a role or a node below {}, found “{word}”.", self.nodes)),
        }
    }

    /// The nodes of `0+2` or `0..50`.
    fn group(self, word: &str) -> Result<Vec<Who>, String> {
        let Some((first, end)) = word.split_once("..") else {
            return word.split('+').map(|node| self.who(node)).collect();
        };
        let range = number(first)?..number(end)?;
        if range.is_empty() || range.end > self.nodes {
            return Err(format!("expected a range within 0..{}.", self.nodes));
        }
        Ok(range.map(Who::Number).collect())
    }

    fn link(self, word: &str) -> Result<(Who, Who), String> {
        let (from, to) = word.split_once('>').ok_or("expected a link such as 0>1.")?;
        Ok((self.who(from)?, self.who(to)?))
    }

    /// A message by words of its kind, by its link, or by both.
    fn message(self, words: &[&str]) -> Result<Message, String> {
        let (links, name): (Vec<&str>, Vec<&str>) =
            words.iter().partition(|word| word.contains('>'));
        let link = match links[..] {
            [] => None,
            [link] => Some(self.link(link)?),
            _ => return Err("a message is on one link.".to_owned()),
        };

        let known = Vec::from_iter(self.algorithm.kinds().iter().map(|kind| kind.name));
        let mut kinds = known.clone();
        kinds.retain(|kind| name.iter().all(|word| kind.split(' ').any(|own| own == *word)));
        if kinds.is_empty() {
            return Err(unknown("kind of message", &name.join(" "), &known));
        }
        Ok(Message { kinds, link })
    }

    /// A command with its arguments in order. The last may have blanks, and any that are left out
    /// have their defaults.
    fn call(self, name: &str, words: &[&str]) -> Result<CommandCall, String> {
        let specs = self.algorithm.commands();
        let Some((command, spec)) = (0..).zip(&specs).find(|(_, spec)| spec.name == name) else {
            return Err(unknown(
                "command",
                name,
                &Vec::from_iter(specs.iter().map(|spec| spec.name)),
            ));
        };
        if spec.arguments.is_empty() && !words.is_empty() {
            return Err(format!("`{name}` takes no arguments."));
        }

        let line = words.join(" ");
        let mut given = line.splitn(spec.arguments.len(), ' ').filter(|text| !text.is_empty());
        let mut arguments = Vec::new();
        for (_, kind) in spec.arguments {
            arguments.push(match *kind {
                ArgumentKind::Number { default, .. } => {
                    Argument::Number(given.next().map_or(Ok(default), number)?)
                }
                ArgumentKind::Text { default } => {
                    Argument::Text(given.next().unwrap_or(default).to_owned())
                }
            });
        }
        Ok(CommandCall { command, arguments })
    }

    fn param(self, name: &str, text: &str) -> Result<Choice, String> {
        let specs = self.algorithm.params();
        let Some((index, spec)) = (0..).zip(specs).find(|(_, spec)| spec.name == name) else {
            return Err(unknown(
                "param",
                name,
                &Vec::from_iter(specs.iter().map(|spec| spec.name)),
            ));
        };

        let admitted = |text: &str| text.trim().parse().ok().filter(|value| spec.admits(*value));
        // Older tries name an option by its position.
        let one_of = |options| admitted(text).map_or_else(|| option(text, options), Ok);
        let value = match spec.kind {
            ParamKind::Toggle | ParamKind::Rule(_) => one_of(&["off", "on"][..])?,
            ParamKind::Choice(options) => one_of(options)?,
            ParamKind::Range { min, max, step, unit } => {
                admitted(text.strip_suffix(unit).unwrap_or(text))
                    .ok_or(format!("expected a number from {min} to {max} in steps of {step}."))?
            }
        };
        Ok(Choice::Param { index, value })
    }
}

/// An option's position. Its commas may be left out, as they must be in a condition.
fn option(text: &str, options: &[&str]) -> Result<i64, String> {
    let found =
        (0..).zip(options).find(|(_, option)| option.replace(',', "") == text.replace(',', ""));
    found.map(|(position, _)| position).ok_or_else(|| unknown("option", text, options))
}

/// What to say of a step that begins with this word and has no known form.
fn advice(verb: &str) -> String {
    let of_deeds = DEEDS.iter().filter_map(|deed| match deed.form {
        Form::Node(_) => Some(format!("{} 0+1", deed.name)),
        Form::Link(_) | Form::Message(_) => Some(format!("{} 0>1", deed.name)),
        Form::Cluster(_) => Some(deed.name.to_owned()),
        Form::Custom(_) => None,
    });
    let examples = Vec::from_iter(of_deeds.chain(EXAMPLES.map(str::to_owned)));
    let verbs = Vec::from_iter(examples.iter().filter_map(|example| example.split(' ').next()));
    match verbs.iter().position(|known| *known == verb) {
        Some(index) => format!("expected a step like “{}”.", examples[index]),
        None => unknown("step", verb, &verbs),
    }
}

fn number<T: FromStr>(word: &str) -> Result<T, String> {
    word.trim()
        .parse()
        .map_err(|_| format!("expected a whole number without a unit, found “{word}”."))
}

fn micros<T: TryFrom<i64>>(ms: &str) -> Result<T, String> {
    let us = number::<i64>(ms)?.checked_mul(1_000).and_then(|us| T::try_from(us).ok());
    us.ok_or(format!("{ms} ms is out of range."))
}

fn ppm(percent: &str) -> Result<u32, String> {
    match number::<u32>(percent)? {
        percent @ ..=100 => Ok(10_000 * percent),
        _ => Err("expected a percentage from 0 to 100.".to_owned()),
    }
}
