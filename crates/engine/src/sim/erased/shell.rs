//! The typed shell that makes an [`Algorithm`] of a protocol.

use super::{Algorithm, Effects, Env, FactInfo, Input, InvariantInfo, Part, PartsOf, Payload};
use crate::sim::customers::{EQUIPMENT, Equipment, picture};
use crate::sim::free_play::{Aftermath, Answer, Sequel, Work};
use crate::sim::observe::{Broken, Cluster, Cuts, Holders, Observation, Observe, Transition};
use crate::sim::protocol::{Commands, Context, Messages, Node, Timers};
use crate::sim::{
    Bindings, CommandCall, CommandSpec, EventMark, Exchange, NodeId, ParamSpec, Params, Step,
    Trace, World, limits, observe,
};
use crate::view::scene::{Gauge, Scene, Staging};
use crate::view::{
    Cast, Exhibit, FastForward, ItemKind, Items, Layout, MessageKind, Names, NodeView, Role, Room,
    TimerInfo,
};
use std::any::Any;
use std::marker::PhantomData;
use std::rc::Rc;

/// The typed shell around a protocol. A value of it is a `&'static dyn Algorithm`.
pub struct Erased<P>(PhantomData<fn() -> P>);

impl<P> Erased<P> {
    /// The shell, for the catalogue: `static RAFT: Erased<Raft> = Erased::new();`
    pub const fn new() -> Self {
        Erased(PhantomData)
    }
}

/// Removes the kinds with a count of zero.
fn some(mut items: Vec<Items>) -> Vec<Items> {
    items.retain(|items| items.count > 0);
    items
}

fn named(mut exhibits: Vec<Exhibit>, world: &World) -> Vec<Exhibit> {
    exhibits.iter_mut().for_each(|exhibit| exhibit.put_names(world.names()));
    exhibits
}

fn named_scene(mut scene: Scene, world: &World) -> Scene {
    // A scene has its cast's names already, and may be made in every frame.
    if !world.display_names.is_empty() {
        scene.put_names(world.names());
    }
    scene
}

fn index_of_kind(kinds: &[MessageKind], name: Option<&str>) -> u16 {
    let place = kinds.iter().position(|kind| Some(kind.name) == name);
    debug_assert!(place.is_some(), "the kind {name:?} is not among the declared ones");
    limits::narrow(place.unwrap_or_default())
}

impl<P> Default for Erased<P> {
    fn default() -> Self {
        Self::new()
    }
}

