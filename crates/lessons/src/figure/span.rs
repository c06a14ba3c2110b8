//! What happens in a span of a run, as far as a space-time diagram tells it. Knows no pixels.

use engine::sim::{
    Choice, CommandSpec, Event, Flight, MessageKind, NodeId, Operation, Outcome, Status, Timeline,
    Tone, World,
};
use scenario::export::{returns_value, sentence};

/// Events that a span may have, drawn or not.
const EVENTS_MAX: u32 = 200_000;

/// What a message's arrow says.
#[derive(Clone, Copy, PartialEq)]
pub enum Words {
    /// Its word and its point, as on the stage.
    Short,
    /// All that it holds, as in the event log.
    Full,
    /// Its kind.
    Kind,
    /// Nothing.
    None,
}

/// What the author wants of a span.
pub struct Wanted {
    /// Its ends, both included, in virtual microseconds.
    pub span_us: (u64, u64),
    pub lanes: Vec<NodeId>,
    /// The kinds of message, by name.
    pub kinds: Vec<&'static str>,
    pub words: Words,
    /// The fields of nodes whose changes are written down.
    pub state: Vec<String>,
    /// The timers that are written down when they fire.
    pub timers: Vec<String>,
    /// Whether each of the two texts that an algorithm writes beside an event is wanted.
    pub marks: [bool; 2],
    pub requests: bool,
}

/// Something that gets a height in the diagram.
#[derive(Clone, Default)]
pub struct Moment {
    pub step: u64,
    pub time_us: u64,
    /// Its lane, unless it concerns them all or lies between them.
    pub lane: Option<usize>,
    /// What is written beside it, each with its class.
    pub notes: Vec<(&'static str, String)>,
    /// What its node is from here on, if that changes.
    pub status: Option<Status>,
    /// Which neighboring lanes are cut apart from here on, if that may change.
    pub cuts: Option<Vec<bool>>,
}

/// How a message's way ends.
#[derive(Clone, Copy, PartialEq)]
pub enum End {
    /// At this step.
    Delivered(u64),
    /// At this step.
    Lost(u64),
    /// Not within the span.
    Open,
}

impl End {
    pub fn step(self) -> Option<u64> {
        match self {
            End::Delivered(step) | End::Lost(step) => Some(step),
            End::Open => None,
        }
    }
}

/// A message between two lanes.
#[derive(Clone)]
pub struct Message {
    pub from: usize,
    pub to: usize,
    /// The step that sent it.
    pub cause: u64,
    pub sent_us: u64,
    pub end: End,
    pub kind: MessageKind,
    pub words: String,
}

/// A span of a run.
#[derive(Clone, Default)]
pub struct Span {
    /// Its ends, both included, in virtual microseconds.
    pub span_us: (u64, u64),
    /// The names of the lanes, and what their nodes are at first.
    pub lanes: Vec<(String, Status)>,
    /// Which neighboring lanes are cut apart at first.
    pub cuts: Vec<bool>,
    /// In the order of their steps.
    pub moments: Vec<Moment>,
    pub messages: Vec<Message>,
}

impl Span {
    /// Plays a run that has not begun, and keeps what is wanted.
    pub fn of(timeline: &mut Timeline, wanted: &Wanted) -> Result<Span, String> {
        let (from_us, to_us) = wanted.span_us;
        let busy = || {
            format!(
                "the run takes more than {EVENTS_MAX} events to get through this picture. Choose an earlier or shorter span."
            )
        };
        if from_us > 0
            && !timeline.play_to(from_us - 1, EVENTS_MAX).map_err(|why| why.to_string())?
        {
            return Err(busy());
        }
        let world = timeline.clock().world();
        let status = |node| if from_us == 0 { Status::Up } else { world.status(node) };
        let lanes = wanted.lanes.iter().map(|node| (world.names().title(*node), status(*node)));
        let mut span = Span {
            span_us: wanted.span_us,
            lanes: lanes.collect(),
            cuts: cuts(world, wanted),
            ..Span::default()
        };
        let mut states: Vec<Vec<String>> =
            wanted.lanes.iter().map(|node| state(world, *node, wanted)).collect();
        let mut answered: Vec<_> = answers(world).map(|operation| operation.id).collect();
        let mut left = EVENTS_MAX;
        while timeline.next_us().is_some_and(|next_us| next_us <= to_us) {
            left = left.checked_sub(1).ok_or_else(busy)?;
            let stepped = timeline.step().map_err(|why| why.to_string())?;
            let event = timeline.record().trace.last().filter(|event| event.time_us <= to_us);
            let Some(event) = event.filter(|_| stepped) else { break };
            let mut moment = span.moment(timeline, event, wanted);
            let world = timeline.clock().world();
            if let (Some(node), Some(before)) =
                (event.actor, moment.lane.and_then(|lane| states.get_mut(lane)))
            {
                let now = state(world, node, wanted);
                let is_start =
                    matches!(event.choice(), Some(Choice::Restart(_))) && moment.status.is_none();
                let changed = now.iter().filter(|field| !is_start && !before.contains(field));
                moment.notes.extend(changed.map(|field| ("state", field.clone())));
                *before = now;
            }
            if wanted.requests && moment.lane.is_some() {
                for operation in answers(world).filter(|one| Some(one.node) == event.actor) {
                    if !answered.contains(&operation.id) {
                        answered.push(operation.id);
                        let answer = answer(world, operation);
                        let note = match answer.as_str() {
                            // An "ok" that comes at once tells nothing.
                            "ok" if operation.invoked_us == event.time_us => continue,
                            // A request is also done when it ends in an error or a timeout.
                            "ok" if is_bad_news(world, event) => continue,
                            "ok" if matches!(event.choice(), Some(Choice::Fire(_))) => {
                                "done".to_owned()
                            }
                            _ => format!("answer: {answer}"),
                        };
                        moment.notes.push(("ask", note));
                    }
                }
            }
            span.moments.push(moment);
        }
        let world = timeline.clock().world();
        for flight in world.in_flight().filter(|flight| (from_us..to_us).contains(&flight.sent_us))
        {
            span.add(world, flight, End::Open, wanted);
        }
        span.drop_idle_moments();
        Ok(span)
    }

