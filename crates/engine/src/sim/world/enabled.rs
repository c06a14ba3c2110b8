//! Whether a choice can happen in a world, and if not, why.

use super::local_clock::DRIFT_PPM_MAX;
use super::{Status, World};
use crate::sim::{Choice, Error, NodeId, limits};

impl World {
    /// Whether `choice` can happen now; the error says why not.
    pub fn enabled(&self, choice: &Choice) -> Result<(), Error> {
        match choice {
            Choice::Deliver(id) => {
                self.flights.get(*id).ok_or(Error::NoMessage(*id))?;
                if self.is_cut(id.from, id.to) {
                    return Err(Error::LinkCut(id.from, id.to));
                }
                self.running(id.to)
            }
            Choice::Drop(id) => self.flights.get(*id).map(|_| ()).ok_or(Error::NoMessage(*id)),
            Choice::Duplicate(id) => {
                self.flights.get(*id).ok_or(Error::NoMessage(*id))?;
                self.room_in_flight()
            }
            Choice::Tamper(id) => self.tampered(*id).map(|_| ()),
            Choice::Fire(id) => {
                self.running(id.node)?;
                self.timer(*id).map(|_| ()).ok_or(Error::NoTimer(id.node))
            }
            Choice::Command { node, call, .. } => {
                self.running(*node)?;
                if self.operations.len() >= limits::OPERATIONS_MAX {
                    return Err(Error::limit("client operations", limits::OPERATIONS_MAX));
                }
                self.algorithm.parse(call).map_err(Error::Command)
            }
            Choice::Customer(_) => Err(Error::Range("Customers ask by themselves.".to_owned())),
            Choice::Crash(node) => match self.known(*node)? {
                Status::Down => Err(Error::Status(*node, "is down already")),
                Status::Up | Status::Paused => Ok(()),
            },
            Choice::Restart(node) => match self.known(*node)? {
                Status::Down => Ok(()),
                Status::Up | Status::Paused => Err(Error::Status(*node, "is running already")),
            },
            Choice::Wipe(node) => match self.known(*node)? {
                Status::Down => Ok(()),
                Status::Up | Status::Paused => {
                    Err(Error::Status(*node, "is running; crash it before wiping its disk"))
                }
            },
            Choice::Pause(node) => self.running(*node),
            Choice::Resume(node) => match self.known(*node)? {
                Status::Paused => Ok(()),
                Status::Up | Status::Down => Err(Error::Status(*node, "is not paused")),
            },
            Choice::Cut { from, to } | Choice::Mend { from, to } => {
                self.known(*from).and(self.known(*to)).map(|_| ())
            }
            Choice::Partition(groups) if groups.len() != self.slots.len() => {
                Err(Error::Groups { nodes: self.nodes(), groups: groups.len() })
            }
            Choice::Partition(_) | Choice::Heal => Ok(()),
            Choice::ClockJump { node, by_us } => {
                crate::sim::error::check_delay(by_us.unsigned_abs())?;
                self.known(*node).map(|_| ())
            }
            Choice::ClockDrift { node, ppm } => {
                if !(-DRIFT_PPM_MAX..=DRIFT_PPM_MAX).contains(ppm) {
                    return Err(Error::Range("A clock runs at most 50% fast or slow.".to_owned()));
                }
                self.known(*node).map(|_| ())
            }
            Choice::Param { index, value } => {
                match self.algorithm.params().get(usize::from(*index)) {
                    Some(spec) if spec.admits(*value) => Ok(()),
                    Some(spec) => Err(Error::Param(format!(
                        "{value} is not a value of \u{201c}{}\u{201d}.",
                        spec.label
                    ))),
                    None => {
                        Err(Error::Param(format!("This algorithm has no setting number {index}.")))
                    }
                }
            }
        }
    }

    pub(super) fn known(&self, node: NodeId) -> Result<Status, Error> {
        self.slot(node).map(|slot| slot.status).ok_or(Error::NoNode(node))
    }

    pub(super) fn running(&self, node: NodeId) -> Result<(), Error> {
        match self.known(node)? {
            Status::Up => Ok(()),
            Status::Down => Err(Error::Down(node)),
            Status::Paused => Err(Error::Status(node, "is paused. Resume it first")),
        }
    }

    pub(super) fn room_in_flight(&self) -> Result<(), Error> {
        if self.flights.len() >= limits::IN_FLIGHT_MAX {
            return Err(Error::limit("messages in flight", limits::IN_FLIGHT_MAX));
        }
        Ok(())
    }
}
