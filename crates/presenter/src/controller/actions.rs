//! Carrying out an action: which flow each one goes to.

use super::comparison::in_both;
use super::experiment::Cause;
use super::open_run::OpenRun;
use super::permissions::Kind;
use super::{Controller, Done, Effect};
use crate::action::{Action, Editing, PhoneSheet, PointerTool, SPEED_AUTO};
use engine::sim::{Choice, Intervention};
use std::rc::Rc;

const LEFT_CHALLENGE: &str =
    "You have left the challenge: everything is unlocked. Open its link again to return.";

impl Controller {
    /// Carries out an action, unless the mode refuses it.
    pub(super) fn perform(&mut self, action: Action) -> Done {
        if self.hand_to_puzzle(&action) {
            return Ok(());
        }

        self.admit(action.kind())?;
        let action = self.session.adapt_to_local_view(action)?;
        if !action.keeps_chip_selected() {
            self.put_down_chip()?;
        }
        self.tidy_up_for(action.kind());
        self.dispatch(action)
    }

    /// Clears away what earlier actions have left on the screen, unless this one is too slight.
    fn tidy_up_for(&mut self, kind: Kind) {
        match kind {
            Kind::Hover => return,
            Kind::Dismiss => return self.note_activity(),
            Kind::Adjust => {}
            Kind::Advance | Kind::Seek => {
                // Drop holds the messages still, so it can't stay while time moves.
                if matches!(self.session.view_state.tool, PointerTool::Drop | PointerTool::Join(_))
                {
                    self.session.view_state.tool = PointerTool::Point;
                }
                if self.session.is_narrated() && !self.speaks_for_node() {
                    self.session.local_viewer = None;
                }
            }
            Kind::Aim | Kind::Move([Intervention::Do(Choice::Drop(_) | Choice::Partition(_))]) => {
                self.session.local_viewer = None;
            }
            Kind::Inspect
            | Kind::OpenPanel(_)
            | Kind::Decide
            | Kind::Move(_)
            | Kind::Edit
            | Kind::ChangeSetting
            | Kind::ChangeCluster
            | Kind::Open
            | Kind::Unlock
            | Kind::UseOwnRun => {
                self.session.view_state.tool = PointerTool::Point;
                self.session.local_viewer = None;
            }
        }

        self.note_activity();
        self.is_out_of_sight &= kind == Kind::Adjust;
        // A notice is about the last thing that the reader tried, and goes with the next.
        self.notice = None;
    }

    /// The reader is using the playground, which counts as a visit to the lesson.
    fn note_activity(&mut self) {
        self.session.panels.is_listing = false;
        self.note_place_of_use();
        if !self.is_visited {
            self.is_visited = true;
            self.effects.push(Effect::Visit);
        }
    }

