//! How the parts of a page tell a student's checklist what happens. Without an open assignment
//! nothing listens, and the checklist's part is never loaded.

use crate::lessons::work::Answered;
use presenter::controller::Controller;
use std::cell::OnceCell;
use std::rc::Rc;

/// What follows a student's work.
pub trait Observer {
    /// A playground has handled an input.
    fn playground(&self, state: &Controller);
    /// Progress or a draft has been stored.
    fn stored(&self);
    /// The workbench has opened its [`task`].
    fn task_opened(&self);
    /// The student's script has passed that task's check.
    fn passed(&self, source: &str);
    /// This run solves a variant of the puzzle of the lesson in this folder once more.
    fn solved_again(&self, slug: &str, variant: usize, run: &str);
    /// Whether something is assigned whose progress is stored under this folder.
    fn has(&self, slug: &str) -> bool;
    /// The index of the student's variant, if the puzzle of the lesson in this folder is assigned.
    fn variant(&self, slug: &str) -> Option<usize>;
    /// The student's name and stored try, if the exercise with this key is assigned.
    fn exercise(&self, key: &str) -> Option<(String, Option<Answered>)>;
    /// The student has checked answers to the exercise with this key.
    fn answered(&self, key: &str, answered: &Answered);
}

thread_local! {
    static OBSERVER: OnceCell<Rc<dyn Observer>> = const { OnceCell::new() };
    static TASK: OnceCell<(String, u64)> = const { OnceCell::new() };
}

/// A page has one for as long as it is open.
pub fn install(observer: Rc<dyn Observer>) {
    OBSERVER.with(|place| _ = place.set(observer));
}

/// The page's observer, if an assignment is open.
pub fn observer() -> Option<Rc<dyn Observer>> {
    OBSERVER.with(|place| place.get().cloned())
}

/// Notes the workbench's task, also for an assignment that is opened later.
pub fn open_task(id: &str, digest: u64) {
    TASK.with(|place| _ = place.set((id.to_owned(), digest)));
    observer().inspect(|observer| observer.task_opened());
}

/// The id and the digest of the task that the page's workbench has open.
pub fn task() -> Option<(String, u64)> {
    TASK.with(|place| place.get().cloned())
}
