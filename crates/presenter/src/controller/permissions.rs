//! What an action may do in each mode.
//!
//! No `match` here has a default. So a new action doesn't compile until it has a [`Kind`], and a
//! new kind, page, or overlay until it is in the table of `permission`.

#![deny(clippy::wildcard_enum_match_arm)]

use super::{Controller, Done, Overlay, PageKind, Session};
use crate::action::{Action, Comparing, Setting, Tab};
use crate::run::LOCKED;
use engine::sim::Intervention;
use std::slice;

const IN_CHALLENGE: &str =
    "You are in a challenge. To open another run, press \u{201c}Leave the challenge\u{201d} first.";
const ONLY_A_COPY: &str = "This is a copy of your run. Press “Back to my run” first.";
const NOT_IN_FREE_PLAY: &str = "A move can be changed afterward only in free play.";
const TIME_IS_UP: &str = "Time is up. Rewind, or press Reset.";

/// What an action does, as far as the modes care.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) enum Kind<'a> {
    /// Follows the pointer, without a press.
    Hover,
    /// Closes a menu, or moves the phone's sheet.
    Dismiss,
    /// Changes a detail of the screen, and shows no more of the run.
    Adjust,
    /// Shows the run in another way.
    Inspect,
    /// Opens this panel.
    OpenPanel(Tab),
    /// Lets time pass.
    Advance,
    /// Stops time, or goes to a moment.
    Seek,
    /// Answers the question that a node asks in mid-run.
    Decide,
    /// Picks what a press on the picture will do.
    Aim,
    /// Makes these moves.
    Move(&'a [Intervention]),
    /// Changes a move that has been made.
    Edit,
    /// Sets a param or the network. Where that is a move, it is judged again as one.
    ChangeSetting,
    /// Sets the number of nodes or the seed, which starts a new run.
    ChangeCluster,
    /// Opens another run, or searches for one.
    Open,
    /// Gives the reader more than a task offers.
    Unlock,
    /// Does anything else with the reader's own run. No challenge refuses it, so it makes no move.
    UseOwnRun,
}

enum Permission {
    Granted,
    /// It is meant for the reader's own run, which comes back in place of the copy.
    AfterLeavingCopy,
    /// With the sentence that says why.
    Refused(String),
}

impl Action {
    pub(super) fn kind(&self) -> Kind<'_> {
        match self {
            Action::Point(_) | Action::Cone(_) => Kind::Hover,

            Action::Menu(None) | Action::PhoneSheet(_) => Kind::Dismiss,

            Action::Speed(_)
            | Action::Resume
            | Action::Select(_)
            | Action::Tools(_)
            | Action::TallTool(_)
            | Action::Notice(_)
            | Action::Answer(..)
            // The action that a click leads to is judged again.
            | Action::ClickForward
            | Action::ClickBack => Kind::Adjust,

            Action::Menu(Some(_))
            | Action::LocalView(_)
            | Action::CloseTab
            | Action::Escape
            | Action::StageMode(_)
            | Action::SwapPicture => Kind::Inspect,
            Action::Tab(tab) => Kind::OpenPanel(*tab),

            Action::Play | Action::TogglePlay | Action::NextMoment => Kind::Advance,

            Action::Pause
            | Action::Interrupt
            | Action::PreviousMoment
            | Action::Step
            | Action::StepBack
            | Action::SeekStep(_)
            | Action::SeekTime(_)
            | Action::SeekRequest(_)
            | Action::PauseAt(_) => Kind::Seek,

            Action::Decide(_) => Kind::Decide,
            Action::PointerTool(_) => Kind::Aim,
            Action::Do(what) => Kind::Move(slice::from_ref(what)),
            Action::DoAll(all) | Action::DoFor(all, _) => Kind::Move(all),
            Action::Edit(_) | Action::Redo => Kind::Edit,
            Action::Set(Setting::Param(..) | Setting::Network(..)) => Kind::ChangeSetting,
            Action::Set(Setting::Nodes(_) | Setting::Seed(_))
            | Action::Customers(_)
            | Action::Regions(_) => Kind::ChangeCluster,

            Action::Algorithm(_)
            | Action::RestorePreset
            | Action::SwitchFromStart
            | Action::RunAgain
            | Action::TakeOffer
            | Action::ShowOriginal
            | Action::StartOver
            | Action::Open(..)
            | Action::OpenNamed(_)
            | Action::OpenFrame(_)
            | Action::OpenText(..)
            | Action::OpenCard(_)
            | Action::OnCard(..)
            | Action::SetUp(_)
            | Action::Bet(..)
            | Action::Solution(_)
            | Action::Explore(_)
            | Action::Tour
            | Action::Compare(Comparing::OpenOther | Comparing::OpenBar(_) | Comparing::TakeFix) => Kind::Open,

            Action::Lab(true)
            | Action::LeaveChallenge
            | Action::Compare(
                Comparing::Differ(_)
                | Comparing::Begin(_)
                | Comparing::BeginFix(_)
                | Comparing::End
                | Comparing::Panels(_)
                | Comparing::GoToParting
                | Comparing::Figure(_)
                | Comparing::Measure(..)
                | Comparing::Review(_)
                | Comparing::Stop,
            ) => Kind::Unlock,

            Action::Branch(_)
            | Action::Reset
            | Action::WatchFromStart
            | Action::BackToOwnRun
            | Action::ExtraRequests(_)
            | Action::StopReplay
            | Action::Lab(false)
            | Action::Undo
            | Action::Hint
            | Action::ShowMe
            | Action::Why
            | Action::Ask(_)
            | Action::SkipBet(_)
            | Action::History(_)
            | Action::Teach(_)
            | Action::Rename(..)
            | Action::CloseNote
            | Action::Walk(_) => Kind::UseOwnRun,

            Action::OnOther(action) => action.kind(),
        }
    }
}

