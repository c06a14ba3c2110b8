//! A consumer as a member of its group: it joins, takes up its partitions, sends heartbeats, and leaves.

use crate::kafka_group::assignor;
use crate::kafka_group::message::{Error, Message};
use crate::kafka_group::params::{
    AUTO_COMMIT, HEARTBEAT, PARTITIONS, REVOKE_FIRST, STATIC, is_cooperative,
};
use crate::kafka_group::state::{
    Assignment, Consumer, Member, MemberId, Offsets, Partitions, Standing, Task, Ticket,
};
use crate::kafka_group::{COORDINATOR, Cx, Timer};

impl Consumer {
    pub fn start(member: MemberId, cx: &mut Cx<'_>) -> Self {
        let mut consumer = Consumer {
            ticket: Ticket { member, generation: 0 },
            standing: Standing::Outside,
            task: Task::Waiting,
            positions: Offsets::default(),
            has_uncommitted: false,
            is_auto_commit_due: false,
            commits: 0,
            failed_commits: 0,
            turn: 0,
        };
        cx.set_timer(Timer::AutoCommit, cx.us(AUTO_COMMIT));
        consumer.poll(cx);
        consumer
    }

    pub fn on_message(&mut self, message: &Message, cx: &mut Cx<'_>) {
        match *message {
            Message::Records(ref batch) => return self.take_batch(batch, cx),
            Message::Committed { ticket, number, error } => {
                return self.finish_commit(ticket, number, error, cx);
            }
            Message::Joined { ticket, generation, ref members }
                if ticket == self.ticket && self.standing == Standing::Joining =>
            {
                self.ticket.generation = generation;
                self.standing = Standing::Syncing(assign(members, cx));
                return self.report(cx);
            }
            Message::Synced { ticket, offsets }
                if ticket == self.ticket && matches!(self.standing, Standing::Syncing(_)) =>
            {
                self.standing = Standing::Assigned(offsets);
            }
            Message::Rejoin { ticket, error } if ticket == self.ticket => self.hear_error(error),
            _ => return,
        }

        // The application's thread learns of this at its next poll, unless it is in one.
        if matches!(self.task, Task::Waiting | Task::Fetching) {
            self.poll(cx);
        }
    }

    pub fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_>) {
        match timer {
            Timer::Heartbeat => self.report(cx),
            Timer::Work => self.go_on(cx),
            Timer::PollInterval => self.leave(cx),
            Timer::AutoCommit => self.is_auto_commit_due = true,
            _ => {}
        }
    }

    /// A request that waits for its answer is repeated in the heartbeat's place. That renews the session too.
    fn report(&self, cx: &mut Cx<'_>) {
        cx.rule("send a heartbeat");
        let ticket = self.ticket;
        let request = match self.standing {
            Standing::Outside => return,
            Standing::Joining => {
                let owned = Partitions::of(&self.positions);
                Message::JoinGroup { ticket, owned, is_static: cx.on(STATIC) }
            }
            Standing::Syncing(assignment) => Message::SyncGroup { ticket, assignment },
            _ => Message::Heartbeat(ticket),
        };
        cx.send(COORDINATOR, request);
        cx.set_timer(Timer::Heartbeat, cx.us(HEARTBEAT));
    }

    pub(super) fn hear_error(&mut self, error: Error) {
        match (error, self.standing) {
            (Error::UnknownMemberId, _) => self.forget_membership(),
            // The error is about the generation that it is leaving anyway. An assignment is taken up first.
            (_, Standing::Joining) | (Error::RebalanceInProgress, Standing::Assigned(_)) => {}
            (Error::IllegalGeneration, _) => self.forget_membership(),
            (Error::RebalanceInProgress, _) => self.standing = Standing::MustRejoin,
        }
    }

    /// After an illegal generation, Kafka keeps the member id.
    fn forget_membership(&mut self) {
        self.ticket = Ticket { member: self.ticket.member + 1, generation: 0 };
        self.standing = Standing::Outside;
    }

    /// The application knows nothing of this, and goes on with its batch.
    fn leave(&mut self, cx: &mut Cx<'_>) {
        if self.standing == Standing::Outside {
            return;
        }
        cx.rule("leave after the poll interval");
        cx.say(|| "my application has not polled within max.poll.interval.ms".to_owned());
        if !cx.on(STATIC) {
            cx.send(COORDINATOR, Message::LeaveGroup(self.ticket));
        }
        self.forget_membership();
    }

    pub(super) fn join(&mut self, cx: &mut Cx<'_>) {
        cx.rule("join");
        if self.standing == Standing::Outside || !is_cooperative(cx.params()) {
            self.positions = Offsets::default();
        }
        self.standing = Standing::Joining;
        self.report(cx);
    }

    pub(super) fn take_up(&mut self, assigned: Offsets, cx: &mut Cx<'_>) {
        cx.rule("take up the assignment");
        self.standing = Standing::Stable;
        for (position, committed) in self.positions.iter_mut().zip(assigned) {
            if position.is_some() && committed.is_none() {
                self.standing = Standing::MustRejoin;
            }
            *position = committed.map(|committed| position.unwrap_or(committed));
        }
    }
}

/// Only the group's leader gets the list of members.
fn assign(members: &[Member], cx: &mut Cx<'_>) -> Option<Assignment> {
    members.first()?;
    cx.rule("assign the partitions");
    let strategy = if is_cooperative(cx.params()) { assignor::sticky } else { assignor::range };
    let mut assignment = strategy(members, cx.params().count(PARTITIONS) as usize);
    if cx.on(REVOKE_FIRST) {
        assignor::withhold_moving(&mut assignment, members);
    }
    Some(assignment)
}
