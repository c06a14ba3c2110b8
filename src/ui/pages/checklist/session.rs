//! An open assignment: keeps its checklist in step with storage and with what happens on the page.

use super::evidence;
use crate::class::catalog::Kind;
use crate::class::{Catalog, Checklist, Offer};
use crate::lessons::work::{Answered, Work};
use crate::ui::browser::assigned::{self, Observer};
use crate::ui::browser::{memory, page};
use gloo::events::EventListener;
use presenter::controller::Controller;
use std::cell::{Cell, Ref, RefCell};
use std::rc::Rc;
use yew::Callback;

pub struct Session {
    pub id: String,
    list: RefCell<Checklist>,
    /// Whether storage has refused the latest change.
    pub is_unsaved: Cell<bool>,
    /// See [`memory::turn`]. Once that has changed, this work is no longer stored.
    turn: u32,
    /// The keys of the items whose runs this visit has recorded. A later visit's run replaces one, so
    /// that a student can make up for a run that no longer replays.
    recorded: RefCell<Vec<String>>,
    on_change: RefCell<Callback<()>>,
}

/// A page has one session for each assignment.
impl PartialEq for Session {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Session {
    /// Stored work on the same assignment takes the place of `work`. The error is a sentence.
    pub fn open(catalog: &Catalog, work: Work) -> Result<Rc<Self>, String> {
        let list = Checklist::new(catalog, work)?;
        let session = Session {
            id: list.assignment.id(),
            list: RefCell::new(list),
            is_unsaved: Cell::new(false),
            turn: memory::turn(),
            recorded: RefCell::default(),
            on_change: RefCell::default(),
        };
        session.stored();
        session.hide_solutions();
        Ok(Rc::new(session))
    }

    pub fn list(&self) -> Ref<'_, Checklist> {
        self.list.borrow()
    }

    /// Tells `on_change` of every change for as long as the listeners live, also of those in other tabs.
    pub fn subscribe(self: &Rc<Self>, on_change: Callback<()>) -> Vec<EventListener> {
        self.on_change.replace(on_change);
        let listen = |kind: &'static str| {
            let session = Rc::clone(self);
            Some(EventListener::new(&page::window()?.into(), kind, move |_| session.stored()))
        };
        // A page that comes back from the browser's history has heard nothing.
        ["storage", "pageshow"].into_iter().filter_map(listen).collect()
    }

    /// Applies a change to the work as it is stored now, and stores it if it has a name.
    pub fn change<T>(&self, change: impl FnOnce(&mut Checklist) -> T) -> T {
        let mut list = self.list.borrow_mut();
        let (before, stored) = (list.work.clone(), memory::load_work(&self.id));
        if let Some(stored) = stored.clone().filter(|_| !self.is_unsaved.get()) {
            list.work = stored;
        }
        let result = change(&mut list);
        if !list.work.name.is_empty() && self.turn == memory::turn() {
            list.gather(memory::load, memory::load_draft);
            let is_due = self.is_unsaved.get() || stored.as_ref() != Some(&list.work);
            self.is_unsaved.set(is_due && !memory::save_work(&self.id, &list.work));
        }
        let has_changed = list.work != before;
        drop(list);
        if has_changed {
            self.show();
        }
        result
    }

    fn show(&self) {
        self.hide_solutions();
        let tell = self.on_change.borrow().clone();
        tell.emit(());
    }

    /// Takes in all of the student's stored work, and opens this assignment once it has a name.
    pub fn resume(&self) {
        self.change(|list| memory::load_works().values().for_each(|work| list.carry_over(work)));
        if !self.list().work.name.is_empty() {
            memory::assign(&self.id, true);
        }
    }

    /// Whether this page is that of an item.
    pub fn is_here(&self, offer: &Offer) -> bool {
        match offer.kind {
            Kind::Task => assigned::task().is_some_and(|(id, digest)| offer.is_task((&id, digest))),
            Kind::Gone => false,
            _ => page::address().trim_end_matches("index.html").ends_with(&offer.page),
        }
    }

    /// Marks the assigned items of this page. The style sheet hides the solutions of the open ones.
    fn hide_solutions(&self) {
        for line in self.list().lines().filter(|line| self.is_here(line.offer)) {
            let (offer, document) = (line.offer, page::document());
            let id = match offer.kind {
                Kind::Task => "main".to_owned(),
                Kind::Experiment | Kind::Outage => format!("experiment-{}", offer.id),
                Kind::Question => format!("question-{}", offer.id),
                Kind::Challenge => {
                    // The attribute name is a valid one.
                    page::playground().inspect(|root| _ = root.set_attribute("data-challenge", ""));
                    continue;
                }
                _ => continue,
            };
            // An outage explains its recovery before the fixes are tried.
            let has_run =
                self.list().work.items.get(&offer.key).is_some_and(|one| !one.run.is_empty());
            if let Some(element) = document.and_then(|document| document.get_element_by_id(&id)) {
                // The attribute name is a valid one.
                let _ = element.set_attribute(
                    "data-assigned",
                    if line.is_solved || has_run { "solved" } else { "open" },
                );
            }
        }
    }
}

impl Observer for Session {
    fn playground(&self, state: &Controller) {
        let found = |offer: &Offer| {
            let is_open = !matches!(offer.kind, Kind::Puzzle | Kind::Design | Kind::Exercise)
                && !self.recorded.borrow().contains(&offer.key);
            let criterion = offer.criteria.first().filter(|_| is_open)?;
            Some((offer.key.clone(), evidence::of(state, offer, criterion)?, criterion.revision()))
        };
        let new: Vec<_> = self.list().offers.iter().filter_map(found).collect();
        for (key, evidence, revision) in new {
            self.recorded.borrow_mut().push(key.clone());
            self.change(|list| {
                let attempt = list.work.item(&key);
                (attempt.run, attempt.input) = evidence;
                attempt.revision = revision;
            });
        }
    }

    fn stored(&self) {
        self.change(|_| ());
    }

    fn task_opened(&self) {
        self.show();
    }

    fn passed(&self, source: &str) {
        if let Some((id, digest)) = assigned::task() {
            self.change(|list| list.pass((&id, digest), source));
        }
    }

    fn solved_again(&self, slug: &str, variant: usize, run: &str) {
        self.change(|list| {
            for offer in
                list.offers.iter().filter(|offer| offer.kind == Kind::Puzzle && offer.slug == slug)
            {
                let attempt = list.work.item(&offer.key);
                if attempt.variant == Some(variant) {
                    run.clone_into(&mut attempt.run);
                }
            }
        });
    }

    fn has(&self, slug: &str) -> bool {
        self.list().offers.iter().any(|offer| offer.slug == slug)
    }

    fn variant(&self, slug: &str) -> Option<usize> {
        let list = self.list();
        list.offers
            .iter()
            .filter(|offer| offer.slug == slug)
            .find_map(|offer| offer.variant_in(&list.work))
    }

    fn exercise(&self, key: &str) -> Option<(String, Option<Answered>)> {
        self.stored();
        let list = self.list();
        list.assignment.position(key)?;
        let stored = list.work.items.get(key).and_then(|attempt| attempt.exercise.clone());
        Some((list.work.name.clone(), stored))
    }

    fn answered(&self, key: &str, answered: &Answered) {
        self.change(|list| list.answer(key, answered));
    }
}
