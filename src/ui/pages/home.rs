//! The home page's dynamic parts: progress in each lesson, where to continue, and saving, loading,
//! and clearing progress. The page also works without them.

use crate::lessons::demo::DemoPage;
use crate::lessons::progress::{Outline, Progress, next, next_story};
use crate::lessons::{path, story};
use crate::sim::sorted::SortedMap;
use crate::ui::browser::backup::{self, take_over};
use crate::ui::browser::{chooser, files, memory, page};
use crate::ui::pages::outages;
use gloo::events::EventListener;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlElement, HtmlInputElement};

/// Width of a topic's box on the map, in its own units.
const MAP_BOX: usize = 136;

/// Shows what this browser remembers, and lets the reader save, load and forget it.
pub fn start() {
    match page::data::<DemoPage>() {
        Ok(Some(DemoPage { outlines, .. })) => {
            Home { outlines, forgotten: RefCell::new(None) }.start()
        }
        Ok(None) => {}
        Err(cause) => page::show_panic(&cause),
    }
}

struct Home {
    outlines: Vec<Outline>,
    /// The most recently cleared progress, kept while the page is open.
    forgotten: RefCell<Option<SortedMap<String, Progress>>>,
}

impl Home {
    fn start(self) {
        let Some(section) = find("#progress") else { return };
        self.show();
        if memory::has_aside() {
            tell("Some progress was set aside after an error. You can bring it back.");
        }
        let home = Rc::new(self);
        let listener = Rc::clone(&home);
        EventListener::new(&section, "click", move |event| {
            let button = event
                .target()
                .and_then(|target| target.dyn_into::<Element>().ok()?.closest("[data-do]").ok()?);
            if let Some(what) = button.and_then(|button| button.get_attribute("data-do")) {
                listener.carry_out(&what);
            }
        })
        .forget();
        if let Some(chooser) = chooser() {
            let input = chooser.clone();
            EventListener::new(&chooser, "change", move |_| {
                let Some(file) = input.files().and_then(|files| files.get(0)) else { return };
                // So that the same file can be chosen again.
                input.set_value("");
                let home = Rc::clone(&home);
                spawn_local(async move {
                    match files::read(&file).await {
                        Ok(text) => home.load(&text),
                        Err(why) => tell(why),
                    }
                });
            })
            .forget();
        }
        set_hidden(&section, false);
    }

    fn carry_out(&self, what: &str) {
        match what {
            "save" => tell(backup::save().unwrap_or_else(|why| why)),
            "load" => chooser::choose("progress-file"),
            "forget" => {
                show_question(true);
                focus("#progress [data-do=keep]");
            }
            "keep" => {
                show_question(false);
                focus("#progress [data-do=forget]");
            }
            "delete" => {
                show_question(false);
                *self.forgotten.borrow_mut() = Some(memory::load_all());
                memory::forget_progress();
                self.show();
                tell("Forgotten. You can bring it back for as long as this page is open.");
                focus("#progress [data-do=undo]");
            }
            "undo" => {
                let forgotten = self.forgotten.borrow_mut().take().unwrap_or_default();
                let is_back = take_over(&forgotten) && memory::bring_back(take_over);
                self.show();
                if is_back {
                    tell("It is back.");
                } else {
                    let why = memory::why_unstored();
                    tell(&format!(
                        "{why}, so it is back only while this page is open. Save it to a file."
                    ));
                }
                // The button that had the focus is gone.
                focus("#progress [data-do=save]");
            }
            _ => {}
        }
    }

    fn load(&self, text: &str) {
        let loaded = backup::load(text);
        self.show();
        tell(&loaded.unwrap_or_else(|why| why));
    }

