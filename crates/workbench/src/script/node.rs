//! One node of a script: its state, and how an input runs its handlers.

use super::announced::{self, Announced};
use super::api::{self, Api, Message, Wishes};
use super::{Handle, Loaded, show};
use crate::history::label;
use crate::limits::{
    ANNOUNCED_CELLS_MAX, BATCH_CELLS_MAX, CALL_FUEL, FUEL_GAIN_MAX, FUEL_PER_MS, RUN_FUEL_MAX,
    SEND_FUEL,
};
use crate::task::Due;
use engine::sim::erased::{Effects, Input};
use engine::sim::{Argument, ArgumentKind, CommandCall, CommandId, NodeId, Outcome, World};
use python::{At, Call, Mistake, Node, Ran, Value};
use std::cell::OnceCell;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// A node as the engine keeps it. An error is part of it, so a search finds the shortest way to one.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct State {
    pub node: Node,
    /// The error that has stopped it, until it restarts.
    pub mistake: Option<Rc<Mistake>>,
    pub announced: Announced,
    pub notes: Notes,
}

/// What is kept beside a node's state, and does not tell one state from another.
#[derive(Clone)]
pub struct Notes {
    pub handle: Handle,
    /// The fuel that it has used in this run.
    fuel: u64,
    /// Whether its error is that of a limit on amounts.
    pub is_too_large: bool,
    /// Its last step, in a recorded run.
    handled: Option<Rc<Handled>>,
    /// The attribute that it changed last, in a recorded run.
    pub latest: Option<Rc<str>>,
    /// What it would answer to `read`, once that is known.
    read: OnceCell<Option<Value>>,
}

impl PartialEq for Notes {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Hash for Notes {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl fmt::Debug for Notes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Notes").finish_non_exhaustive()
    }
}

/// What a node did in one step.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Handled {
    /// The handlers that ran.
    pub handlers: Vec<String>,
    /// The lines that ran.
    pub lines: Vec<u32>,
    /// What it printed.
    pub printed: Vec<String>,
    /// What changed in the node.
    pub changes: Vec<Change>,
    /// The error that stopped it.
    pub mistake: Option<Mistake>,
}

/// An attribute that a step has changed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Change {
    /// "node.disk.term".
    pub name: String,
    /// `None` if it was not set.
    pub before: Option<String>,
    /// Its new value.
    pub after: String,
}

pub fn state(world: &World, node: NodeId) -> Option<&State> {
    world.slot(node)?.part().downcast_ref()
}

/// The last step of a node in a recorded run; `None` if that ran no handler.
pub fn handled(world: &World, node: NodeId) -> Option<Rc<Handled>> {
    state(world, node)?.notes.handled.clone()
}

impl State {
    pub fn blank(handle: &Handle, id: u16, count: u16) -> Self {
        let notes = Notes {
            handle: handle.clone(),
            fuel: 0,
            is_too_large: false,
            handled: None,
            latest: None,
            read: OnceCell::new(),
        };
        State { node: Node::new(id, count), mistake: None, announced: Announced::default(), notes }
    }

    pub fn crash(&mut self) {
        self.node.crash();
        self.notes.handled = None;
        self.notes.latest = None;
    }

    /// Runs the handlers for an input.
    pub fn handle(
        &mut self,
        loaded: &Loaded,
        input: Input<'_>,
        clock_us: i64,
        effects: &mut Effects,
    ) {
        let before = effects.is_listening().then(|| self.node.clone());
        let clock_ms = clock_us.div_euclid(1_000);
        let gain = match loaded.task.workload {
            // A workload may ask for much in no time.
            Some(_) => FUEL_GAIN_MAX,
            None => (clock_ms.max(0).cast_unsigned() * FUEL_PER_MS).min(FUEL_GAIN_MAX),
        };
        let mut step = Step {
            loaded,
            effects,
            handled: Handled::default(),
            fuel_max: RUN_FUEL_MAX + gain,
            clock_ms,
            batch: None,
        };
        let handlers = &loaded.handlers;
        match input {
            Input::Start | Input::Restart => {
                self.mistake = None;
                let skipped = usize::from(matches!(input, Input::Restart));
                for function in handlers.starts.into_iter().skip(skipped).flatten() {
                    self.run(&mut step, Call::of(function), None);
                }
            }
            Input::Message(from, payload) => {
                let Some(Message { kind, fields }) = payload.downcast_ref() else { return };
                let call = Call::of(handlers.messages[usize::from(*kind)].function);
                self.run(
                    &mut step,
                    Call { positional: &[Value::Int(from.0.into())], named: fields, ..call },
                    None,
                );
            }
            Input::Timer(code) => {
                self.run(&mut step, Call::of(handlers.timers[code as usize].function), None)
            }
            // A script is no store.
            Input::Customer(..) => {}
            Input::Command(id, asked)
                if let Some(single) = loaded.task.requests[usize::from(asked.command)].batch_of =>
            {
                self.run_batch(&mut step, id, single, asked);
            }
            Input::Command(id, asked) => {
                let index = usize::from(asked.command);
                let request = &loaded.task.requests[index];
                let numbers = asked.arguments.iter().map(|argument| match argument {
                    Argument::Number(number) => Value::Int(*number),
                    Argument::Text(text) => Value::text(text),
                });
                let given = [api::request(self.node.id, id)].into_iter().chain(numbers);
                let given: Vec<Value> =
                    given.chain(request.is_labeled.then(|| label(id))).collect();
                let call = Call { positional: &given, ..Call::of(handlers.requests[index]) };
                self.run(&mut step, call, (request.due == Due::AtOnce).then_some(id));
            }
        }
        self.notes.read = OnceCell::new();
        if let Some(before) = before {
            self.note(step, &before);
        }
    }