    /// What happens between two of its times, both included.
    pub fn part(&self, (from_us, to_us): (u64, u64)) -> Span {
        let mut part = Span { span_us: (from_us, to_us), ..self.clone() };
        for past in part.moments.extract_if(.., |moment| moment.time_us < from_us) {
            if let (Some(lane), Some(status)) = (past.lane, past.status) {
                part.lanes[lane].1 = status;
            }
            if let Some(cuts) = past.cuts {
                part.cuts = cuts;
            }
        }
        part.moments.retain(|moment| moment.time_us <= to_us);

        let has_step = |step: u64| part.moments.iter().any(|moment| moment.step == step);
        part.messages.retain_mut(|message| {
            let ends_here = message.end.step().is_some_and(has_step);
            if !ends_here {
                message.end = End::Open;
            }
            ends_here || has_step(message.cause)
        });
        part
    }

    /// Keeps only the moments that have a note, or at which a message begins or ends.
    pub fn drop_idle_moments(&mut self) {
        let messages = &self.messages;
        self.moments.retain(|Moment { step, notes, .. }| {
            let touches = |one: &Message| {
                one.cause == *step || [End::Delivered(*step), End::Lost(*step)].contains(&one.end)
            };
            !notes.is_empty() || messages.iter().any(touches)
        });
    }

    /// The moment of an event. Adds the message whose way it ends.
    fn moment(&mut self, timeline: &Timeline, event: &Event, wanted: &Wanted) -> Moment {
        let world = timeline.clock().world();
        let lane = wanted.lanes.iter().position(|node| Some(*node) == event.actor);
        let mut moment =
            Moment { step: event.step, time_us: event.time_us, lane, ..Moment::default() };
        let mut note = |class, text: &str| moment.notes.push((class, text.to_owned()));
        let mut turns = |class, text: &str, status| {
            note(class, text);
            moment.status = Some(status);
        };
        match (event.choice(), &event.message) {
            (Some(Choice::Deliver(_)), Some(flight)) => {
                self.add(world, flight, End::Delivered(event.step), wanted)
            }
            (Some(Choice::Drop(_)), Some(flight)) => {
                self.add(world, flight, End::Lost(event.step), wanted)
            }
            (
                Some(
                    Choice::Cut { .. } | Choice::Mend { .. } | Choice::Partition(_) | Choice::Heal,
                ),
                _,
            ) => {
                note("bad", &sentence(timeline, event));
                moment.cuts = Some(cuts(world, wanted));
            }
            (Some(Choice::Param { .. }), _) => note("soft", &sentence(timeline, event)),
            _ if lane.is_none() => {}
            (Some(Choice::Crash(_)), _) => turns("bad", "crashes", Status::Down),
            (Some(Choice::Wipe(_)), _) => turns("bad", "loses its disk", Status::Down),
            (Some(Choice::Pause(_)), _) => turns("bad", "pauses", Status::Paused),
            (Some(Choice::Resume(_)), _) => turns("soft", "resumes", Status::Up),
            (Some(Choice::Restart(_)), _) if event.time_us > 0 => {
                turns("soft", "restarts", Status::Up)
            }
            (Some(Choice::ClockJump { by_us, .. }), _) => {
                note("bad", &format!("clock jumps {:+} ms", by_us / 1_000))
            }
            (Some(Choice::Fire(timer)), _) => {
                let name = world.algorithm().timer(timer.code).map_or("", |info| info.name);
                if wanted.timers.iter().any(|wanted| wanted == name) {
                    note("soft", name);
                }
            }
            (Some(Choice::Command { call, .. }), _) if wanted.requests => {
                note("ask", &request(world, call))
            }
            _ => {}
        }
        if let Some(mark) = event.mark.as_ref().filter(|_| lane.is_some()) {
            for (text, _) in [&mark.above, &mark.below]
                .into_iter()
                .zip(wanted.marks)
                .filter(|(text, is)| *is && !text.is_empty())
            {
                // A stamp such as [1, 0, 2] stays on one line.
                moment.notes.push(("state", world.names().within(text).replace(", ", ",\u{a0}")));
            }
        }
        moment
    }

