//! The clients and the transactions that they run.

use crate::transaction_isolation::Row::{X, Y};
use crate::transaction_isolation::Statement::{Commit, Read, Rollback, Write};
use crate::transaction_isolation::params::STATEMENTS;
use crate::transaction_isolation::{Cx, DATABASE, Effect, Message, Sequence, Statement};

#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Client {
    /// The result of the latest statement.
    pub last: Option<Effect>,
    awaited: Sequence,
    workload: u8,
    /// The latest value read from each row.
    values: [i32; 2],
}

impl Client {
    pub fn start(round: u32, workload: u8, cx: &mut Cx<'_>) -> Self {
        let client =
            Client { awaited: Sequence { round, statement: 0 }, workload, ..Client::default() };
        client.send_next(cx);
        client
    }

    pub fn receive(&mut self, sequence: Sequence, effect: Effect, cx: &mut Cx<'_>) {
        if sequence != self.awaited {
            return;
        }
        self.awaited.statement += 1;
        self.last = Some(effect);
        match effect {
            Effect::Read(row, value) => self.values[row as usize] = value,
            Effect::Committed | Effect::Aborted(_) => return,
            Effect::Wrote(..) | Effect::Waits => {}
        }
        self.send_next(cx);
    }

    fn send_next(&self, cx: &mut Cx<'_>) {
        cx.rule("run a transaction");
        let [x, y] = self.values;
        let withdrawal = if x + y >= 100 { 100 } else { 0 };
        let fee = i32::from(x + y < 110);
        let report: &[Statement] = &[Read(X), Read(Y)];
        // T1 and T2, by the position of the workload among the param's options.
        let programs: &[&[Statement]] = match self.workload {
            0 => &[
                &[Read(X), Read(Y), Write(X, x - withdrawal)],
                &[Read(X), Read(Y), Write(Y, y - withdrawal)],
            ],
            1 => &[&[Write(X, 1), Write(Y, 1)], &[Write(Y, 2), Write(X, 2)]],
            2 => &[&[Write(X, 500), Rollback], &[Read(X)]],
            3 => &[&[Write(X, 600), Write(X, 60)], &[Read(X)]],
            4 => &[&[Write(X, 60), Read(Y)], &[Write(Y, 70), Read(X)]],
            5 => &[&[Read(X), Write(X, x + 10)], &[Read(X), Write(X, x + 20)]],
            6 => &[&[Write(X, 20), Write(Y, 80)], report],
            7 => &[&[Read(X), Read(Y), Write(X, x - 110 - fee)], &[Read(Y), Write(Y, y + 20)]],
            9 => &[&[Write(X, 500), Rollback], &[Read(X), Write(X, x + 20)]],
            10 => &[&[Read(X), Write(X, x + 10), Read(X)], &[Read(Y)]],
            _ => &[],
        };
        let step = self.awaited.statement;
        let statement = if programs.is_empty() {
            random_statement(step, cx)
        } else {
            programs.get(cx.me().index() - 1).unwrap_or(&report).get(usize::from(step)).copied()
        };
        cx.send(DATABASE, Message::Execute(self.awaited, statement.unwrap_or(Commit)));
    }
}

/// The driver chooses, so a search covers every transaction of this length.
fn random_statement(step: u8, cx: &mut Cx<'_>) -> Option<Statement> {
    if u32::from(step) >= cx.params().count(STATEMENTS) {
        return None;
    }
    let value = 10 * i32::from(cx.me().0) + i32::from(step);
    let options = [Read(X), Read(Y), Write(X, value), Write(Y, value), Rollback];
    options.get(cx.choose(options.len() as u32) as usize).copied()
}