    /// Runs the handler of the `single` request for each number of a series, as far as those are valid
    /// arguments. The answer is a dict from each number to its answer.
    fn run_batch(
        &mut self,
        step: &mut Step<'_>,
        id: CommandId,
        single: usize,
        asked: &CommandCall,
    ) {
        let loaded = step.loaded;
        let [(_, ArgumentKind::Number { max, .. })] = loaded.task.requests[single].spec.arguments
        else {
            return;
        };
        let [first, count, stride] = [0, 1, 2].map(|index| asked.number(index).unwrap_or(0));
        let series = (0..count).map(|place| first + place * stride);
        let numbers = series.take_while(|number| number <= max).map(Value::Int);

        step.batch = Some(Batch::default());
        for number in numbers.clone() {
            // The page shows the lines of the last call.
            step.handled = Handled::default();
            let given = [api::request(self.node.id, id), number];
            let call = Call { positional: &given, ..Call::of(loaded.handlers.requests[single]) };
            self.run(step, call, Some(id));
            if self.mistake.is_some() {
                return;
            }
        }

        let answers = step.batch.take().unwrap_or_default().answers;
        let answer = Value::Dict(numbers.zip(answers).collect());
        step.effects.reply(id, Outcome::Done(loaded.number_of(answer)));
    }

    /// Runs one handler, which must answer the request `due`.
    fn run(&mut self, step: &mut Step<'_>, call: Call<'_>, due: Option<CommandId>) {
        if self.mistake.is_some() {
            return;
        }
        let Step { loaded, effects, handled, fuel_max, clock_ms, batch } = step;
        let call = Call { is_traced: effects.is_listening(), ..call };
        let choose = &mut |among| effects.choose(among);
        let (ran, mut wishes) = loaded.call(&mut self.node, call, *clock_ms, choose);
        self.notes.fuel += cost(&ran, &wishes);
        self.notes.is_too_large =
            ran.is_too_large || wishes.is_too_large || self.notes.fuel > *fuel_max;
        let signature = || loaded.program.functions().nth(call.function);
        if call.is_traced {
            handled.handlers.extend(signature().map(|signature| signature.name.clone()));
            handled.lines.extend(ran.lines);
            handled.printed.extend(ran.printed);
        }
        let at_its_head =
            |says: String| Some(Mistake::new(signature().map_or(At::START, |one| one.at), says));
        let mistake = match ran.outcome {
            Err(mistake) => Some(mistake),
            _ if !self.announce(loaded, &mut wishes, effects) => {
                self.notes.is_too_large = true;
                at_its_head(format!("A node announces at most {ANNOUNCED_CELLS_MAX} values in one run."))
            }
            _ if self.notes.fuel > *fuel_max => at_its_head(format!(
                "This node has taken the {fuel_max} steps that it may take in one run of this length. This call took {}, and each value in the attributes that a call uses costs about two. Make fewer calls, or keep less.",
                ran.fuel
            )),
            _ if due.is_some_and(|id| wishes.answers.iter().all(|(answered, _)| *answered != id)) => {
                at_its_head("This request must be answered at once: call `reply` before this function returns.".to_owned())
            }
            _ => match batch.as_mut().zip(due) {
                Some((batch, id)) => batch.take_answer(id, &mut wishes).err().and_then(at_its_head),
                None => None,
            },
        };
        match mistake {
            Some(mistake) => self.mistake = Some(Rc::new(mistake)),
            None => loaded.grant(wishes, effects),
        }
    }

