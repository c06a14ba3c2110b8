//! The choice between a loaded file's script and the one that this browser has.

use super::session::Session;
use crate::class::Offer;
use crate::scenario::words::count;
use crate::ui::browser::{memory, page};
use std::rc::Rc;
use yew::prelude::*;

/// `None` unless the item has two scripts.
pub fn choice(session: &Rc<Session>, offer: &Offer) -> Option<Html> {
    let list = session.list();
    let attempt = list.work.items.get(&offer.key)?;
    let loaded = attempt.loaded.as_ref()?;
    let choose = |takes_loaded: bool| {
        let session = Rc::clone(session);
        let offer = offer.clone();
        move |_| {
            let mut draft = memory::load_draft(&offer.id);
            session.change(|list| list.choose_script(&offer.key, takes_loaded, &mut draft));
            memory::save_draft(&offer.id, &draft);
            session.change(|_| ());
            page::focus_on("hand-in");
        }
    };

    Some(html! {
        <div class="asking">
            <p>{ "The file that you loaded has a different script. Which one should be handed in? The workbench keeps the other under “Files”." }</p>
            { script("In the file", &loaded.script, loaded.passed) }
            { script("In this browser", &attempt.script, attempt.passed) }
            <div class="share-row">
                <button class="btn" type="button" onclick={choose(true)}>{ "Use the file's" }</button>
                <button class="btn" type="button" onclick={choose(false)}>{ "Keep this browser's" }</button>
            </div>
        </div>
    })
}

fn script(place: &str, source: &str, passed: bool) -> Html {
    let lines = count(source.lines().count() as u64, "line");
    let state = if passed { "passed" } else { "not passed yet" };
    html! { <details><summary>{ format!("{place}: {lines}, {state}") }</summary><pre>{ source }</pre></details> }
}
