//! How demonstrations start without blocking the page: each opens its run in one task, and is drawn
//! in the next.

use super::{Demo, DemoProps};
use crate::lessons::Caption;
use crate::lessons::demo::{Demo as Data, DemoPage};
use crate::topics::Topic;
use crate::ui::browser::page;
use presenter::demo::DemoRun;
use std::cell::RefCell;
use std::rc::Rc;

type Opened = Result<DemoRun, String>;

thread_local! {
    /// First runs, by the id of their demonstration, until its component is created.
    static OPENED: RefCell<Vec<(String, Opened)>> = const { RefCell::new(Vec::new()) };
}

/// Mounts the demonstrations of a page. The error is a sentence.
pub async fn mount(topic: &'static Topic) -> Result<(), String> {
    let Some(DemoPage { opens, demos, captions, .. }) = page::data()? else { return Ok(()) };
    let opens = Rc::new(opens);
    let captions: Rc<[Caption]> = captions.into();
    for demo in demos {
        let place = format!("demo-{}", demo.id);
        let root = page::document().and_then(|document| document.get_element_by_id(&place));
        let (Some(root), Some(first)) = (root, demo.settings.first()) else { continue };
        page::next_task().await;
        let opened = DemoRun::open(&demo, first, &captions, topic);
        OPENED.with_borrow_mut(|all| all.push((demo.id.clone(), opened)));
        page::next_task().await;
        let props = DemoProps {
            opens: Rc::clone(&opens),
            demo: Rc::new(demo),
            captions: Rc::clone(&captions),
            topic,
            choice: None,
        };
        yew::Renderer::<Demo>::with_root_and_props(root, props).render();
    }
    Ok(())
}

/// The run that [`mount`] has opened for this demonstration. It is given out once.
pub(super) fn take_opened(demo: &Data) -> Option<Opened> {
    OPENED.with_borrow_mut(|all| {
        let index = all.iter().position(|(id, _)| *id == demo.id)?;
        Some(all.swap_remove(index).1)
    })
}