    /// Shows on the whole page what was reached.
    fn show(&self) {
        let all = memory::load_all();
        let of = |slug: &str| all.get(slug).cloned().unwrap_or_default();
        let (mut reached, mut right, mut done) = ((0, 0), (0, 0), 0);
        for outline in &self.outlines {
            let progress = of(&outline.slug);
            let pips: Vec<bool> = outline.reached(&progress).collect();
            let count = pips.iter().filter(|reached| **reached).count();
            let is_done = outline.is_done(&progress);
            show_lesson(outline, &pips, count, is_done);
            show_story(outline, progress.story.done);
            if !is_on_path(outline) {
                continue;
            }

            done += usize::from(is_done);
            reached = (reached.0 + count, reached.1 + pips.len());
            right = (right.0 + outline.right(&progress), right.1 + outline.questions.len());
        }
        outages::show();
        show_done((done, self.lesson_count()), &all);
        let is_empty = all.values().all(|progress| *progress == Progress::default());
        if let Some(says) = find("#progress .progress-says") {
            says.set_text_content(Some(&format!(
                "{} of {} experiments reached, {} of {} questions answered correctly.",
                reached.0, reached.1, right.0, right.1
            )));
        }
        let has_nothing =
            is_empty && memory::load_drafts().is_empty() && memory::load_works().is_empty();
        for (name, hidden) in [
            ("save", has_nothing),
            ("forget", is_empty),
            ("undo", self.forgotten.borrow().is_none() && !memory::has_aside()),
        ] {
            if let Some(button) = find(&format!("#progress [data-do={name}]")) {
                set_hidden(&button, hidden);
            }
        }
        self.show_return(done, &all);
        self.show_way_on(is_empty, of);
    }

    fn lesson_count(&self) -> usize {
        self.outlines.iter().filter(|outline| is_on_path(outline)).count()
    }

    /// For a reader who comes back: how far they are, and a puzzle that waits for them.
    fn show_return(&self, done: usize, all: &SortedMap<String, Progress>) {
        let is_solved = |one: &Progress| one.puzzles.values().any(|record| record.score.is_some());
        let solved = all.values().filter(|one| is_solved(one)).count();
        let links = page::all("a[data-puzzle]");
        let link_of = |outline: &Outline| {
            let own =
                |link: &&Element| link.get_attribute("data-puzzle").as_ref() == Some(&outline.slug);
            let progress = all.get(&outline.slug).filter(|progress| !is_solved(progress))?;
            let is_due = !progress.puzzles.is_empty() || outline.is_done(progress);
            links.iter().find(own).filter(|_| is_due)
        };
        let open = self.outlines.iter().rev().find_map(link_of);
        links.iter().for_each(|link| set_hidden(link, Some(link) != open));
        if let Some(line) = find(".hero-far") {
            let (lessons, puzzles) = (self.lesson_count(), links.len());
            let is_told = |outline: &&Outline| {
                is_on_path(outline) && all.get(&outline.slug).is_some_and(|one| one.story.done)
            };
            let stories = self.outlines.iter().filter(is_told).count();
            let words = format!(
                "{stories} of {lessons} stories played, {done} of {lessons} lessons done, {solved} of {puzzles} puzzles solved."
            );
            line.set_text_content(Some(&words));
        }
        if let Some(line) = find(".hero-return") {
            set_hidden(&line, all.values().all(|progress| *progress == Progress::default()));
        }
    }

    /// The lessons of the route that `assets/route.js` remembers, in its order.
    fn chosen_route(&self) -> Vec<Outline> {
        let id = find("html").and_then(|root| root.get_attribute("data-route")).unwrap_or_default();
        let outline_of = |entry: &Element| {
            let slug = entry.get_attribute("data-lesson")?;
            self.outlines.iter().find(|outline| outline.slug == slug).cloned()
        };
        page::all(&format!("#route-{id} [data-lesson]")).iter().filter_map(outline_of).collect()
    }

    /// The first button of the page: where to begin, or where to go on.
    fn show_way_on(&self, is_empty: bool, of: impl Fn(&str) -> Progress) {
        let last = memory::last();
        let route = self.chosen_route();
        let is_on_route = next(&route, None, &of).is_some();
        let outlines = if is_on_route { &route } else { &self.outlines };
        let has_begun = is_on_route || !is_empty || last.is_some();

        let stories = Vec::from_iter(outlines.iter().filter(|one| is_on_path(one)).cloned());
        let story = next_story(&stories, last.as_deref(), &of).map(|index| &stories[index]);
        let way = next(outlines, last.as_deref(), &of).filter(|_| has_begun);
        let way = way.and_then(|(lesson, experiment)| {
            let outline = outlines.get(lesson)?;
            Some((outline, outline.experiments.get(experiment)?))
        });
        let way = story.and_then(|story| Some((story, story.experiments.first()?))).or(way);
        for element in page::all("[data-way]") {
            let is_for_way_on = element.get_attribute("data-way").as_deref() == Some("on");
            set_hidden(&element, is_for_way_on != way.is_some());
        }
        let Some((outline, (id, title))) = way else { return };
        // An experiment builds on the text above it, so a lesson that is new opens with its story, or
        // after that at its top.
        let progress = of(&outline.slug);
        let (anchor, title) = match path::stop_in(&outline.slug) {
            Some(stop) if story.is_some() || !progress.has_begun_lesson() => {
                (if progress.story.done { "" } else { story::ADDRESS }.to_owned(), stop.question)
            }
            _ => (format!("#experiment-{id}"), title.as_str()),
        };
        if let Some(link) = find("a[data-way=on]") {
            // Addresses are relative to the page, which is at the site's root. The attribute name
            // is a valid one, so this cannot fail.
            let _ = link.set_attribute("href", &format!("./lessons/{}/{anchor}", outline.slug));
            link.set_text_content(Some(&format!("Go on with {}", outline.title)));
        }
        if let Some(line) = find("p[data-way=on]") {
            line.set_text_content(Some(&format!("Next: \u{201c}{title}\u{201d}")));
        }
    }
}

