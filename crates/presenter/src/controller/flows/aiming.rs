//! A verb in the reader's hand, from its press until it meets a target. Only Drop concerns time: it
//! brings the messages into view and holds them still, or plays on until there is one.

use crate::action::{PointerTool, StageMode, Tab};
use crate::controller::permissions::Kind;
use crate::controller::player::Hold;
use crate::controller::{Controller, Done};
use crate::stage::{picture, verbs};
use engine::sim::scene::Board;
use engine::sim::{Choice, Error, Intervention, MessageId, NodeId, Timeline};

/// The most events of a frame that are searched for a message.
const EVENTS_MAX: u32 = 4_000;
const NOTHING_TO_DROP: &str = "No message is on its way, so there is nothing to drop.";

impl Controller {
    /// Takes up a verb, or with [`PointerTool::Point`] puts it down.
    pub(crate) fn aim(&mut self, tool: PointerTool) -> Done {
        if let Some(why) = verbs::lock(tool, &self.session.run.handle()) {
            return Err(why);
        }
        self.session.view_state.menu = None;
        if tool == PointerTool::Drop {
            self.show_messages();
        }

        let has_message = first_arrival_us(&self.session.run.timeline.borrow()).is_some();
        match (self.session.view_state.tool, tool) {
            (_, PointerTool::Drop) if has_message => {
                self.session.player.note_hold(Hold::Hand);
                self.interrupt();
            }
            (_, PointerTool::Drop) => {
                self.admit(Kind::Advance)?;
                self.play()?;
            }
            (PointerTool::Drop, _) if self.session.player.is_playing() => self.interrupt(),
            (PointerTool::Drop, PointerTool::Point) => self.session.player.release(Hold::Hand),
            _ => {}
        }
        self.session.view_state.tool = tool;
        Ok(())
    }

    /// Drops a message. The next one may be meant to go too, and that must be no race. So in free play
    /// a paused run stays paused, and Drop goes on holding the other messages still.
    pub(crate) fn drop_message(&mut self, id: MessageId) -> Done {
        let was_paused = self.session.player.is_paused();
        let was_in_hand = std::mem::take(&mut self.session.view_state.tool) == PointerTool::Drop;
        self.intervene(vec![Intervention::Do(Choice::Drop(id))])?;
        if !self.is_free_play() {
            return Ok(());
        }

        if was_paused {
            self.pause();
        }
        if was_in_hand && first_arrival_us(&self.session.run.timeline.borrow()).is_some() {
            self.interrupt();
            self.session.view_state.tool = PointerTool::Drop;
        }
        Ok(())
    }

    /// Makes a partition. In free play, Partition stays in hand while that plays out, for another node.
    pub(crate) fn partition(&mut self, mut partition: Intervention) -> Done {
        // A line on the picture says nothing of the clients that customers have replaced.
        let scenario = &self.session.run.scenario;
        if let Intervention::Do(Choice::Partition(groups)) = &mut partition
            && scenario.params.customers().is_some()
        {
            for client in groups.len() as u16..scenario.nodes {
                let regions = scenario.params.regions();
                let mate = regions
                    .and_then(|all| all.members(all.region_of(NodeId(client)), client).next());
                groups.push(groups.get(mate.map_or(0, NodeId::index)).copied().unwrap_or(0));
            }
        }
        let tool = std::mem::take(&mut self.session.view_state.tool);
        self.intervene(vec![partition])?;
        if matches!(tool, PointerTool::Cut | PointerTool::Join(_)) && self.is_free_play() {
            self.session.view_state.tool =
                verbs::after_partition(self.session.run.timeline.borrow().clock().world());
        }
        Ok(())
    }

    /// Changes to the network if the picture has no place for messages: a chart, or a row of bits.
    fn show_messages(&mut self) {
        let session = &mut self.session;
        if session.panels.picture().is_some_and(|tab| tab != Tab::Timeline) {
            session.director.drop_course();
            session.view_state.tab = session.panels.swap();
        }

        if session.view_state.stage_mode == StageMode::Idea
            && hides_messages(&session.run.timeline.borrow())
        {
            session.director.drop_course();
            session.view_state.stage_mode = StageMode::Network;
        }
    }

    /// Puts Drop down if the run has come to rest without a message, or has nothing left to do. Puts
    /// Partition down once its fault has played out.
    pub(crate) fn follow_aim(&mut self) {
        let player = &self.session.player;
        let is_complete = !player.is_paused() && !player.plays_out_move();
        if matches!(self.session.view_state.tool, PointerTool::Join(_)) && is_complete {
            self.session.view_state.tool = PointerTool::Point;
        }

        if self.session.view_state.tool != PointerTool::Drop
            || first_arrival_us(&self.session.run.timeline.borrow()).is_some()
        {
            return;
        }

        let is_idle = self.session.run.timeline.borrow_mut().next_us().is_none();
        if is_idle || !self.session.wants_frames() {
            self.interrupt();
            self.session.view_state.tool = PointerTool::Point;
            self.notice = Some(NOTHING_TO_DROP.to_owned());
        }
    }

    /// While Drop waits for a message, plays to the first that is sent by `to_us`, and returns
    /// whether there is one. A whole frame could take it all the way to its recipient.
    pub(crate) fn catch_message(&mut self, to_us: u64) -> Result<bool, Error> {
        if self.session.view_state.tool != PointerTool::Drop {
            return Ok(false);
        }
        let found = find_message(self.session.run.timeline.borrow().fork_with_script(), to_us)?;
        let Some((events, arrives_us)) = found else { return Ok(false) };

        let limit_us = self.extent().limit_us;
        self.session.run.change(|timeline| {
            (0..events).try_for_each(|_| timeline.step().map(|_| ()))?;

            // A third of the way shows where it comes from. One that is held never arrives.
            let now_us = timeline.now_us();
            let shown_us = limit_us.min(now_us + arrives_us.saturating_sub(now_us) / 3);
            if arrives_us != u64::MAX && shown_us > now_us {
                timeline.play_to(shown_us, EVENTS_MAX)?;
            }
            Ok::<_, Error>(())
        })?;
        self.notice = self.session.comparison.follow(&self.session.run).err();
        Ok(true)
    }
}

/// Whether a drawing without nodes takes the whole stage.
fn hides_messages(timeline: &Timeline) -> bool {
    let world = timeline.clock().world();
    if world.algorithm().staging(world.nodes(), world.params()).board != Board::Whole {
        return false;
    }
    let scene = world.algorithm().scene(world, &timeline.record().trace, timeline.now_us());
    !scene.drawings.iter().any(|(_, drawing)| picture::has_nodes(drawing))
}

/// After how many events a message is in flight, and when it arrives; `None` if none is by `to_us`.
fn find_message(mut ahead: Timeline, to_us: u64) -> Result<Option<(u32, u64)>, Error> {
    for events in 0..EVENTS_MAX {
        if let Some(arrives_us) = first_arrival_us(&ahead) {
            return Ok(Some((events, arrives_us)));
        }
        if !ahead.step()? || ahead.now_us() > to_us {
            break;
        }
    }
    Ok(None)
}

fn first_arrival_us(timeline: &Timeline) -> Option<u64> {
    timeline.clock().world().in_flight_unordered().map(|flight| flight.ends_us).min()
}
