//! Judges a run by what users were told and what the stores hold. It never reads the design.

use crate::machine::crowd::TIMELY_US;
use crate::machine::database::QUERY_US;
use crate::machine::message::{Caller, Message, Reply, RequestId};
use crate::machine::service::TIMEOUT_US;
use crate::machine::user::{Asked, last_confirmed};
use crate::machine::{Disk, Machine, rows};
use crate::params::{INSISTENT, RUSH};
use crate::serving;
use crate::step::Record;
use crate::system::{Part, System, Trigger};
use engine::sim::sorted::SortedMap;
use engine::sim::{Assumption, Broken, Choice, Invariant, Liveness, NodeId, Transition, World};
use topics::common::sources::PLAYGROUND_LIMIT;
use topics::common::text::how_often;

pub type Cluster<'a> = engine::sim::Cluster<'a, Machine>;

/// The name of the invariant that a brief is about.
pub const PROMISE: &str = "promise";
/// The share of the crowd that must be served in time.
pub const SERVED_PERCENT_MIN: usize = 95;
/// The span of visits over which that share is taken.
const WINDOW_US: i64 = 3_000_000;
/// The length of the database's line at which its answers come after the timeout.
pub const LINE_MAX: usize = (TIMEOUT_US / QUERY_US) as usize;
/// How long after the last fault all must be well again.
const RECOVERY_US: u64 = 10_000_000;

pub const INVARIANTS: &[Invariant<Machine>] = &[
    Invariant {
        name: PROMISE,
        sentence: "What the brief promises.",
        check: |cluster, past| breach(cluster, past).map_or(Ok(()), Harm::broken),
    },
    Invariant {
        name: "honest-replies",
        sentence: "What is confirmed has been done, what is refused has not, and nobody is turned away without a reason.",
        check: |cluster, past| wrong_reply(cluster, past).map_or(Ok(()), Harm::broken),
    },
];

pub const ASSUMPTIONS: &[Assumption] =
    &[Assumption::durable_disks(PLAYGROUND_LIMIT), Assumption::no_duplicates(PLAYGROUND_LIMIT)];

pub const LIVENESS: &[Liveness] = &[
    Liveness::answers(|_, _| RECOVERY_US),
    Liveness::new(
        "work-ends",
        "The work on every request comes to an end.",
        |params, _| if params.on(INSISTENT) { serving::DEADLINE_US } else { RECOVERY_US },
        |world| {
            let cluster = world.cluster();
            in_progress(&cluster).next().is_none() && serving::insisting(&cluster).is_none()
        },
    ),
];

/// What the audit remembers, and no node knows.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Past {
    /// For each read, the latest change that was confirmed when it began.
    floors: SortedMap<RequestId, i32>,
    /// Whether there was a fault, or any timer has fired.
    is_troubled: bool,
    /// Whether anything has happened that [excuses](serving::is_excuse) an unserved request.
    pub has_excuse: bool,
}

impl Past {
    pub fn observe(&mut self, seen: &Transition<'_, Machine>) {
        let choice = seen.step().choice;
        self.is_troubled |=
            !matches!(choice, Choice::Deliver(_) | Choice::Command { .. } | Choice::Restart(_));
        self.has_excuse |= seen.params().on(INSISTENT) && serving::is_excuse(seen);

        let Choice::Command { node, .. } = choice else { return };
        let last = seen.disk(*node).and_then(|disk| disk.requests.last());
        if let Some(read) = last.filter(|asked| asked.trigger == Trigger::Read) {
            let latest = disks(seen).map(last_confirmed).max();
            self.floors.get_or_insert_with(read.id, || latest.unwrap_or(0));
        }
    }
}

/// Something that has gone wrong for a user.
pub struct Harm {
    pub user: NodeId,
    /// A few words for the picture.
    pub tag: String,
    pub says: String,
}

impl Harm {
    fn of(asked: &Asked, tag: &str, says: String) -> Option<Harm> {
        Some(Harm { user: asked.id.user, tag: tag.to_owned(), says })
    }

    fn broken(self) -> Result<(), Broken> {
        Err(Broken { nodes: vec![self.user], says: self.says })
    }
}

fn disks<'a>(cluster: &Cluster<'a>) -> impl Iterator<Item = &'a Disk> {
    cluster.ids().filter_map(|node| cluster.disk(node))
}

/// All requests but the crowd's.
pub fn requests<'a>(cluster: &Cluster<'a>) -> impl Iterator<Item = &'a Asked> {
    disks(cluster).flat_map(|disk| &disk.requests)
}

