//! Hears from `assets/bets.js` which experiment's bet the reader has scrolled to.

use crate::ui::browser::page;
use gloo::events::EventListener;
use yew::Callback;

/// Tells the experiment's id: now if there is one already, and whenever there is another.
pub fn listen(tell: Callback<String>) -> Option<EventListener> {
    let window = page::window()?;
    let look = move || {
        let cards = page::all(".experiment[data-in-view]");
        if let Some(id) = cards.first().and_then(|card| card.get_attribute("data-experiment")) {
            tell.emit(id);
        }
    };
    look();
    Some(EventListener::new(&window, "bet-in-view", move |_| look()))
}