    /// Takes in a handler's announcements, and returns whether they are within the limit.
    fn announce(&mut self, loaded: &Loaded, wishes: &mut Wishes, effects: &mut Effects) -> bool {
        std::mem::take(&mut wishes.announcements).into_iter().all(|new| {
            let (known, words) = (
                self.announced.count(),
                effects.is_listening().then(|| announced::describe(loaded.task, &new)),
            );
            self.announced.add(loaded.task, self.node.id, new);
            let is_new = self.announced.count() > known;
            words
                .into_iter()
                .filter(|_| is_new)
                .for_each(|words| effects.say(|| format!("It announces {words}.")));
            !is_new || self.announced.cells() <= ANNOUNCED_CELLS_MAX
        })
    }

    /// Keeps what the page shows of a step.
    fn note(&mut self, Step { loaded, effects, mut handled, .. }: Step<'_>, before: &Node) {
        for (prefix, old, new) in [
            ("node.", &before.memory, &self.node.memory),
            ("node.disk.", &before.disk, &self.node.disk),
        ] {
            for (attribute, value) in
                new.iter().filter(|(attribute, value)| old.get(*attribute) != Some(value))
            {
                let name = loaded.attributes[attribute];
                let (before, after) = show::change(old.get(attribute), value);
                if name != "role" {
                    self.notes.latest = Some(format!("{name} = {after}").into());
                }
                handled.changes.push(Change { name: [prefix, name].concat(), before, after });
            }
        }
        if let Some(old) = show::role_name(loaded, before)
            && let Some(new) = show::role_name(loaded, &self.node).filter(|new| *new != old)
        {
            effects.say(|| format!("It becomes {new}."));
        }
        handled.printed.iter().for_each(|line| effects.say(|| line.clone()));
        handled.mistake = self.mistake.as_deref().cloned();
        self.notes.handled = Some(Rc::new(handled));
    }

    /// What a client would be told if it asked for the request with this index now. The node does
    /// not notice. Only tasks without a clock ask this.
    pub fn would_answer(&self, loaded: &Loaded, request: usize) -> Option<Value> {
        let ask = || {
            let id = CommandId { client: u16::MAX, k: 0 };
            let given = [api::request(self.node.id, id)];
            let call = Call { positional: &given, ..Call::of(loaded.handlers.requests[request]) };
            let (_, wishes) = loaded.call(&mut self.node.clone(), call, 0, &mut |_| 0);
            wishes.answers.into_iter().find(|(answered, _)| *answered == id)?.1
        };
        self.notes.read.get_or_init(ask).clone()
    }
}

struct Step<'a> {
    loaded: &'a Loaded,
    effects: &'a mut Effects,
    handled: Handled,
    /// The fuel that the node may have used by now.
    fuel_max: u64,
    clock_ms: i64,
    batch: Option<Batch>,
}

/// The answers of a batch so far. A refusal counts as `None`.
#[derive(Default)]
struct Batch {
    answers: Vec<Value>,
    cells: usize,
}

impl Batch {
    /// Keeps a handler's answer from the client until the batch is done. The error is a sentence.
    fn take_answer(&mut self, id: CommandId, wishes: &mut Wishes) -> Result<(), String> {
        let first = wishes.answers.iter().find(|(answered, _)| *answered == id);
        let answer = first.and_then(|(_, answer)| answer.clone()).unwrap_or_default();
        wishes.answers.retain(|(answered, _)| *answered != id);

        self.cells += answer.cells();
        if self.cells > BATCH_CELLS_MAX {
            return Err(format!("The answers to one batch hold at most {BATCH_CELLS_MAX} values."));
        }
        self.answers.push(answer);
        Ok(())
    }
}

fn cost(ran: &Ran, wishes: &Wishes) -> u64 {
    CALL_FUEL + u64::from(ran.fuel) + SEND_FUEL * wishes.sends.len() as u64
}

impl Loaded {
    fn call(
        &self,
        node: &mut Node,
        call: Call<'_>,
        clock_ms: i64,
        choose: &mut dyn FnMut(u32) -> u32,
    ) -> (Ran, Wishes) {
        let mut api = Api {
            loaded: self,
            me: node.id,
            nodes: node.count,
            choose,
            clock_ms,
            ways: 1,
            wishes: Wishes::default(),
        };
        let ran = self.program.call(call, Some(node), &mut api);
        self.spend(cost(&ran, &api.wishes));
        self.count_calls(1, ran.fuel);
        (ran, api.wishes)
    }

    fn grant(&self, Wishes { sends, timers, answers, .. }: Wishes, effects: &mut Effects) {
        for (to, message) in sends {
            effects.send(NodeId(to), message);
        }
        for (code, between_us) in timers {
            match between_us {
                Some((least_us, most_us)) => effects.set_timer(code, least_us, most_us),
                None => effects.cancel_timer(code),
            }
        }
        for (id, answer) in answers {
            let outcome = answer.map(|answer| Outcome::Done(self.number_of(answer)));
            effects.reply(id, outcome.unwrap_or(Outcome::Refused("The script refused it.")));
        }
    }
}