fn count(cluster: &Cluster<'_>, record: Record, order: RequestId) -> usize {
    disks(cluster).map(|disk| rows::count(&disk.rows, record, order)).sum()
}

/// The primary's value of the shared number.
pub fn stored(cluster: &Cluster<'_>, record: Record) -> Option<i32> {
    let disk = cluster.disk(System::of(cluster.params()).node(Part::Database)?)?;
    Some(rows::shared(&disk.rows, record))
}

/// The users' requests that have a job, or an entry that is still to be handed out.
fn in_progress(cluster: &Cluster<'_>) -> impl Iterator<Item = RequestId> {
    let jobs = cluster.up().flat_map(|(_, _, memory)| {
        memory.jobs.keys().map(|ticket| ticket.request).take_while(|id| !id.is_of_crowd())
    });
    let entries = disks(cluster).flat_map(|disk| &disk.feed).filter(|entry| !entry.is_done);
    jobs.chain(entries.map(|entry| entry.order))
}

/// Whether a job still waits for the answer to this call.
pub fn is_awaited(cluster: &Cluster<'_>, caller: Caller) -> bool {
    let mut jobs = cluster.up().filter_map(|(_, _, memory)| memory.jobs.get(&caller.ticket));
    jobs.any(|job| job.caller() == caller)
}

/// Whether nothing more will ever be done for a request.
fn is_settled(cluster: &Cluster<'_>, id: RequestId) -> bool {
    let waiting = cluster.memory(id.user).and_then(|memory| memory.waiting);
    let carries_it = |(_, message): (_, &Message)| match message {
        Message::Request(work) | Message::Deliver(work) => work.ticket.request == id,
        Message::Call(call) => call.job.work.ticket.request == id,
        _ => false,
    };
    waiting.is_none_or(|waiting| waiting.work.ticket.request != id)
        && in_progress(cluster).all(|other| other != id)
        && !cluster.messages().any(carries_it)
}

/// How the brief's promise is broken, if it is.
pub fn breach(cluster: &Cluster<'_>, past: &Past) -> Option<Harm> {
    let system = System::of(cluster.params());
    let mut all = requests(cluster);
    match system.shared() {
        Some((Record::Stock, tickets)) => oversold(cluster, tickets),
        Some((record, _)) => all.find_map(|asked| stale(asked, record, past)),
        None => all.find_map(|asked| not_once(cluster, asked, effect(system))),
    }
}

/// The row that each order must lead to, and the word for that.
fn effect(system: System) -> (Record, &'static str) {
    match system {
        System::Payments => (Record::Charge, "charged"),
        _ => (Record::Parcel, "shipped"),
    }
}

fn stale(asked: &Asked, record: Record, past: &Past) -> Option<Harm> {
    let Reply::Value(value) = asked.reply? else { return None };
    let floor = past.floors.get(&asked.id).filter(|floor| value < **floor)?;
    let noun = record.noun();
    let says = format!(
        "Request {} gets {noun} {value}, although {noun} {floor} was confirmed before it began.",
        asked.id
    );
    Harm::of(asked, &format!("got {value}, should be {floor}"), says)
}

fn oversold(cluster: &Cluster<'_>, tickets: i32) -> Option<Harm> {
    let sales = || requests(cluster).filter(|asked| asked.reply == Some(Reply::Confirmed));
    let one_too_many = sales().nth(tickets as usize)?;
    let sold = sales().count();
    let says = format!("{sold} sales are confirmed, and there were only {tickets} tickets.");
    Harm::of(one_too_many, &format!("{sold} of {tickets} sold"), says)
}

fn not_once(cluster: &Cluster<'_>, asked: &Asked, (record, done): (Record, &str)) -> Option<Harm> {
    let id = asked.id;
    let orders = count(cluster, Record::Order, id);
    let effects = count(cluster, record, id);

    let (tag, ending) = match (orders, effects) {
        (_, 2..) => (format!("{done} {}", how_often(effects as u32)), ""),
        (2.., _) => (format!("stored {}", how_often(orders as u32)), ", under different keys"),
        _ if orders == effects || !is_settled(cluster, id) => return None,
        (0, _) => (format!("{done} but not stored"), ", and nobody is working on it"),
        _ => (format!("stored but not {done}"), ", and nobody is working on it"),
    };
    Harm::of(asked, &tag, format!("Order {id} is {tag}{ending}."))
}

/// A reply that is untrue, or a request that is not served although nothing has failed.
pub fn wrong_reply(cluster: &Cluster<'_>, past: &Past) -> Option<Harm> {
    lie(cluster, past).or_else(|| serving::neglect(cluster, past))
}

