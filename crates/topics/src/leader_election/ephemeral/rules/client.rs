//! A client of the service: the recipe's steps, and what it does when the connection or the session
//! is lost.

use crate::leader_election::ephemeral::message::{Answer, Message, Operation};
use crate::leader_election::ephemeral::params::{
    FIND_OWN_ZNODE, PING, RETRY, SESSION_TIMEOUT, STEP_DOWN, WATCH_NEXT_LOWER,
};
use crate::leader_election::ephemeral::state::{Client, ClientDisk, Phase, Timer, Znode};
use crate::leader_election::ephemeral::{Command, Cx, SERVICE};
use engine::sim::{CommandId, Outcome};

/// To the service a client that restarts is a new one. Its znode from before the crash stays until
/// that session expires.
pub fn start(disk: &mut ClientDisk, cx: &mut Cx<'_>) -> Client {
    let mut client = Client::default();
    connect(disk, &mut client, cx);
    client
}

/// Starts over, with a new session.
fn connect(disk: &mut ClientDisk, client: &mut Client, cx: &mut Cx<'_>) {
    cx.rule("open a session");
    *client = Client { leader: client.leader, asked_us: cx.monotonic_us(), ..Client::default() };
    disk.requests += 1;
    cx.send(SERVICE, Message::Connect { request: disk.requests });
    cx.set_timer(Timer::Retry, cx.us(RETRY));
    cx.cancel_timer(Timer::Ping);
    cx.cancel_timer(Timer::Disconnect);
}

/// A message from the service.
pub fn on_message(disk: &mut ClientDisk, client: &mut Client, message: &Message, cx: &mut Cx<'_>) {
    match message {
        Message::Connected { request, session }
            if client.phase == Phase::Connecting && *request == disk.requests =>
        {
            client.session = Some(*session);
            hear(client, client.asked_us, cx);
            cx.set_timer(Timer::Ping, cx.us(PING));
            cx.say(|| format!("It now has session {session}, and volunteers."));
            create(disk, client, cx);
        }
        Message::Answer { request, answer } if *request == disk.requests => {
            handle_answer(disk, client, answer, cx)
        }
        Message::Pong { session, ping, sent_us, gone } if client.session == Some(*session) => {
            handle_pong(disk, client, (*ping, *sent_us), cx);
            if let Some(znode) = gone {
                handle_event(disk, client, *znode, cx);
            }
        }
        Message::Event { znode } => handle_event(disk, client, *znode, cx),
        Message::Expired { session } if client.session == Some(*session) => {
            cx.say(|| {
                format!("Its session {session} has expired, and its znode is gone. It starts over.")
            });
            connect(disk, client, cx);
        }
        Message::Written { id, taken, writes } => cx.reply(
            *id,
            if *taken {
                Outcome::Done(i64::from(*writes))
            } else {
                Outcome::Refused("a later leader has already written to the store")
            },
        ),
        _ => cx.say(|| "It no longer waits for this.".to_owned()),
    }
}

/// A client's timers.
pub fn on_timer(disk: &mut ClientDisk, client: &mut Client, timer: Timer, cx: &mut Cx<'_>) {
    match timer {
        Timer::Ping => ping(client, cx),
        Timer::Retry => retry(disk, client, cx),
        Timer::Disconnect => disconnect(client, cx),
        Timer::Session(_) => {}
    }
}

/// Makes a request in the session. It replaces one that is still open.
fn ask(disk: &mut ClientDisk, client: &mut Client, phase: Phase, what: Operation, cx: &mut Cx<'_>) {
    let Some(session) = client.session else { return connect(disk, client, cx) };
    disk.requests += 1;
    client.phase = phase;
    cx.send(SERVICE, Message::Request { session, request: disk.requests, what });
    cx.set_timer(Timer::Retry, cx.us(RETRY));
}

/// Step 1: "create znode z with both SEQUENCE and EPHEMERAL flags".
fn create(disk: &mut ClientDisk, client: &mut Client, cx: &mut Cx<'_>) {
    cx.rule("create a znode");
    client.znode = None;
    ask(disk, client, Phase::Creating, Operation::Create, cx);
}

/// Step 2: "let C be the children".
fn get_children(disk: &mut ClientDisk, client: &mut Client, cx: &mut Cx<'_>) {
    cx.rule("list the znodes");
    ask(disk, client, Phase::Looking, Operation::GetChildren, cx);
}

fn handle_answer(disk: &mut ClientDisk, client: &mut Client, answer: &Answer, cx: &mut Cx<'_>) {
    match (answer, client.phase) {
        (Answer::Created(znode), Phase::Creating) => {
            client.znode = Some(*znode);
            cx.say(|| format!("Its znode is n_{znode}. It checks whether that is the lowest."));
            get_children(disk, client, cx);
        }
        (Answer::Children(children), Phase::Looking) => handle_children(disk, client, children, cx),
        (Answer::Exists(true), Phase::SettingWatch(znode)) => {
            client.phase = Phase::Waiting(znode);
            cx.cancel_timer(Timer::Retry);
            cx.say(|| format!("It waits until n_{znode} is deleted."));
        }
        (Answer::Exists(false), Phase::SettingWatch(znode)) => {
            cx.say(|| format!("n_{znode} is already gone, so it looks again."));
            get_children(disk, client, cx);
        }
        _ => {}
    }
}