    fn add(&mut self, world: &World, flight: &Flight, end: End, wanted: &Wanted) {
        let (algorithm, payload) = (world.algorithm(), &*flight.payload);
        let lane = |node| wanted.lanes.iter().position(|lane| *lane == node);
        let kind = algorithm.kinds().get(usize::from(algorithm.kind(payload)));
        let (Some(from), Some(to), Some(kind)) = (lane(flight.id.from), lane(flight.id.to), kind)
        else {
            return;
        };
        if from == to || !wanted.kinds.contains(&kind.name) {
            return;
        }
        let words = world.names().within(&match wanted.words {
            Words::Short => algorithm.label(payload),
            Words::Full => algorithm.describe(payload),
            Words::Kind => kind.name.to_owned(),
            Words::None => String::new(),
        });
        let (cause, sent_us) = (flight.cause, flight.sent_us);
        self.messages.push(Message { from, to, cause, sent_us, end, kind: *kind, words });
    }
}

fn cuts(world: &World, wanted: &Wanted) -> Vec<bool> {
    let pairs = wanted.lanes.iter().zip(wanted.lanes.iter().skip(1));
    pairs.map(|(left, right)| world.is_cut(*left, *right) || world.is_cut(*right, *left)).collect()
}

/// The wanted fields of a node, each as "name: value".
fn state(world: &World, node: NodeId, wanted: &Wanted) -> Vec<String> {
    if wanted.state.is_empty() {
        return Vec::new();
    }
    let fields = world.algorithm().view(world, node).fields.into_iter();
    let fields = fields.filter(|field| wanted.state.iter().any(|name| name == field.name));
    fields.map(|field| format!("{}: {}", field.name, field.value)).collect()
}

fn answers(world: &World) -> impl Iterator<Item = &Operation> {
    world.operations().iter().filter(|operation| operation.done.is_some())
}

/// Whether an event is the arrival of a message that reports a failure.
fn is_bad_news(world: &World, event: &Event) -> bool {
    let algorithm = world.algorithm();
    let kind =
        |flight: &Flight| algorithm.kinds().get(usize::from(algorithm.kind(&*flight.payload)));
    event.message.as_ref().and_then(kind).is_some_and(|kind| kind.tone == Tone::Bad)
}

/// What a client asks: "write 7".
pub fn request(world: &World, call: &engine::sim::CommandCall) -> String {
    let commands = world.algorithm().commands();
    let Some(spec) = commands.get(usize::from(call.command)) else { return String::new() };
    let arguments =
        call.arguments.iter().zip(spec.arguments).enumerate().map(|(at, (value, (name, _)))| {
            let option = call.number(at).and_then(|number| {
                world.algorithm().options(name).get(usize::try_from(number).ok()?)
            });
            option.map_or_else(|| format!(" {value}"), |option| format!(" {option}"))
        });
    spec.name.replace('_', " ") + &arguments.collect::<String>()
}

/// What it is told: the value that it read, "ok", or "refused".
pub fn answer(world: &World, operation: &Operation) -> String {
    let commands = world.algorithm().commands();
    let is_read = |spec: &CommandSpec| returns_value(spec, &commands);
    match operation.done {
        Some((_, Outcome::Done(value)))
            if commands.get(usize::from(operation.call.command)).is_some_and(is_read) =>
        {
            value.to_string()
        }
        Some((_, Outcome::Done(_))) => "ok".to_owned(),
        Some((_, Outcome::Refused(_))) => "refused".to_owned(),
        None => "no answer".to_owned(),
    }
}

/// A time of the run: "185 ms", "1.25 s".
pub fn time(time_us: u64) -> String {
    let (number, unit) = match time_us {
        0..10_000 => (format!("{:.1}", time_us as f64 / 1e3), "ms"),
        10_000..1_000_000 => (format!("{:.0}.", time_us as f64 / 1e3), "ms"),
        _ => (format!("{:.3}", time_us as f64 / 1e6), "s"),
    };
    format!("{} {unit}", number.trim_end_matches('0').trim_end_matches('.'))
}
