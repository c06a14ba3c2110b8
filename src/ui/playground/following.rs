//! Ties the playground to the text. `assets/following.js` says which part the reader has scrolled to,
//! and `assets/figures.js` which moment of a figure they press.

use crate::lessons::preset;
use crate::ui::browser::{keeping, page};
use gloo::events::EventListener;
use presenter::controller::{Controller, Figure, Input, Reading, TextPart, UsedPart};
use web_sys::Element;
use yew::Callback;

/// Tells of the part in view, now and whenever there is another, and of each press that asks for a run.
pub fn listen(tell: Callback<Input>) -> Vec<EventListener> {
    let Some(window) = page::window() else { return Vec::new() };
    if let Some(text_part) = marked_part() {
        tell.emit(Input::InView(text_part, used_part()));
    }
    // The reader may have pressed a figure while the program was loading.
    tell_of_figure_press(&tell);

    let buttons = page::all("[data-frame] > button");
    let presses = buttons.iter().filter_map(|button| {
        let id = button.parent_element()?.get_attribute("data-frame")?;
        let tell = tell.clone();
        Some(EventListener::new(button, "click", move |_| tell.emit(Input::ShowThis(id.clone()))))
    });
    let mut listeners: Vec<EventListener> = presses.collect();
    listeners.push(EventListener::new(&window, "figure-pressed", {
        let tell = tell.clone();
        move |_| tell_of_figure_press(&tell)
    }));
    listeners.push(EventListener::new(&window, "passage-in-view", move |_| {
        tell.emit(Input::InView(marked_part().unwrap_or(TextPart::Opening), used_part()));
    }));
    listeners
}

/// Makes a choice from the list a step that Back undoes, and has `assets/following.js` bring up its section.
/// Setting the fragment would do both, but would also take the focus from the list.
pub fn go_to_preset(id: &str) {
    keeping::push(&format!("{}{id}", preset::ADDRESS));
    page::announce("preset-chosen", "");
}

/// Has `assets/following.js` bring up the first of these names that the text has, for a run that was sent.
pub fn go_to_origin(names: &[String]) {
    page::announce("link-received", &names.join(" "));
}

/// Has `assets/following.js` bring up the part at which the reader has made the run on the stage.
pub fn go_to_part(text_part: &TextPart, paragraph: &str) {
    page::announce("run-returned", &format!("{} {paragraph}", text_part.name()));
}

/// Where the reader is; `None` on a page without a lesson's text.
pub fn reading() -> Option<Reading> {
    let playground = page::playground()?;
    Some(Reading {
        heading: playground.get_attribute("data-heading")?,
        paragraph: playground.get_attribute("data-paragraph").unwrap_or_default(),
        text_part: marked_part().unwrap_or(TextPart::Opening),
    })
}

fn marked_part() -> Option<TextPart> {
    let marked = page::all("[data-in-view]").pop()?;
    let named = |attribute| marked.get_attribute(attribute);
    let section = named("data-frame").map(TextPart::Section);
    let card = named("data-experiment").map(TextPart::Card);
    let listing = named("data-preset").zip(named("data-scenario"));
    let listing = listing.map(|(preset, scenario)| TextPart::Rules { preset, scenario });
    section.or(card).or(listing).or_else(|| figure(&marked).map(TextPart::Figure))
}

fn figure(element: &Element) -> Option<Figure> {
    Some(Figure {
        id: element.id(),
        scenario: element.get_attribute("data-figure")?,
        start_us: time_us(element, "data-start")?,
        end_us: time_us(element, "data-end")?,
    })
}

fn time_us(element: &Element, attribute: &str) -> Option<u64> {
    element.get_attribute(attribute)?.parse().ok()
}

fn tell_of_figure_press(tell: &Callback<Input>) {
    let Some(pressed) = page::all(".picture[data-pressed]").pop() else { return };
    if let Some((figure, time_us)) = figure(&pressed).zip(time_us(&pressed, "data-pressed")) {
        tell.emit(Input::PressFigure(figure, time_us));
    }
}

fn used_part() -> UsedPart {
    if page::all(".prose[data-left-own]").is_empty() { UsedPart::InView } else { UsedPart::Left }
}

/// What the text has been told of the playground. It is told in every frame, but only of changes.
#[derive(Default)]
pub struct Shown {
    /// The id of the frame whose section is marked.
    followed: Option<String>,
    /// The scenario whose figures have a line, and its time in virtual microseconds.
    moment: Option<(String, u64)>,
    /// The experiments whose figures have been uncovered.
    answered: Vec<String>,
}

impl Shown {
    /// Brings the text's sections and figures up to date.
    pub fn update(&mut self, state: &Controller) {
        self.mark_section(state.session().frame.as_ref().map(|frame| frame.id.as_str()));

        let moment = state.pictured_moment().map(|(name, time_us)| (name.to_owned(), time_us));
        if moment != self.moment {
            let detail = moment.as_ref().map(|(name, time_us)| format!("{time_us} {name}"));
            page::announce("stage-moved", &detail.unwrap_or_default());
            self.moment = moment;
        }

        for experiment in state.answered_experiments() {
            if !self.answered.contains(&experiment.id) {
                page::announce("experiment-answered", &experiment.id);
                self.answered.push(experiment.id.clone());
            }
        }
    }

    fn mark_section(&mut self, followed: Option<&str>) {
        if self.followed.as_deref() == followed {
            return;
        }

        self.followed = followed.map(str::to_owned);
        for section in page::all(".section-run") {
            let is_shown = section.get_attribute("data-frame") == self.followed;
            // Style sheets find the passage as what follows its block, and a preset wraps its line.
            let preset = section.closest(".preset").ok().flatten();
            for block in preset.into_iter().chain([section]) {
                // The attribute name is a valid one.
                let _ = block.toggle_attribute_with_force("data-shown", is_shown);
            }
        }
    }
}