/// A reply that the stores contradict, or a read that is refused for no reason.
fn lie(cluster: &Cluster<'_>, past: &Past) -> Option<Harm> {
    let may_refuse = past.is_troubled || System::of(cluster.params()).may_shed();
    requests(cluster).find_map(|asked| {
        let reply = asked.reply?;
        let truth = match (asked.trigger, reply) {
            (Trigger::Read, Reply::Refused) if !may_refuse => "nothing has failed".to_owned(),
            _ => contradiction(cluster, asked, reply)?,
        };
        let says = format!("Request {} was {reply}, but {truth}.", asked.id);
        Harm::of(asked, &format!("wrongly {reply}"), says)
    })
}

fn contradiction(cluster: &Cluster<'_>, asked: &Asked, reply: Reply) -> Option<String> {
    let system = System::of(cluster.params());
    if let Some((record, _)) = system.shared() {
        let held = stored(cluster, record)?;
        let is_wrong = match (asked.trigger, reply) {
            (Trigger::Change, Reply::Confirmed) => held < asked.value,
            (Trigger::Change, Reply::Refused) => held == asked.value,
            (Trigger::Order, Reply::Refused) => held > 0,
            _ => false,
        };
        return is_wrong.then(|| format!("the database has {} {held}", record.noun()));
    }

    let has = |record| count(cluster, record, asked.id) > 0;
    let truth = match reply {
        Reply::Confirmed if !has(Record::Order) => "the order is not stored",
        Reply::Confirmed if system == System::Payments && !has(Record::Charge) => {
            "the card is not charged"
        }
        Reply::Refused if has(Record::Order) => "the order is stored",
        Reply::Refused if has(Record::Charge) => "the card is charged",
        _ => return None,
    };
    Some(truth.to_owned())
}

/// How many percent of the crowd were served in time, among the latest visitors whose time is up.
pub fn served_percent(cluster: &Cluster<'_>) -> Option<usize> {
    let crowd = cluster.disk(System::of(cluster.params()).node(Part::Crowd)?)?;
    let now_us = cluster.world().now_us().cast_signed();
    let end_us = (now_us - TIMELY_US).min(cluster.params().us(RUSH).cast_signed());
    let window = end_us - WINDOW_US..end_us;

    let visits = || crowd.visits.iter().filter(|visit| window.contains(&visit.began_us));
    (100 * visits().filter(|visit| visit.is_served).count()).checked_div(visits().count())
}

/// How many calls wait for the database.
fn line(cluster: &Cluster<'_>) -> usize {
    cluster.up().map(|(_, _, memory)| memory.line.len()).sum()
}

/// How the system falls short under load, as a sentence without its period.
pub fn overload(cluster: &Cluster<'_>) -> Option<String> {
    match (served_percent(cluster), line(cluster)) {
        (Some(percent @ ..SERVED_PERCENT_MIN), _) => {
            Some(format!("{}% of reads are not served within 1 s", 100 - percent))
        }
        (_, calls @ LINE_MAX..) => Some(format!("{calls} calls wait for the database")),
        _ => None,
    }
}

/// A request that has no reply, or was refused although it could be served, as a sentence.
pub fn unserved(cluster: &Cluster<'_>) -> Option<String> {
    let with = |reply| requests(cluster).filter(move |asked| asked.reply == reply);
    if let Some(asked) = with(None).last() {
        return Some(format!("Request {} has no reply.", asked.id));
    }
    if let Some(asked) = with(Some(Reply::Error)).last() {
        return Some(format!("Request {} gets only an error.", asked.id));
    }

    let id = with(Some(Reply::Refused)).next()?.id;
    let Some((Record::Stock, tickets)) = System::of(cluster.params()).shared() else {
        return Some(format!("Request {id} was refused."));
    };
    let sold = with(Some(Reply::Confirmed)).count();
    let says = format!("Request {id} was refused, with only {sold} of {tickets} tickets sold.");
    (sold < tickets as usize).then_some(says)
}

fn unfinished(cluster: &Cluster<'_>) -> Option<String> {
    let id = in_progress(cluster).next()?;
    let mut jobs = cluster.up().flat_map(|(_, _, memory)| memory.jobs.keys());
    let how = if jobs.any(|job| job.request == id) { "running" } else { "not acknowledged" };
    Some(format!("The work on {id} is still {how}."))
}

/// What a run that has had its time still owes, as a sentence.
pub fn owed(world: &World) -> Option<String> {
    let cluster = world.cluster();
    let overload = overload(&cluster).map(|words| words + ".");
    overload
        .or_else(|| serving::overdue(&cluster))
        .or_else(|| unfinished(&cluster))
        .or_else(|| unserved(&cluster))
}
