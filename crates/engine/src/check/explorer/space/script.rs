//! A path of edges as a script that a world can play.

use super::{Action, Edge, Space};
use crate::check::explorer::query::Network;
use crate::sim::erased::{Answers, Effects};
use crate::sim::script::Recorded;
use crate::sim::{Choice, Error, Flight, MessageId, TimerId, World};

impl Space {
    /// The run along `edges` as a script for the world that the search began with.
    pub fn script(&self, edges: &[Edge]) -> Result<Vec<Recorded>, Error> {
        self.layout.check()?;
        let mut writer = Writer { world: self.start.clone(), script: Vec::new() };
        for (index, edge) in edges.iter().enumerate() {
            let choice = match edge.step {
                Action::Deliver(number) => {
                    // If a later step needs the last remaining copy too, duplicate it first.
                    let needed_later =
                        edges.iter().skip(index + 1).any(|later| later.step == edge.step);
                    let found = self.find(&writer.world, number);
                    let first = *found.first().ok_or(Error::Range(LOST.to_owned()))?;
                    if self.network == Network::Growing && needed_later && found.len() == 1 {
                        writer.take(Choice::Duplicate(first), Vec::new())?;
                    }
                    Choice::Deliver(first)
                }
                Action::Drop(number, _) => Choice::Drop(
                    *self
                        .find(&writer.world, number)
                        .first()
                        .ok_or(Error::Range(LOST.to_owned()))?,
                ),
                Action::Duplicate(number) => Choice::Duplicate(
                    *self
                        .find(&writer.world, number)
                        .first()
                        .ok_or(Error::Range(LOST.to_owned()))?,
                ),
                Action::Fire(node, code) => {
                    let timer = writer
                        .world
                        .slot(node)
                        .and_then(|slot| slot.timers().find(|timer| timer.code == code));
                    Choice::Fire(TimerId {
                        node,
                        code,
                        generation: timer.ok_or(Error::NoTimer(node))?.generation,
                    })
                }
                other => self.plain_choice(other).ok_or(Error::Range(LOST.to_owned()))?,
            };
            writer.take(choice, self.answers_of(*edge))?;
        }
        Ok(writer.script)
    }

    /// The in-flight messages with this content in a real world, oldest first.
    fn find(&self, world: &World, number: u32) -> Vec<MessageId> {
        let Some(message) = self.parts.messages.get(number as usize) else { return Vec::new() };
        let content = message.payload.fingerprint();
        let is_it = |flight: &&Flight| {
            (flight.id.from, flight.id.to) == (message.from, message.to)
                && flight.payload.fingerprint() == content
        };
        world.in_flight().filter(is_it).map(|flight| flight.id).collect()
    }
}

/// A path of a search that a world does not follow: some handler looks at more than its node, its
/// input and its answers.
const LOST: &str = "The run that was found cannot be played. This is a bug in the algorithm's code: please report it.";

/// Writes a script while it is played.
struct Writer {
    world: World,
    script: Vec<Recorded>,
}

impl Writer {
    fn take(&mut self, choice: Choice, answers: Vec<u32>) -> Result<(), Error> {
        let mut effects = Effects::answering(Answers::Given(answers.clone()));
        self.world.apply(&choice, &mut effects)?;
        self.script.push(Recorded { choice, answers });
        Ok(())
    }
}