/// Step 3: lead if one's own znode is the lowest, else watch.
fn handle_children(
    disk: &mut ClientDisk,
    client: &mut Client,
    children: &[(u32, Znode)],
    cx: &mut Cx<'_>,
) {
    client.leader = children.first().map(|(_, data)| data.owner);
    let own = children.iter().filter(|(znode, data)| match client.znode {
        Some(mine) => *znode == mine,
        None => Some(data.session) == client.session,
    });
    let Some(mine) = own.map(|(znode, _)| *znode).next() else {
        cx.say(|| "It has no znode, so it creates one.".to_owned());
        return create(disk, client, cx);
    };
    client.znode = Some(mine);
    let lower = children.iter().map(|(znode, _)| *znode).filter(|znode| *znode < mine);
    let watched = if cx.on(WATCH_NEXT_LOWER) { lower.max() } else { lower.min() };
    match watched {
        None => {
            cx.rule("lead");
            client.phase = Phase::Leading;
            cx.cancel_timer(Timer::Retry);
            cx.say(|| format!("Its own n_{mine} is the lowest: it leads."));
        }
        Some(znode) => {
            cx.rule("watch the next lower znode");
            cx.say(|| format!("Its own n_{mine} is not the lowest, so it watches n_{znode}."));
            ask(disk, client, Phase::SettingWatch(znode), Operation::Exists(znode), cx);
        }
    }
}

/// The watched znode is gone: back to step 2. It may not have been the leader's.
fn handle_event(disk: &mut ClientDisk, client: &mut Client, znode: u32, cx: &mut Cx<'_>) {
    if client.watches() == Some(znode) {
        cx.rule("look again");
        cx.say(|| {
            format!(
                "n_{znode}, which it watched, is gone. It checks whether its own is now the lowest."
            )
        });
        get_children(disk, client, cx);
    }
}

/// A request was not answered in time. The client cannot tell whether it was carried out.
fn retry(disk: &mut ClientDisk, client: &mut Client, cx: &mut Cx<'_>) {
    cx.rule("look for the znode before trying again");
    cx.say(|| "No answer came. It cannot tell whether the request was carried out.".to_owned());
    match client.phase {
        Phase::Connecting => connect(disk, client, cx),
        Phase::Creating if !cx.on(FIND_OWN_ZNODE) => create(disk, client, cx),
        Phase::Creating | Phase::Looking | Phase::SettingWatch(_) => get_children(disk, client, cx),
        Phase::Waiting(_) | Phase::Leading => {}
    }
}

fn ping(client: &mut Client, cx: &mut Cx<'_>) {
    let Some(session) = client.session else { return };
    cx.rule("ping");
    client.pings += 1;
    cx.say(|| "It tells the service that it is alive.".to_owned());
    cx.send(
        SERVICE,
        Message::Ping {
            session,
            ping: client.pings,
            sent_us: cx.monotonic_us(),
            watches: client.watches(),
        },
    );
    cx.set_timer(Timer::Ping, cx.us(PING));
}

fn handle_pong(
    disk: &mut ClientDisk,
    client: &mut Client,
    (ping, sent_us): (u32, i64),
    cx: &mut Cx<'_>,
) {
    if ping <= client.answered {
        return;
    }
    client.answered = ping;
    if !hear(client, sent_us, cx) {
        return;
    }
    cx.say(|| "The service has heard from it, so its session is safe for now.".to_owned());
    let was_suspended = std::mem::take(&mut client.suspended);
    if was_suspended && client.phase == Phase::Leading {
        cx.say(|| "Its session is alive after all. It checks whether it still leads.".to_owned());
        get_children(disk, client, cx);
    }
}

/// The service renewed this session at some time after `sent_us`, by this client's clock. From then
/// on the session lasts at least its timeout. A client gives up after two thirds of it, as
/// ZooKeeper's does. Says whether that is still to come.
fn hear(client: &mut Client, sent_us: i64, cx: &mut Cx<'_>) -> bool {
    let travelled_us = u64::try_from(cx.monotonic_us().saturating_sub(sent_us)).unwrap_or(0);
    let patience_us = cx.us(SESSION_TIMEOUT) * 2 / 3;
    match patience_us.checked_sub(travelled_us) {
        Some(left_us) => cx.set_timer(Timer::Disconnect, left_us),
        None => disconnect(client, cx),
    }
    travelled_us <= patience_us
}

/// The session may be gone. A leader stops, if it follows the rule.
fn disconnect(client: &mut Client, cx: &mut Cx<'_>) {
    cx.rule("stop leading when disconnected");
    if cx.on(STEP_DOWN) {
        client.suspended = true;
        cx.say(|| "The service has been silent: the session may be gone, so it does not act as leader until it hears otherwise.".to_owned());
    } else {
        cx.say(|| {
            "The service has been silent: the session may be gone. It carries on regardless."
                .to_owned()
        });
    }
}

/// What a reader's client asks of this one.
pub fn on_command(
    disk: &mut ClientDisk,
    client: &mut Client,
    id: CommandId,
    command: Command,
    cx: &mut Cx<'_>,
) {
    match (command, client.znode, client.leader) {
        (Command::Work(value), Some(znode), _) if client.leads() => {
            cx.say(|| "It thinks it is the leader, so it writes.".to_owned());
            cx.send(SERVICE, Message::Write { znode, value, id });
        }
        (Command::Work(_), ..) => cx.reply(id, Outcome::Refused("this client does not lead")),
        (Command::WhoLeads, _, Some(leader)) => cx.reply(id, Outcome::Done(i64::from(leader.0))),
        (Command::WhoLeads, ..) => {
            cx.reply(id, Outcome::Refused("this client has not seen who leads"))
        }
        (Command::Resign, ..) => {
            cx.reply(id, Outcome::Done(0));
            cx.say(|| "It closes its session and joins the end of the queue.".to_owned());
            if let Some(session) = client.session {
                disk.requests += 1;
                cx.send(
                    SERVICE,
                    Message::Request { session, request: disk.requests, what: Operation::Close },
                );
            }
            connect(disk, client, cx);
        }
    }
}
