//! Tells every open assignment what happens on this page, and shows one of them in the header.

use super::follower::Follower;
use super::session::Session;
use crate::class::Catalog;
use crate::lessons::work::Answered;
use crate::ui::browser::assigned::{self, Observer};
use crate::ui::browser::{memory, page};
use gloo::events::EventListener;
use presenter::controller::Controller;
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, PartialEq, Default)]
struct Props {
    session: Option<Rc<Session>>,
}

#[component]
fn Header(Props { session }: &Props) -> Html {
    session
        .iter()
        .map(|session| html! { <Follower key={session.id.clone()} session={session}/> })
        .collect()
}

struct Following {
    catalog: Rc<Catalog>,
    /// The latest first.
    sessions: RefCell<Vec<Rc<Session>>>,
    header: RefCell<AppHandle<Header>>,
}

/// Follows the student for as long as the page is open.
pub fn start(catalog: Rc<Catalog>, root: Element) {
    let header = RefCell::new(yew::Renderer::<Header>::with_root(root).render());
    let following = Rc::new(Following { catalog, sessions: RefCell::default(), header });
    following.refresh();
    assigned::install(following.clone());

    let Some(window) = page::window() else { return };
    for kind in ["storage", "pageshow"] {
        let following = Rc::clone(&following);
        EventListener::new(&window, kind, move |_| following.refresh()).forget();
    }
}

impl Following {
    fn sessions(&self) -> impl Iterator<Item = Rc<Session>> {
        self.sessions.borrow().clone().into_iter()
    }

    /// Looks which assignments are open. The header prefers one that has an item on this page.
    fn refresh(&self) {
        let open = |id: &String| {
            let known = self.sessions().find(|session| session.id == *id);
            known.or_else(|| Session::open(&self.catalog, memory::load_work(id)?).ok())
        };
        let mut sessions: Vec<Rc<Session>> = memory::assigned().iter().filter_map(open).collect();
        // Earlier releases let two students' work stand side by side.
        let name = sessions.first().map(|first| first.list().work.name.clone()).unwrap_or_default();
        sessions.retain(|session| submissions::person::is_same(&session.list().work.name, &name));
        self.sessions.replace(sessions);

        let is_here = |session: &Rc<Session>| {
            session.list().offers.iter().any(|offer| session.is_here(offer))
        };
        let session = self.sessions().find(is_here).or_else(|| self.sessions().next());
        page::mark_assigned(session.is_some());
        self.header.borrow_mut().update(Props { session });
    }
}

impl Observer for Following {
    fn playground(&self, state: &Controller) {
        self.sessions().for_each(|session| session.playground(state));
    }

    fn stored(&self) {
        self.sessions().for_each(|session| session.stored());
    }

    fn task_opened(&self) {
        self.sessions().for_each(|session| session.task_opened());
        self.refresh();
    }

    fn passed(&self, source: &str) {
        self.sessions().for_each(|session| session.passed(source));
    }

    fn solved_again(&self, slug: &str, variant: usize, run: &str) {
        self.sessions().for_each(|session| session.solved_again(slug, variant, run));
    }

    fn has(&self, slug: &str) -> bool {
        self.sessions().any(|session| session.has(slug))
    }

    fn variant(&self, slug: &str) -> Option<usize> {
        self.sessions().find_map(|session| session.variant(slug))
    }

    fn exercise(&self, key: &str) -> Option<(String, Option<Answered>)> {
        self.sessions().find_map(|session| session.exercise(key))
    }

    fn answered(&self, key: &str, answered: &Answered) {
        self.sessions().for_each(|session| session.answered(key, answered));
    }
}