impl Controller {
    /// Clears the way for an action of this kind. The error says why the mode refuses it.
    pub(super) fn admit(&mut self, kind: Kind) -> Done {
        match self.permission(kind) {
            Permission::Granted => Ok(()),
            Permission::AfterLeavingCopy => self.leave_copy(),
            Permission::Refused(why) => {
                // No move in a copy's menu would work.
                if self.session.shows_copy() {
                    self.session.view_state.menu = None;
                }
                self.session.run.revert_controls();
                Err(why)
            }
        }
    }

    fn permission(&self, kind: Kind) -> Permission {
        use Kind::{
            Adjust, Advance, Aim, ChangeCluster, ChangeSetting, Decide, Dismiss, Edit, Hover,
            Inspect, Move, Open, OpenPanel, Seek, Unlock, UseOwnRun,
        };
        use Overlay::{Challenge, Copy, Experiment, Found, Tour, Why};
        use PageKind::{External, Lesson, Outage, Puzzle};
        use Permission::{AfterLeavingCopy, Granted, Refused};

        match (&self.page, self.session.overlay.base(), kind) {
            // It would give a task's answer away.
            (_, _, Edit) if self.is_free_play() => Granted,
            (_, _, Edit) => Refused(NOT_IN_FREE_PLAY.to_owned()),

            (Puzzle(_, puzzle), _, Advance | Move(_))
                if self.session.run.now_us() >= puzzle.rules.until_us =>
            {
                Refused(TIME_IS_UP.to_owned())
            }
            (Puzzle(_, puzzle), _, OpenPanel(tab)) if !puzzle.offers(tab) => {
                Refused(LOCKED.to_owned())
            }
            (Puzzle(..), _, Unlock) => Refused(LOCKED.to_owned()),
            (_, Challenge, Unlock) => Granted,

            (Puzzle(..), _, Move(moves)) | (_, Challenge, Move(moves)) => {
                self.session.refusal_of(moves).map_or(Granted, Refused)
            }
            (Puzzle(..), _, ChangeCluster | Open) | (_, Challenge, ChangeCluster | Open) => {
                Refused(IN_CHALLENGE.to_owned())
            }
            (Puzzle(..), _, Aim | ChangeSetting | UseOwnRun)
            | (_, Challenge, Aim | ChangeSetting | UseOwnRun) => Granted,

            (_, Copy { .. }, Move(_) | ChangeSetting | ChangeCluster) => {
                Refused(ONLY_A_COPY.to_owned())
            }
            (_, Copy { .. }, Aim | Open | Unlock | UseOwnRun) => AfterLeavingCopy,

            (_, _, Hover | Dismiss | Adjust | Inspect | OpenPanel(_) | Advance | Seek | Decide) => {
                Granted
            }

            // These modes lock nothing.
            (
                Lesson | Outage | External(_),
                Overlay::None | Experiment(_) | Tour { .. } | Found { .. } | Why { .. },
                _,
            ) => Granted,
        }
    }
}

impl Session {
    /// Why the puzzle's tools or the challenge's limits rule these moves out.
    fn refusal_of(&self, moves: &[Intervention]) -> Option<String> {
        let timeline = self.run.timeline.borrow();
        let algorithm = timeline.setup().algorithm;
        if let Some(rules) = &self.run.rules
            && !moves.iter().all(|what| rules.allows(what, algorithm))
        {
            return Some(LOCKED.to_owned());
        }
        self.run.extras.challenge.as_ref()?.refuses(&timeline, moves)
    }
}