/// Extras are not counted as lessons.
fn is_on_path(outline: &Outline) -> bool {
    path::find(&outline.slug).is_some()
}

/// How many lessons are done, and what was reached beyond their cores.
fn show_done((done, lessons): (usize, usize), all: &SortedMap<String, Progress>) {
    let Some(line) = find("#progress .progress-done") else { return };
    let deep = line.get_attribute("data-deep").unwrap_or_default();
    let deep = deep.split(' ').filter_map(|name| name.split_once('/'));
    let is_reached =
        |(slug, id): &(&str, &str)| all.get(*slug).is_some_and(|one| one.reached.contains_key(*id));
    line.set_text_content(Some(&format!(
        "{done} of {lessons} lessons are done. In deep dives and extras, you have reached {} of {} more experiments.",
        deep.clone().filter(is_reached).count(),
        deep.count()
    )));
}

/// Marks the link to a lesson's story once that is done.
fn show_story(outline: &Outline, is_done: bool) {
    if let Some(link) = find(&format!("li[data-lesson=\"{}\"] .topic-story", outline.slug)) {
        // The attribute name is a valid one, so this cannot fail.
        let _ = link.toggle_attribute_with_force("data-played", is_done);
    }
}

/// What was reached in a lesson, on the path and on the map.
fn show_lesson(outline: &Outline, pips: &[bool], count: usize, is_done: bool) {
    let words = format!("{count} of {} experiments reached", pips.len());
    // Attribute names here are valid ones, so none of this can fail.
    for entry in page::all(&format!("li[data-lesson=\"{}\"]", outline.slug)) {
        let _ = entry.toggle_attribute_with_force("data-done", is_done);
    }
    if let Some(drawing) = find(&format!(".topic-progress[data-lesson=\"{}\"]", outline.slug)) {
        for (index, reached) in pips.iter().enumerate() {
            let Ok(Some(pip)) = drawing.query_selector(&format!(".pip:nth-child({})", index + 1))
            else {
                continue;
            };
            let _ = if *reached {
                pip.set_attribute("data-on", "")
            } else {
                pip.remove_attribute("data-on")
            };
        }
        let _ = drawing.set_attribute("aria-label", &words);
    }
    if let Some(bar) = find(&format!(".map-reached[data-lesson=\"{}\"]", outline.slug)) {
        let _ = bar.set_attribute("width", &(MAP_BOX * count / pips.len().max(1)).to_string());
        if let Ok(Some(topic)) = bar.closest(".map-topic") {
            let _ = topic.set_attribute("aria-description", &words);
        }
    }
}

/// Shows or hides the question that comes before progress is deleted.
fn show_question(is_asked: bool) {
    if let Some(question) = find("#forgetting") {
        set_hidden(&question, !is_asked);
    }
}

fn find(selector: &str) -> Option<Element> {
    page::document()?.query_selector(selector).ok()?
}

fn chooser() -> Option<HtmlInputElement> {
    find("#progress input[type=file]")?.dyn_into().ok()
}

fn focus(selector: &str) {
    if let Some(element) = find(selector).and_then(|element| element.dyn_into::<HtmlElement>().ok())
    {
        // An element that cannot take the focus leaves it where it is.
        let _ = element.focus();
    }
}

fn set_hidden(element: &Element, hidden: bool) {
    // The attribute name is a valid one, so this cannot fail.
    let _ = if hidden {
        element.set_attribute("hidden", "")
    } else {
        element.remove_attribute("hidden")
    };
}

fn tell(sentence: &str) {
    if let Some(place) = find("#progress .progress-news") {
        place.set_text_content(Some(sentence));
    }
}
