//! Reads the ways that lead on from a step, and settles bets.

use super::check::Check;
use super::step::{Played, SLIDER_CHARS_MAX};
use super::{Reader, position, short};
use crate::source::fields::{Fields, Value};
use crate::source::mistake::Mistake;
use crate::source::script::Script;
use crate::story::{Target, Way};
use engine::sim::{NodeId, Timeline};

/// What fits on a button when three share a phone's width.
const LABEL_CHARS_MAX: usize = 34;
const TARGETS: &str = "a node, a link such as \"0<>1\", a message such as \"0>1 Copy\", a person, \
                       \"drawn = WORDS\", \"picture\", or \"slider\"";

/// What must all be true at the end of the next step for a way to win its bet.
pub type Wager = Vec<Check>;

impl Reader<'_> {
    /// Without any `ways`, a step leads to the one below it.
    pub fn ways(
        &mut self,
        tables: Vec<Fields<'_>>,
        Played { step, script, wagers, place, .. }: &mut Played,
        run: &Timeline,
    ) -> Result<(), Mistake> {
        let below = self.played.len() + 1;
        if below == self.ids.len() {
            let says = "the last step ends the story, and has no `ways`.".to_owned();
            return if tables.is_empty() { Ok(()) } else { Err(Mistake { says, ..place.clone() }) };
        }
        if tables.is_empty() {
            step.ways.push(Way::next(below));
        }

        for mut fields in tables {
            let to = fields.take("to").map_or(Ok(below), |id| position(&id, "step", &self.ids))?;
            let hand = match fields.take("on") {
                Some(on) if !step.table.is_empty() => {
                    return Err(
                        on.mistake("a table takes the picture's place, so nothing can be marked.")
                    );
                }
                Some(on) => {
                    let verb = short(&fields.need("verb", "\"Crash\"")?, SLIDER_CHARS_MAX)?;
                    Some((self.target(on, script, run)?, verb))
                }
                None => None,
            };
            if let Some(when) = fields.take("when") {
                wagers.push(Check::all(when, run.clock().world())?);
            }
            step.ways.push(Way {
                label: short(&fields.need("label", "\"Cut the link\"")?, LABEL_CHARS_MAX)?,
                to,
                hand,
                is_right: fields.switch("right")?,
                reply: fields.text("reply")?.unwrap_or_default(),
                is_last: fields.switch("last")?.unwrap_or(false),
            });
            fields.finish(self.mistakes);
        }

        step.is_bet = !wagers.is_empty();
        let is_settled_below =
            step.ways.iter().all(|way| way.to == step.ways[0].to && way.to >= below);
        if step.is_bet && (wagers.len() < step.ways.len() || !is_settled_below) {
            let says = "in a bet, every way has `when`, and all lead to one later step.".to_owned();
            return Err(Mistake { says, ..place.clone() });
        }
        if step.asks() {
            step.ways.iter_mut().for_each(|way| way.is_right = Some(way.is_right == Some(true)));
        }
        Ok(())
    }

    fn target(&self, on: Value<'_>, script: &Script, run: &Timeline) -> Result<Target, Mistake> {
        let Some(text) = on.as_text() else { return Ok(Target::Node(script.node(&on, run)?)) };
        if let Some(person) = self.people.iter().position(|person| person.name == text) {
            return Ok(Target::Person(person));
        }
        if let Some(words) = text.strip_prefix("drawn = ") {
            return Ok(Target::Words(words.to_owned()));
        }
        if let Some((a, b)) = text.split_once("<>") {
            let node = |end: &str| end.parse::<u16>().ok().filter(|node| *node < script.nodes());
            let link = node(a).zip(node(b)).filter(|(a, b)| a != b);
            let link = link.map(|(a, b)| Target::Link(NodeId(a.min(b)), NodeId(a.max(b))));
            return link.ok_or_else(|| on.mistake(format!("expected {TARGETS}.")));
        }
        match text {
            "picture" => Ok(Target::Picture),
            "slider" => Ok(Target::Slider),
            _ if text.contains('>') => script.message(on, run).map(Target::Message),
            _ => Err(on.mistake(format!("expected {TARGETS}."))),
        }
    }

    /// Settles each bet that leads to the step which is being read, whose run is at its end.
    pub fn settle_bets(&mut self, run: &Timeline, since_us: u64) {
        let index = self.played.len();
        for Played { step, wagers, .. } in &mut self.played {
            for (way, wager) in step.ways.iter_mut().zip(wagers).filter(|(way, _)| way.to == index)
            {
                way.is_right = Some(wager.iter().all(|check| check.holds(run, since_us)));
            }
        }
    }
}
