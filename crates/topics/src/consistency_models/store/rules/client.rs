//! A client: one session, which asks one replica at a time and may move.

use crate::consistency_models::store::params::{
    MONOTONIC_READS, MONOTONIC_WRITES, PATIENCE, READ_YOUR_WRITES, STICKY_SESSIONS, StoreKind,
    WRITES_FOLLOW_READS,
};
use crate::consistency_models::store::state::{Message, Session, Timer, Vector, join};
use crate::consistency_models::store::{Command, Cx};
use engine::sim::{CommandId, Outcome, Switch};

type Waiting = Option<(CommandId, u32)>;

/// A client is asked for something.
pub fn on_command(
    session: &mut Session,
    waiting: &mut Waiting,
    id: CommandId,
    command: Command,
    cx: &mut Cx<'_>,
) {
    if let Command::Move(replica) = command {
        let is_bound = cx.on(STICKY_SESSIONS)
            && !matches!(StoreKind::of(cx.params()), StoreKind::Quorum | StoreKind::Sessions);
        if is_bound {
            return cx.reply(
                id,
                Outcome::Refused("clients stay with their replica, as long as that rule is on"),
            );
        }
        session.replica = replica;
        return cx.reply(id, Outcome::Done(i64::from(replica.0)));
    }
    if waiting.is_some() {
        return cx.reply(
            id,
            Outcome::Refused(
                "it is still waiting for a response, and a session does one thing at a time",
            ),
        );
    }
    session.requests += 1;
    let request = session.requests;
    *waiting = Some((id, request));
    cx.set_timer(Timer::Patience, cx.us(PATIENCE));
    let message = match command {
        Command::Write { key, value } => Message::Write {
            request,
            key,
            value,
            needs: needs(session, (MONOTONIC_WRITES, WRITES_FOLLOW_READS), cx),
        },
        Command::Read { key } => Message::Read {
            request,
            key,
            needs: needs(session, (READ_YOUR_WRITES, MONOTONIC_READS), cx),
        },
        Command::Move(_) => return,
    };
    cx.send(session.replica, message);
}

/// "Session Guarantees", table 2: the first rule asks for a copy with the session's writes, the
/// second for one with what it read.
fn needs(session: &Session, (own_writes, reads): (Switch, Switch), cx: &mut Cx<'_>) -> Vector {
    let mut needs = Vector::default();
    if StoreKind::of(cx.params()) == StoreKind::Sessions {
        cx.rule("say what the session needs");
        if cx.on(own_writes) {
            join(&mut needs, &session.written);
        }
        if cx.on(reads) {
            join(&mut needs, &session.read);
        }
    }
    needs
}

/// An answer counts if it is the one that the client is waiting for.
pub fn on_message(
    session: &mut Session,
    waiting: &mut Waiting,
    message: &Message,
    cx: &mut Cx<'_>,
) {
    let (request, known, has, outcome) = match message {
        Message::Wrote { request, has } => (request, &mut session.written, has, Outcome::Done(0)),
        Message::Value { request, value, has } => {
            (request, &mut session.read, has, Outcome::Done(*value))
        }
        _ => return,
    };
    let Some((id, _)) = waiting.take_if(|(_, waiting)| waiting == request) else {
        return cx.say(|| "It is no longer waiting for this answer.".to_owned());
    };
    cx.rule("remember what was read and written");
    cx.cancel_timer(Timer::Patience);
    join(known, has);
    cx.reply(id, outcome);
}

/// It goes on without an answer, and does not know whether its request took effect.
pub fn give_up(waiting: &mut Waiting, cx: &mut Cx<'_>) {
    if waiting.take().is_some() {
        cx.say(|| "It gives up waiting. Its request may still take effect.".to_owned());
    }
}
