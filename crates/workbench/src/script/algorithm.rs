//! A script behind the engine's [`Algorithm`].

use super::api::Message;
use super::node::{State, state};
use super::observer::{self, Ghost};
use super::{Handle, intern, show};
use crate::history::shown;
use crate::task::NO_ERROR;
use engine::sim::erased::{Effects, Input, Part, Payload};
use engine::sim::observe::Holders;
use engine::sim::{
    Algorithm, Assumption, Bindings, Broken, Cast, CommandCall, CommandSpec, Cuts, Env, EventMark,
    Exhibit, FactInfo, FastForward, InvariantInfo, ItemKind, Items, Layout, Liveness, MessageKind,
    Names, NodeId, NodeView, ParamSpec, Params, Role, Room, Status, Step, TimerInfo, Trace, World,
};
use std::any::Any;
use std::rc::Rc;

/// The memory of one cell of a value, with its share of the containers around it.
const CELL_BYTES: usize = 40;

impl Algorithm for Handle {
    fn commands(&self) -> Vec<CommandSpec> {
        self.task.requests.iter().map(|request| request.spec).collect()
    }
    fn parse(&self, call: &CommandCall) -> Result<(), String> {
        let request = self.task.requests.get(usize::from(call.command));
        request.ok_or("There is no such request here.")?.spec.check(&call.arguments)
    }
    fn answer(&self, number: i64) -> Option<String> {
        let answer = self.loaded.upgrade()?.answer(number);
        (answer != python::Value::None).then(|| shown(&answer))
    }

    fn blank(&self, env: &Env<'_>) -> Box<dyn Part> {
        Box::new(State::blank(self, env.me.0, env.nodes))
    }
    fn handle(
        &self,
        part: &mut dyn Part,
        input: Input<'_>,
        env: Env<'_>,
        effects: &mut Effects,
    ) -> Result<(), String> {
        if let Some((state, loaded)) =
            <dyn Any>::downcast_mut::<State>(part).zip(self.loaded.upgrade())
        {
            state.handle(&loaded, input, env.clock_us, effects);
        }
        Ok(())
    }
    fn crash(&self, part: &mut dyn Part) {
        if let Some(state) = <dyn Any>::downcast_mut::<State>(part) {
            state.crash();
        }
    }
    fn heap_bytes(&self, data: &dyn Any) -> Option<usize> {
        let of_node = data.downcast_ref::<State>().map(|state| state.node.cells());
        of_node.or_else(|| data.downcast_ref().map(Message::cells)).map(|cells| cells * CELL_BYTES)
    }

    fn kinds(&self) -> &'static [MessageKind] {
        self.kinds
    }
    fn kind(&self, payload: &dyn Payload) -> u16 {
        payload.downcast_ref::<Message>().map_or(0, |message| message.kind)
    }
    fn describe(&self, payload: &dyn Payload) -> String {
        payload
            .downcast_ref()
            .map_or_else(String::new, |message| show::describe(self.kinds, message))
    }
    fn label(&self, payload: &dyn Payload) -> String {
        payload.downcast_ref().map_or_else(String::new, |message| show::label(self.kinds, message))
    }
    fn timer(&self, code: u32) -> Option<TimerInfo> {
        let name = self.loaded.upgrade()?.handlers.timers.get(code as usize)?.name;
        Some(TimerInfo {
            name: intern(&format!("timer {name}")),
            action: intern(&format!("fire {name} now")),
        })
    }

    fn ghost(&self) -> Box<dyn Part> {
        Box::new(Ghost::default())
    }
    fn observe(&self, ghost: &mut dyn Part, world: &World, step: &Step<'_>) {
        if let Some(ghost) = <dyn Any>::downcast_mut::<Ghost>(ghost) {
            ghost.observe(self, world, step);
        }
    }
    fn invariants(&self) -> Vec<InvariantInfo> {
        let own = self
            .task
            .invariants
            .iter()
            .map(|one| InvariantInfo { name: one.name, sentence: one.sentence });
        own.chain([InvariantInfo { name: NO_ERROR, sentence: "No handler stops with an error." }])
            .collect()
    }
    fn check(&self, world: &World, asks: &dyn Fn(usize) -> bool) -> Option<(usize, Broken)> {
        observer::check(self.task, world, asks)
    }
    fn assumptions(&self) -> &'static [Assumption] {
        self.task.assumptions
    }
    fn clients_wait(&self) -> bool {
        true
    }
    fn liveness(&self) -> &'static [Liveness] {
        self.liveness
    }

    fn layout(&self, nodes: u16, _: &Params) -> Layout {
        Layout::ring(nodes)
    }
    fn cast(&self, _: u16, _: &Params) -> Cast {
        Cast::new(self.task.cast)
    }
    fn role(&self, world: &World, node: NodeId) -> Option<Role> {
        let state = state(world, node).filter(|_| world.status(node) != Status::Down)?;
        Some(show::role(&*self.loaded.upgrade()?, state))
    }
    fn view(&self, world: &World, node: NodeId) -> NodeView {
        let both = self.loaded.upgrade().zip(state(world, node));
        both.map_or_else(NodeView::default, |(loaded, state)| show::view(&loaded, state))
    }
    fn exhibits(&self, world: &World, _: &Trace) -> Vec<Exhibit> {
        self.loaded.upgrade().map_or_else(Vec::new, |loaded| show::exhibits(&loaded, world))
    }

    // A script has none of what follows.
    fn params(&self) -> &'static [ParamSpec] {
        &[]
    }
    fn names(&self, _: u16) -> Names {
        Names::default()
    }
    fn items(&self) -> &'static [ItemKind] {
        &[]
    }
    fn holds(&self, _: &World, _: NodeId) -> Vec<Items> {
        Vec::new()
    }
    fn carries(&self, _: &dyn Payload) -> Vec<Items> {
        Vec::new()
    }
    fn fast_forward(&self) -> Option<FastForward> {
        None
    }
    fn late_is_gone(&self, _: &Params) -> bool {
        false
    }
    fn tampered(&self, _: &dyn Payload, _: &Env<'_>) -> Option<Rc<dyn Payload>> {
        None
    }
    fn facts(&self) -> Vec<FactInfo> {
        Vec::new()
    }
    fn fact(&self, _: usize, _: &World, _: &Step<'_>, _: Option<&mut Holders>) -> Option<Bindings> {
        None
    }
    fn epoch(&self, _: &World, _: NodeId) -> Option<(&'static str, u64)> {
        None
    }
    fn cuts(&self) -> Cuts {
        Cuts::None
    }
    fn marks(&self) -> &'static str {
        ""
    }
    fn mark(&self, _: &World, _: &Step<'_>) -> Option<EventMark> {
        None
    }
    fn room(&self) -> Room {
        Room::Half
    }
}
