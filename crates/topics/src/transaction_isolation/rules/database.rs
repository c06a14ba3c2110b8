//! Concurrency control, one function for each rule.

use crate::transaction_isolation::params::{
    FIRST_UPDATER_WINS, HOLD_READ_LOCKS, Level, OWN_WRITES, WRITE_LOCKS,
};
use crate::transaction_isolation::schedule::{Schedule, Step, Version, newest};
use crate::transaction_isolation::{
    Cx, Effect, Message, Reason, Row, Sequence, Statement, Transaction,
};
use engine::sim::Params;

#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Database {
    pub level: Level,
    pub schedule: Schedule,
    /// Statements that need a lock, oldest first.
    pub waiting: Vec<(Transaction, Statement)>,
    /// 0 until a round starts.
    pub round: u32,
}

impl Database {
    pub fn new(round: u32, params: &Params) -> Self {
        Database {
            level: Level::of(params),
            schedule: Schedule::default(),
            waiting: Vec::new(),
            round,
        }
    }

    pub fn receive(
        &mut self,
        from: Transaction,
        sequence: Sequence,
        statement: Statement,
        cx: &mut Cx<'_>,
    ) {
        if sequence != self.expected(from) || self.waiting.contains(&(from, statement)) {
            return;
        }
        if self.blockers(from, statement, cx).is_empty() {
            self.execute(from, statement, cx);
        } else {
            self.wait(from, statement, cx);
        }
        // A transaction that has just ended has released its locks.
        while let Some(index) =
            self.waiting.iter().position(|&(by, next)| self.blockers(by, next, cx).is_empty())
        {
            let (by, next) = self.waiting.remove(index);
            self.execute(by, next, cx);
        }
    }

    fn expected(&self, from: Transaction) -> Sequence {
        let answered =
            self.schedule.0.iter().filter(|step| step.by == from && step.effect != Effect::Waits);
        Sequence { round: self.round, statement: answered.count() as u8 }
    }

    fn record(&mut self, by: Transaction, effect: Effect, visible: Vec<Version>, cx: &mut Cx<'_>) {
        if effect != Effect::Waits {
            cx.send(by, Message::Result(self.expected(by), effect));
        }
        self.schedule.0.push(Step { by, effect, visible });
    }

    /// The transactions whose locks conflict with a statement (Berenson et al. 1995, Table 2).
    fn blockers(&self, me: Transaction, statement: Statement, cx: &Cx<'_>) -> Vec<Transaction> {
        let reads_lock = self.level == Level::TwoPhaseLocking;
        let exclusive = |other, row| cx.on(WRITE_LOCKS) && self.schedule.has_written(other, row);
        let shared =
            |other, row| reads_lock && cx.on(HOLD_READ_LOCKS) && self.schedule.has_read(other, row);
        let running = cx.peers().filter(|&other| other != me && !self.schedule.has_ended(other));
        let blockers = running.filter(|&other| match statement {
            Statement::Read(row) => reads_lock && exclusive(other, row),
            Statement::Write(row, _) => exclusive(other, row) || shared(other, row),
            Statement::Commit | Statement::Rollback => false,
        });
        blockers.collect()
    }

    /// Queues a statement, unless that would close a cycle of waiting transactions.
    fn wait(&mut self, me: Transaction, statement: Statement, cx: &mut Cx<'_>) {
        cx.rule("wait for a lock");
        let mut awaited = self.blockers(me, statement, cx);
        let mut unvisited = self.waiting.clone();
        while let Some(index) = unvisited.iter().position(|(other, _)| awaited.contains(other)) {
            let (other, next) = unvisited.remove(index);
            awaited.extend(self.blockers(other, next, cx));
        }
        if awaited.contains(&me) {
            return self.record(me, Effect::Aborted(Reason::Deadlock), Vec::new(), cx);
        }
        self.waiting.push((me, statement));
        self.record(me, Effect::Waits, Vec::new(), cx);
    }

    fn execute(&mut self, me: Transaction, statement: Statement, cx: &mut Cx<'_>) {
        let effect = match statement {
            Statement::Read(row) => return self.read(me, row, cx),
            Statement::Write(row, value) => self.write(me, row, value, cx),
            Statement::Commit => self.commit(me, cx),
            Statement::Rollback => Effect::Aborted(Reason::Rollback),
        };
        self.record(me, effect, Vec::new(), cx);
    }

    fn read(&mut self, me: Transaction, row: Row, cx: &mut Cx<'_>) {
        cx.rule("read a row");
        let visible = self.schedule.versions(row, &|writer| match self.level {
            _ if writer == me => cx.on(OWN_WRITES),
            Level::ReadUncommitted => !self.schedule.has_aborted(writer),
            Level::ReadCommitted | Level::TwoPhaseLocking => self.schedule.has_committed(writer),
            Level::Snapshot | Level::SerializableSnapshot => self.schedule.precedes(writer, me),
        });
        self.record(me, Effect::Read(row, newest(&visible)), visible, cx);
    }

    /// First updater wins (Fekete et al., "Making Snapshot Isolation Serializable", 2005).
    fn write(&self, me: Transaction, row: Row, value: i32, cx: &mut Cx<'_>) -> Effect {
        cx.rule("write a row");
        let is_newer = |writer| self.schedule.commit(writer) > Some(self.schedule.start(me));
        let has_changed = !self.schedule.versions(row, &is_newer).is_empty();
        if self.level.uses_snapshots() && cx.on(FIRST_UPDATER_WINS) && has_changed {
            return Effect::Aborted(Reason::WriteConflict);
        }
        Effect::Wrote(row, value)
    }

    fn commit(&self, me: Transaction, cx: &mut Cx<'_>) -> Effect {
        cx.rule("commit");
        if self.level == Level::SerializableSnapshot && self.is_dangerous(me, cx) {
            return Effect::Aborted(Reason::DangerousStructure);
        }
        Effect::Committed
    }

    /// Whether this commit would complete a dangerous structure: two anti-dependencies in a row
    /// whose last transaction commits first (Fekete et al. 2005, Theorem 2.1 and its proof).
    fn is_dangerous(&self, me: Transaction, cx: &Cx<'_>) -> bool {
        let members =
            || cx.peers().filter(|&other| other == me || self.schedule.has_committed(other));
        let commit = |transaction| self.schedule.commit(transaction).unwrap_or(usize::MAX);
        members().any(|pivot| {
            members().filter(|&reader| self.missed_write(reader, pivot)).any(|reader| {
                let first = commit(reader).min(commit(pivot));
                members().any(|writer| self.missed_write(pivot, writer) && commit(writer) <= first)
            })
        })
    }

    /// Whether there is an anti-dependency between two concurrent transactions.
    pub fn missed_write(&self, reader: Transaction, writer: Transaction) -> bool {
        let schedule = &self.schedule;
        let conflicts =
            |&row: &Row| schedule.has_read(reader, row) && schedule.has_written(writer, row);
        reader != writer
            && !schedule.precedes(reader, writer)
            && !schedule.precedes(writer, reader)
            && Row::ALL.iter().any(conflicts)
    }
}