impl<P: Observe> Algorithm for Erased<P> {
    fn params(&self) -> &'static [ParamSpec] {
        P::PARAMS
    }
    fn events_version(&self) -> u16 {
        P::EVENTS_VERSION
    }
    fn plain_names(&self) -> &'static [crate::sim::PlainName] {
        P::PLAIN_NAMES
    }
    fn commands(&self) -> Vec<CommandSpec> {
        P::Command::COMMANDS.iter().map(|request| request.spec).collect()
    }
    fn options(&self, argument: &str) -> &'static [&'static str] {
        let found = P::Command::OPTIONS.iter().find(|(name, _)| *name == argument);
        found.map_or(&[], |(_, options)| options)
    }
    fn kinds(&self) -> &'static [MessageKind] {
        P::Message::KINDS
    }

    fn layout(&self, nodes: u16, params: &Params) -> Layout {
        P::layout(nodes, params)
    }

    fn names(&self, nodes: u16) -> Names {
        Names::new(P::clients(nodes))
    }

    fn cast(&self, nodes: u16, params: &Params) -> Cast {
        P::cast(nodes, params)
    }

    fn items(&self) -> &'static [ItemKind] {
        P::ITEMS
    }

    fn holds(&self, world: &World, node: NodeId) -> Vec<Items> {
        some(P::holds(&Cluster::new(world), node))
    }

    fn carries(&self, payload: &dyn Payload) -> Vec<Items> {
        some(payload.downcast_ref::<P::Message>().map_or_else(Vec::new, P::carries))
    }

    fn staging(&self, nodes: u16, params: &Params) -> Staging {
        let of_places = P::STORE.and_then(|_| picture::staging(self, nodes, params));
        of_places.unwrap_or_else(|| P::staging(nodes, params))
    }

    fn scene(&self, world: &World, trace: &Trace, now_us: u64) -> Scene {
        if let Some(of_places) = P::STORE.and_then(|_| picture::scene(world)) {
            return of_places;
        }
        let scene = |ghost| P::scene(&Cluster::new(world), ghost, trace, now_us);
        named_scene(world.ghost::<P>().map_or_else(Scene::default, scene), world)
    }

    fn gauges(&self, world: &World) -> Vec<Gauge> {
        world.ghost::<P>().map_or_else(Vec::new, |ghost| P::gauges(&Cluster::new(world), ghost))
    }

    fn fast_forward(&self) -> Option<FastForward> {
        P::FAST_FORWARD
    }

    fn late_is_gone(&self, params: &Params) -> bool {
        P::late_is_gone(params)
    }

    fn may_matter_later(&self, payload: &dyn Payload, sender: &dyn Part, params: &Params) -> bool {
        let sender = <dyn Any>::downcast_ref::<PartsOf<P>>(sender);
        payload.downcast_ref().zip(sender).is_none_or(|(message, sender)| {
            P::may_matter_later(message, sender.volatile.as_ref(), params)
        })
    }

    fn tampered(&self, payload: &dyn Payload, sender: &Env<'_>) -> Option<Rc<dyn Payload>> {
        Some(Rc::new(P::tampered(payload.downcast_ref()?, sender)?))
    }

    fn is_reliable(&self, payload: &dyn Payload) -> bool {
        payload.downcast_ref().is_some_and(P::is_reliable)
    }

    fn overtakes(&self, payload: &dyn Payload, params: &Params) -> bool {
        payload.downcast_ref().is_some_and(|message| P::overtakes(message, params))
    }

    fn blank(&self, env: &Env<'_>) -> Box<dyn Part> {
        Box::new(PartsOf::<P> { stable: P::blank_disk(env), volatile: None })
    }

    fn wiped(&self, env: &Env<'_>) -> Box<dyn Part> {
        Box::new(PartsOf::<P> { stable: P::wiped_disk(env), volatile: None })
    }

    fn handle(
        &self,
        part: &mut dyn Part,
        input: Input<'_>,
        env: Env<'_>,
        effects: &mut Effects,
    ) -> Result<(), String> {
        let Some(parts) = <dyn Any>::downcast_mut::<PartsOf<P>>(part) else { return Ok(()) };
        let mut cx = Context::<P> { env, effects, protocol: PhantomData };
        match input {
            Input::Start => parts.volatile = Some(P::on_start(&mut parts.stable, &mut cx)),
            Input::Restart => parts.volatile = Some(P::on_restart(&mut parts.stable, &mut cx)),
            Input::Message(from, payload) => {
                if let (Some(volatile), Some(message)) =
                    (&mut parts.volatile, payload.downcast_ref())
                {
                    P::on_message(
                        &mut Node { stable: &mut parts.stable, volatile },
                        from,
                        message,
                        &mut cx,
                    );
                }
            }
            Input::Timer(code) => {
                if let (Some(volatile), Some((timer, _))) =
                    (&mut parts.volatile, P::Timer::of_code(code))
                {
                    P::on_timer(&mut Node { stable: &mut parts.stable, volatile }, timer, &mut cx);
                }
            }
            Input::Command(id, call) => {
                let command = P::Command::parse(call)?;
                if let Some(volatile) = &mut parts.volatile {
                    P::on_command(
                        &mut Node { stable: &mut parts.stable, volatile },
                        id,
                        &command,
                        &mut cx,
                    );
                }
            }
            Input::Customer(id, writes) => {
                if let Some(volatile) = &mut parts.volatile {
                    let mut node = Node { stable: &mut parts.stable, volatile };
                    P::on_customer(&mut node, id, writes, &mut cx);
                }
            }
        }
        Ok(())
    }

    fn wanted_timers(&self, part: &dyn Part, env: Env<'_>, effects: &mut Effects) {
        if let Some(PartsOf::<P> { stable, volatile: Some(volatile) }) = part.downcast_ref() {
            P::wanted_timers(
                stable,
                volatile,
                &mut Context { env, effects, protocol: PhantomData },
            );
        }
    }

    fn crash(&self, part: &mut dyn Part) {
        if let Some(parts) = <dyn Any>::downcast_mut::<PartsOf<P>>(part) {
            parts.volatile = None;
        }
    }

    fn parse(&self, call: &CommandCall) -> Result<(), String> {
        P::Command::parse(call).map(|_| ())
    }

    fn kind(&self, payload: &dyn Payload) -> u16 {
        let name = payload.downcast_ref().map(|message: &P::Message| message.kind().name);
        index_of_kind(P::Message::KINDS, name)
    }

    fn describe(&self, payload: &dyn Payload) -> String {
        payload.downcast_ref().map_or_else(String::new, P::Message::describe)
    }

    fn label(&self, payload: &dyn Payload) -> String {
        payload.downcast_ref().map_or_else(String::new, P::Message::label)
    }

    fn timer(&self, code: u32) -> Option<TimerInfo> {
        P::Timer::of_code(code).map(|(_, info)| info)
    }

    fn ghost(&self) -> Box<dyn Part> {
        Box::new(P::Ghost::default())
    }

    fn observe(&self, ghost: &mut dyn Part, world: &World, step: &Step<'_>) {
        if let Some(ghost) = <dyn Any>::downcast_mut(ghost) {
            P::observe(ghost, &Transition::new(world, step));
        }
    }

    fn invariants(&self) -> Vec<InvariantInfo> {
        P::INVARIANTS.iter().map(|i| InvariantInfo { name: i.name, sentence: i.sentence }).collect()
    }

    fn check(&self, world: &World, asks: &dyn Fn(usize) -> bool) -> Option<(usize, Broken)> {
        let ghost = world.ghost::<P>()?;
        let cluster = Cluster::new(world);
        let mut asked = P::INVARIANTS.iter().enumerate().filter(|(index, _)| asks(*index));
        asked.find_map(|(index, invariant)| {
            (invariant.check)(&cluster, ghost).err().map(|broken| (index, broken))
        })
    }

    fn facts(&self) -> Vec<FactInfo> {
        P::FACTS
            .iter()
            .map(|f| FactInfo { name: f.name, sentence: f.sentence, mark: f.mark })
            .collect()
    }

    fn fact(
        &self,
        index: usize,
        world: &World,
        step: &Step<'_>,
        holders: Option<&mut Holders>,
    ) -> Option<Bindings> {
        let seen = Observation::new(world, step, world.ghost::<P>()?);
        observe::ask(P::FACTS.get(index)?, &seen, holders)
    }

    fn true_facts(
        &self,
        world: &World,
        step: &Step<'_>,
        holders: &mut [Holders],
    ) -> Vec<(usize, Bindings)> {
        let mut found = Vec::new();
        let Some(ghost) = world.ghost::<P>() else { return found };
        let seen = Observation::new(world, step, ghost);
        let few = P::STORE.filter(|_| world.has_customers()).map(|store| store.facts);
        for (index, (fact, holders)) in P::FACTS.iter().zip(holders).enumerate() {
            if few.is_none_or(|names| names.contains(&fact.name))
                && let Some(bindings) = observe::ask(fact, &seen, Some(holders))
            {
                found.push((index, bindings));
            }
        }
        found
    }

    fn role(&self, world: &World, node: NodeId) -> Option<Role> {
        Some(self.own_role(world, node)?.troubled(P::trouble(&Cluster::new(world), node)))
    }

    fn own_role(&self, world: &World, node: NodeId) -> Option<Role> {
        let parts = world.parts::<P>(node)?;
        Some(P::role(&parts.stable, parts.volatile.as_ref()?).named_by(|| world.names()))
    }

    fn epoch(&self, world: &World, node: NodeId) -> Option<(&'static str, u64)> {
        let parts = world.parts::<P>(node)?;
        P::epoch(&parts.stable, parts.volatile.as_ref()?)
    }

    fn marks(&self) -> &'static str {
        P::MARKS
    }

    fn mark(&self, world: &World, step: &Step<'_>) -> Option<EventMark> {
        P::mark(&Observation::new(world, step, world.ghost::<P>()?))
    }

    fn view(&self, world: &World, node: NodeId) -> NodeView {
        P::view(&Cluster::new(world), node).named_by(world.names())
    }

    fn exhibits(&self, world: &World, trace: &Trace) -> Vec<Exhibit> {
        let exhibits = |ghost| P::exhibits(&Cluster::new(world), ghost, trace);
        named(world.ghost::<P>().map_or_else(Vec::new, exhibits), world)
    }

    fn cuts(&self) -> Cuts {
        P::CUTS
    }

    fn room(&self) -> Room {
        P::ROOM
    }

    fn answer(&self, number: i64) -> Option<String> {
        <P as Observe>::answer(number)
    }

    fn is_vital(&self, world: &World, node: NodeId) -> bool {
        P::is_vital(&Cluster::new(world), node)
    }

    fn exchange(&self, payload: &dyn Payload) -> Option<Exchange> {
        payload.downcast_ref().and_then(P::exchange)
    }

    fn shortfall(&self, world: &World) -> Option<String> {
        P::shortfall(&Cluster::new(world), world.ghost::<P>()?)
    }

    fn amounts(&self, world: &World) -> Option<String> {
        P::amounts(&Cluster::new(world), world.ghost::<P>()?)
    }

    fn request_in_words(&self, call: &CommandCall) -> Option<String> {
        P::Command::parse(call).ok()?.in_words()
    }

    fn has_free_play(&self) -> bool {
        P::FREE_PLAY.is_some()
    }

    fn consequence(&self, sequel: Sequel<'_>) -> Option<Answer> {
        P::FREE_PLAY?.answer(&Aftermath::of(sequel)?)
    }

    fn patience_ms(&self, params: &Params) -> u32 {
        P::FREE_PLAY.map_or(0, |free_play| (free_play.patience_ms)(params))
    }

    fn next_work(&self, world: &World) -> Work {
        match (P::FREE_PLAY, world.ghost::<P>()) {
            _ if world.has_customers() => Work::Ongoing,
            (Some(free_play), Some(ghost)) => (free_play.next_work)(&Cluster::new(world), ghost),
            _ => Work::Ongoing,
        }
    }

    fn store(&self) -> Option<&'static crate::sim::customers::Store> {
        P::STORE
    }

    fn equipment(&self) -> Option<&'static Equipment> {
        const { if P::STORE.is_some() { Some(&EQUIPMENT) } else { None } }
    }

    fn tuning(&self) -> crate::sim::Tuning {
        P::TUNING
    }

    fn assumptions(&self) -> &'static [crate::sim::Assumption] {
        P::ASSUMPTIONS
    }

    fn liveness(&self) -> &'static [crate::sim::Liveness] {
        P::LIVENESS
    }
}
