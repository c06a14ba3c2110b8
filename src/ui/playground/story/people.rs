//! The people of a story, in a row at the foot of its picture.

use crate::lessons::story::{Mood, Person, Step};
use crate::sim::Figure;
use crate::ui::pictures::stage::figure::figure;
use crate::ui::widgets::svg::icon;
use presenter::controller::Controller;
use presenter::stage::geometry::Point;
use yew::prelude::*;

pub fn view(state: &Controller, step: &Step) -> Html {
    let people = &state.views().story.people;
    let now_us = state.session().run.now_us();
    let one = |(index, one)| {
        let line = step.line(index, now_us);
        let (mood, say) = line.map_or((Mood::Calm, ""), |line| (line.mood, &line.say));
        person(index, one, mood, say)
    };
    html! { if !people.is_empty() { <ul class="people">{ for people.iter().enumerate().map(one) }</ul> } }
}

/// Their mood shows as a sign and as the shape of their bubble, besides its color.
fn person(index: usize, Person { name, role }: &Person, mood: Mood, say: &str) -> Html {
    let sign = match mood {
        Mood::Calm => None,
        Mood::Waiting => Some("#i-clock"),
        Mood::Served => Some("#i-check"),
        Mood::Wronged => Some("#i-warn"),
    };
    html! {
        <li class="person" data-mood={mood.name()}>
            <div class="person-self" data-person={index.to_string()}>
                <svg class="person-figure" viewBox="-18 -18 36 36" aria-hidden="true">{ figure(Figure::Person, Point::default(), 36.0) }</svg>
                { for sign.map(icon) }
                <b>{ name }</b>
                <small>{ role }</small>
            </div>
            // Keyed by its words, so that a new line pops up.
            if !say.is_empty() {
                <p class="person-says" key={say} data-says="">
                    <span class="sr-only">{ format!("{name}, {}: ", mood.name()) }</span>{ say }
                </p>
            }
        </li>
    }
}
