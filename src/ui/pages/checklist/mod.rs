//! A student's checklist: on its own page, and behind a button in the header of every page with a
//! playground. This is a part of the program that loads only while an assignment is open.
//!
//! [`class::Checklist`](crate::class::Checklist) has the logic. `session` stores it, and `following`
//! tells every open one what happens on the page.

pub mod evidence;
mod follower;
mod following;
mod list;
mod moving;
mod naming;
mod own_page;
mod scripts;
mod session;

use crate::class::Catalog;
use crate::ui::browser::page;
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
    if let Some(root) = page::all("#assignment-place").pop() {
        add_styles();
        following::start(catalog, root);
    }
    Some(())
}

fn add_styles() -> Option<()> {
    let link = page::document()?.create_element("link").ok()?;
    link.set_attribute("rel", "stylesheet").ok()?;
    link.set_attribute("href", &page::named("sheet")?).ok()?;
    page::all("head").pop()?.append_child(&link).ok().map(drop)
}
