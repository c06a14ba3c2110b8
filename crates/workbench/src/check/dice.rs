//! The random draws of a run: numbers, sizes, nodes, and requests.

use crate::Task;
use engine::sim::{Argument, ArgumentKind, CommandCall, NodeId, rng};
use rand_pcg::Pcg64Mcg;

pub struct Dice(Pcg64Mcg);

impl Dice {
    pub fn new(seed: u64) -> Self {
        Dice(rng::stream(seed))
    }

    pub fn below(&mut self, count: u64) -> u64 {
        rng::pick(&mut self.0, count)
    }

    pub fn percent(&mut self, percent: u64) -> bool {
        self.below(100) < percent
    }

    pub fn one_of<T: Copy, const N: usize>(&mut self, all: [T; N]) -> T {
        all[self.below(N as u64) as usize]
    }

    pub fn shuffle<T>(&mut self, all: &mut [T]) {
        for place in 1..all.len() {
            all.swap(place, self.below(place as u64 + 1) as usize);
        }
    }

    pub fn node(&mut self, nodes: u16) -> NodeId {
        NodeId(self.below(nodes.into()) as u16)
    }

    /// The usual size half of the time, and otherwise any.
    pub fn size(&mut self, task: &Task) -> u16 {
        let sizes = task.sizes();
        if self.percent(50) {
            task.nodes.1
        } else {
            sizes.start() + self.node(sizes.len() as u16).0
        }
    }

    /// A request of this kind. This share of its arguments are the suggested ones.
    pub fn call(&mut self, task: &Task, command: usize, usual_percent: u64) -> CommandCall {
        let draw = |(_, kind): &(&str, ArgumentKind)| match *kind {
            ArgumentKind::Number { default, .. } if self.percent(usual_percent) => {
                Argument::Number(default)
            }
            ArgumentKind::Number { min, max, .. } => {
                Argument::Number(min + self.below(max.abs_diff(min) + 1).cast_signed())
            }
            ArgumentKind::Text { default } => Argument::Text(default.to_owned()),
        };
        let arguments = task.requests[command].spec.arguments.iter().map(draw).collect();
        CommandCall { command: command as u16, arguments }
    }

    pub fn any_call(&mut self, task: &Task, usual_percent: u64) -> CommandCall {
        let command = self.below(task.requests.len() as u64) as usize;
        self.call(task, command, usual_percent)
    }
}
