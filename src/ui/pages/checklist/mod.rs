//! A student's checklist: on its own page, and behind a button in the header of every page with a
//! playground. This is a part of the program that loads only while an assignment is open.
//!
//! [`class::Checklist`](crate::class::Checklist) has the logic. `session` stores it and follows the page.

pub mod evidence;
mod follower;
mod list;
mod moving;
mod own_page;
mod session;

use crate::class::Catalog;
use crate::ui::browser::{assigned, memory, page};
use session::Session;
use std::rc::Rc;

/// Fetches the catalog that the page names.
pub async fn catalog() -> Option<Catalog> {
    page::fetch(&page::named("catalog")?).await
}

/// Makes the checklist work. `None` if its data does not arrive.
pub async fn mount() -> Option<()> {
    let catalog = Rc::new(catalog().await?);
    if let Some(root) = page::all("#assignment").pop() {
        root.set_attribute("data-live", "").ok()?;
        yew::Renderer::<own_page::OwnPage>::with_root_and_props(root, own_page::Props { catalog })
            .render();
        return Some(());
    }
    let work = memory::assigned().and_then(|id| memory::load_work(&id));
    let session = work.and_then(|work| Session::open(&catalog, work).ok());
    if let Some((session, root)) = session.clone().zip(page::all("#assignment-place").pop()) {
        add_styles();
        assigned::install(session.clone());
        yew::Renderer::<follower::Follower>::with_root_and_props(root, list::Props { session })
            .render();
    }
    page::mark_assigned(session.is_some());
    Some(())
}

fn add_styles() -> Option<()> {
    let link = page::document()?.create_element("link").ok()?;
    link.set_attribute("rel", "stylesheet").ok()?;
    link.set_attribute("href", &page::named("sheet")?).ok()?;
    page::all("head").pop()?.append_child(&link).ok().map(drop)
}