    pub(super) fn dispatch(&mut self, action: Action) -> Done {
        match action {
            Action::Edit(editing) => self.edit(editing)?,
            Action::Play | Action::TogglePlay if self.session.slide.is_some() => {
                self.edit(Editing::Watch)?;
            }
            Action::Escape if self.session.slide.is_some() => self.edit(Editing::Close)?,
            Action::Undo if self.is_free_play() => self.change_version(false)?,
            Action::Redo => self.change_version(true)?,

            // A copy that has made its point has nothing more to play.
            Action::Play | Action::TogglePlay | Action::NextMoment
                if self.session.consequence().is_some() =>
            {
                self.decide(None)?;
            }
            Action::TogglePlay if self.session.player.is_playing() => self.pause(),
            Action::Play | Action::TogglePlay => self.play()?,
            Action::Pause => self.pause(),
            Action::Interrupt => self.interrupt(),
            Action::Resume => self.session.player.resume(),
            Action::NextMoment => self.next_moment()?,
            Action::PreviousMoment => self.previous_moment()?,
            Action::Step => self.step(false)?,
            Action::StepBack => self.step(true)?,
            Action::SeekStep(steps) => self.seek(|timeline| timeline.seek_step(steps))?,
            Action::SeekTime(time_us) => self.seek(|timeline| timeline.seek_time(time_us))?,
            Action::PauseAt(time_us) => self.pause_at(time_us)?,
            Action::Branch(id) => self.seek(|timeline| timeline.switch(id))?,
            Action::Speed(speed) => self.session.view_state.speed = speed.min(SPEED_AUTO),
            Action::Point(is_pointing) => self.session.director.is_pointing = is_pointing,

            Action::Do(Intervention::Do(Choice::Drop(id))) => {
                self.drop_message(id)?;
                self.close_card();
            }
            Action::Do(partition @ Intervention::Do(Choice::Partition(_))) => {
                self.partition(partition)?;
                self.close_card();
            }
            Action::Do(intervention) => {
                self.intervene(vec![intervention])?;
                self.close_card();
            }
            Action::DoAll(interventions) => {
                self.session.view_state.tool = PointerTool::Point;
                self.intervene(interventions)?;
            }
            Action::DoFor(faults, for_us) => (self.host()?.cause_for)(self, faults, for_us)?,
            Action::SeekRequest(step) => (self.host()?.seek_request)(self, step)?,
            Action::Customers(customers) => (self.host()?.set_customers)(self, customers)?,
            Action::Regions(regions) => (self.host()?.set_regions)(self, regions)?,
            Action::PointerTool(tool) => self.aim(tool)?,
            Action::Set(setting) => self.set(setting)?,
            Action::ExtraRequests(is_on) => self.has_extra_requests = is_on,
            Action::History(history) => {
                self.session.end_why();
                self.session.run.edit_history(history);
                self.changed(Cause::Move);
            }

            Action::Reset => self.reset()?,
            Action::RunAgain => {
                self.effects.push(Effect::Focus("play".to_owned()));
                self.run_again()?;
            }
            Action::TakeOffer => self.take_offer()?,
            Action::WatchFromStart => self.watch_from_start()?,
            Action::BackToOwnRun => self.go_back()?,
            Action::ShowOriginal => self.show_original()?,
            Action::Algorithm(id) => self.choose_preset(&id)?,
            Action::RestorePreset => self.restore_preset()?,
            Action::SwitchFromStart => self.switch_from_start()?,
            Action::Open(scenario, title) => {
                self.open_instead(OpenRun::new(*scenario, &title, "")?)?;
            }
            Action::OpenNamed(name) => self.open_linked(self.named(&name)?)?,
            Action::OpenFrame(id) => self.open_frame(&id)?,
            Action::OpenText(text, source) => self.open_text(&text, source)?,
            Action::StopReplay => self.stop_replay()?,

            Action::Select(selected) => {
                self.session.view_state.selected = selected;
                if let Some((_, other)) = self.session.comparison.other_side() {
                    other.selected = in_both(selected);
                }
            }
            Action::Menu(menu) => self.set_menu(menu),
            Action::Rename(node, name) => self.rename(node, &name)?,
            Action::Cone(step) => self.session.view_state.cone = step,
            Action::Tab(tab) => self.open_tab(tab),
            Action::CloseTab => self.close_tool(),
            Action::TallTool(is_tall) => self.session.panels.is_tool_tall = is_tall,
            Action::Tools(is_open) => self.session.panels.is_listing = is_open,
            Action::LocalView(node) => self.switch_local_view(node),
            Action::Escape if self.is_in_story() && self.is_presenting() => {}
            Action::Escape if self.is_in_story() => self.close_story()?,
            Action::Escape if self.session.panels.tool().is_some() => self.close_tool(),
            Action::Escape => self.session.view_state.phone_sheet = PhoneSheet::Collapsed,
            Action::PhoneSheet(sheet) => self.session.view_state.phone_sheet = sheet,
            Action::Notice(notice) => self.notice = notice,

            // Another picture may draw other messages, so the director has to plan again.
            Action::SwapPicture => {
                self.session.director.drop_course();
                self.session.view_state.tab = self.session.panels.swap();
            }
            Action::StageMode(stage_mode) => {
                self.session.director.drop_course();
                self.session.view_state.stage_mode = stage_mode;
            }
            Action::Lab(is_lab) => {
                self.session.director.drop_course();
                self.arrange(is_lab, self.session.view_state.phone_sheet);
                self.effects.push(Effect::RememberLab(is_lab));
                self.effects.push(Effect::Focus("tools".to_owned()));
            }

            Action::OpenCard(id) => self.take_up_card(&id)?,
            Action::OnCard(id, action) => {
                self.open_card(&id)?;
                self.finish_replay()?;
                self.perform(*action)?;
            }
            Action::SetUp(id) => self.start_experiment(&id)?,
            Action::StartOver => self.start_over()?,
            Action::Solution(id) => self.play_solution(&id)?,
            Action::Undo => self.undo()?,
            Action::SkipBet(id) => self.skip_bet(id),
            Action::Bet(_, option) if self.beat().is_some() => self.bet_on_story(option)?,
            Action::Bet(id, option) => self.place_bet(id, option)?,
            Action::Hint => self.give_hint(),
            Action::ShowMe => self.show_me()?,
            Action::Decide(option) => self.decide(option)?,
            Action::Answer(id, answer) => {
                self.progress.answers.insert(id, answer);
                self.effects.push(Effect::Save);
            }

            Action::Why => self.explain(None)?,
            Action::Ask(question) => self.explain(Some(question))?,
            Action::Tour => self.begin_tour()?,
            Action::Walk(walking) => self.walk(walking)?,
            Action::ClickForward => self.click_forward()?,
            Action::ClickBack => self.click_back()?,
            Action::Explore(exploring) => {
                self.session.end_why();
                self.explore(exploring)?;
            }
            Action::Compare(comparing) => {
                self.session.end_why();
                self.compare(comparing)?;
            }
            Action::OnOther(action) => self.act_on_other(*action)?,

            Action::Teach(teaching) => {
                Rc::make_mut(&mut self.session.teach).hear(teaching, &self.lesson)
            }
            Action::CloseNote => {
                self.session.run.dismiss(|extras| extras.note.clear());
                self.focus_frame();
            }
            Action::LeaveChallenge => {
                self.session.leave_challenge();
                self.focus_frame();
                self.notice = Some(LEFT_CHALLENGE.to_owned());
            }
        }
        Ok(())
    }

    /// Moves the focus from a button that is about to go: to the last of these that is in sight.
    fn focus_frame(&mut self) {
        self.effects.extend(["dock-open", "tools", "reset"].map(|id| Effect::Focus(id.to_owned())));
    }
}

impl Action {
    /// A selected chip has taken the transport's place, and gives it back for anything else.
    fn keeps_chip_selected(&self) -> bool {
        matches!(self.kind(), Kind::Hover | Kind::Dismiss | Kind::Adjust | Kind::Edit)
            || matches!(self, Action::Undo | Action::Play | Action::TogglePlay | Action::Escape)
    }
}
