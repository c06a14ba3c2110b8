//! Ties a playground to the page's address, and to the work that the tab keeps for that address.

use super::Playground;
use crate::ui::browser::keeping::{self, Arrival, Work};
use crate::ui::browser::{memory, page};
use gloo::events::EventListener;
use presenter::action::Action;
use presenter::controller::{Input, Kept, Places};
use std::cell::Cell;
use yew::html::Scope;

/// How often a run that plays is saved, in case the tab ends without a word.
const PLAYING_EVERY_MS: f64 = 5_000.0;

/// What the present address asks of the playground.
pub fn input() -> Option<Input> {
    let kept = match keeping::arrival() {
        Arrival::Same => return None,
        Arrival::Kept(text) => memory::from_json(&text),
        Arrival::New => None,
    };
    Some(match kept {
        Some(kept) => Input::Resume(Box::new(kept), page::fragment()),
        None => Input::Address(page::fragment()),
    })
}

/// The runs that the reader has left on this page earlier.
pub fn places() -> Option<Places> {
    memory::from_json(&keeping::places()?)
}

/// Follows the address, and hands the reader's work to the tab.
pub fn listen(playground: &Scope<Playground>) -> impl Iterator<Item = EventListener> + use<> {
    let link = playground.clone();
    let follower = page::window().map(|window| {
        EventListener::new(&window, "hashchange", move |_| {
            if let Some(input) = input() {
                link.send_message(input);
            }
        })
    });

    let link = playground.clone();
    let has_warned = Cell::new(false);
    let keeper = keeping::serve(move || {
        let playground = link.get_component()?;
        let state =
            playground.controller.as_ref().ok().filter(|state| state.session().can_keep())?;
        let kept = state.keep();
        let is_news = !has_warned.replace(kept.is_err());
        let work = match kept {
            Ok(kept) => work(&kept)?,
            Err(why) => {
                if is_news {
                    link.send_message(Input::Act(Action::Notice(Some(why))));
                }
                Work::default()
            }
        };
        let places = state.keep_places();
        let places =
            if places.iter().next().is_some() { memory::to_json(&places)? } else { String::new() };
        Some(Work { places: Some(places), ..work })
    });
    follower.into_iter().chain(keeper)
}

fn work(kept: &Kept) -> Option<Work> {
    if *kept == Kept::default() {
        return Some(Work::default());
    }
    let text = memory::to_json(kept)?;
    Some(Work { text, is_open: kept.open.is_some(), fragment: kept.fragment(), places: None })
}

/// Whether this input comes while the reader only watches. Messages pass under a resting pointer.
pub fn is_passive(input: &Input) -> bool {
    matches!(
        input,
        Input::Frame(_)
            | Input::Loaded
            | Input::Stored
            | Input::Sight(_)
            | Input::Heard(..)
            | Input::Act(Action::Point(_))
    )
}

/// Tells the tab when the work is worth keeping again.
#[derive(Default)]
pub struct Watch {
    told_ms: f64,
}

impl Watch {
    /// Call this after each input. `is_playing_on` says that it was passive, and that frames follow.
    /// The address then stays, since browsers list each address among the pages visited.
    pub fn follow(&mut self, is_playing_on: bool) {
        let now_ms = page::now_ms();
        if !is_playing_on {
            self.told_ms = now_ms;
            keeping::note_change();
        } else if now_ms - self.told_ms >= PLAYING_EVERY_MS {
            self.told_ms = now_ms;
            keeping::note_playing();
        }
    }
}
