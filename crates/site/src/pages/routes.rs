//! The short routes: a few lessons for one purpose, in an order that can be read.
//!
//! A page has the markup of every route. `data-on-route` shows an element only while the reader is
//! on that route, and `data-off-route` hides it then (`assets/route.js`).

use crate::pages::widgets::turn_to;
use crate::pages::{capstone, designs};
use design::Brief;
use faultline::class::duration;
use faultline::lessons::path::{self, CAPSTONE, Stop};
use faultline::lessons::source::Lesson;
use maud::{Html, html};
use std::collections::BTreeMap;

struct Route {
    /// Browsers store it, and `assets/styles/routes.css` lists it.
    id: &'static str,
    title: &'static str,
    about: &'static str,
    lessons: &'static [u8],
    /// What stands between its last lesson and its review.
    practice: &'static [Practice],
}

/// A step of a route that is no lesson.
struct Practice {
    title: &'static str,
    /// What the reader does there.
    about: &'static str,
    /// Relative to the site's root. A deep dive's has a fragment.
    address: &'static str,
    minutes: u32,
}

const FOR_AN_INTERVIEW: &[Practice] = &[
    Practice {
        title: "Back-of-the-envelope estimates",
        about: "Go from daily users to machines, with fresh numbers each time.",
        address: "lessons/21-queueing-theory/#back-of-the-envelope-estimates",
        minutes: 7,
    },
    Practice {
        title: "Pay once",
        about: "Design it: order the steps of a checkout, and we look for the run that breaks it.",
        address: "puzzles/design-pay-once/",
        minutes: 15,
    },
    Practice {
        title: "Design a key-value store",
        about: "Work through a whole question, from requirements to failures.",
        address: "key-value-store/",
        minutes: 35,
    },
];

static ROUTES: [Route; 3] = [
    Route {
        id: "services",
        title: "I run services",
        about: "Choose timeouts, retry safely, and keep an overload from spreading.",
        lessons: &[12, 13, 21, 18, 19, 9],
        practice: &[],
    },
    Route {
        id: "storage",
        title: "I build storage",
        about: "Place the copies, keep them in step, and say what a read may return.",
        lessons: &[2, 4, 5, 8, 6, 23],
        practice: &[],
    },
    Route {
        id: "interview",
        title: "I have an interview",
        about: "Learn the trade-offs that a system design question turns on, and then practice.",
        lessons: &[1, 4, 5, 8, 12, 18, 25, 21],
        practice: FOR_AN_INTERVIEW,
    },
];

impl Route {
    fn stops(&self) -> impl Iterator<Item = &'static Stop> {
        self.lessons.iter().filter_map(|number| path::lessons().find(|stop| stop.number == *number))
    }

    fn place_of(&self, slug: &str) -> Option<usize> {
        self.stops().position(|stop| stop.slug == slug)
    }

    /// The address and the title of the step at a place. The review comes last.
    fn page_at(&self, place: usize) -> (String, &'static str) {
        let lessons = self.stops().map(|stop| (path::address(stop.slug), stop.title));
        let practice = self.practice.iter().map(|step| (step.address.to_owned(), step.title));
        let step = lessons.chain(practice).nth(place);
        step.unwrap_or_else(|| ("review/".to_owned(), "Review your route"))
    }

    /// The way back and on, at the foot of the page at a place. It leads past that page's deep dive,
    /// which stands above it.
    fn turn(&self, place: usize) -> Html {
        let (own, _) = self.page_at(place);
        let has_dive = self.page_at(place + 1).0.starts_with(&own);
        html! {
            nav class="turn" data-on-route=(self.id) aria-label="Before and after on your route" {
                @if let Some((address, title)) = place.checked_sub(1).map(|at| self.page_at(at)) {
                    (turn_to(&address, "Before", title))
                } @else {
                    (turn_to(&self.plan(), "Your route", self.title))
                }
                @let (address, title) = self.page_at(place + 1 + usize::from(has_dive));
                (turn_to(&address, "Next", title))
            }
        }
    }

    /// The address of its card on the home page.
    fn plan(&self) -> String {
        format!("#route-{}", self.id)
    }

    /// A step in its plan. The link puts the reader on the route.
    fn link(&self, address: &str, title: &str, minutes: u32) -> Html {
        html! {
            a href={ "./" (address) } data-choose-route=(self.id) { (title) }
            span class="topic-note" { (minutes) " min" }
        }
    }

    /// Names the route, says where on it the page is, and offers to leave it.
    fn bar(&self, position: &str) -> Html {
        html! {
            div class="route-bar" data-on-route=(self.id) {
                span { a href={ "./" (self.plan()) } { (self.title) } ": " (position) }
                button class="link-btn" type="button" data-choose-route="" { "Leave the route" }
            }
        }
    }
}

/// The routes that have a lesson, each with the lesson's place on it.
fn through(slug: &str) -> impl Iterator<Item = (&'static Route, usize)> {
    ROUTES.iter().filter_map(move |route| Some((route, route.place_of(slug)?)))
}

/// The ids of all routes.
pub fn ids() -> String {
    ROUTES.each_ref().map(|route| route.id).join(" ")
}

/// The ids of the routes that have a lesson.
pub fn ids_with(slug: &str) -> String {
    through(slug).map(|(route, _)| route.id).collect::<Vec<_>>().join(" ")
}

/// The ids of the routes that lack a lesson.
pub fn ids_without(slug: &str) -> String {
    let others = ROUTES.iter().filter(|route| route.place_of(slug).is_none());
    others.map(|route| route.id).collect::<Vec<_>>().join(" ")
}

/// How far the reader is, above a lesson.
pub fn lesson_bars(slug: &str) -> Html {
    html! {
        @for route in &ROUTES {
            @if let Some(place) = route.place_of(slug) {
                (route.bar(&format!("lesson {} of {}", place + 1, route.lessons.len())))
            } @else {
                (route.bar("this lesson is a detour"))
            }
        }
    }
}

/// The routes that have the practice at an address, each with that step's place on it.
fn through_practice(address: &str) -> impl Iterator<Item = (&'static Route, usize)> {
    ROUTES.iter().filter_map(move |route| {
        let index = route.practice.iter().position(|step| step.address == address)?;
        Some((route, route.lessons.len() + index))
    })
}

/// The ids of the routes that have the practice at an address.
pub fn ids_with_practice(address: &str) -> String {
    through_practice(address).map(|(route, _)| route.id).collect::<Vec<_>>().join(" ")
}

/// How far the reader is, above a page of practice.
pub fn practice_bars(address: &str) -> Html {
    html! {
        @for (route, place) in through_practice(address) {
            @let number = place + 1 - route.lessons.len();
            (route.bar(&format!("practice {number} of {}", route.practice.len())))
        }
    }
}

/// The way back and on, at the foot of a page of practice.
pub fn practice_turns(address: &str) -> Html {
    html! { @for (route, place) in through_practice(address) { (route.turn(place)) } }
}

/// The way on, at the end of a deep dive that a route has as practice.
pub fn practice_buttons(address: &str) -> Html {
    html! {
        @for (route, place) in through_practice(address) {
            @let (next, title) = route.page_at(place + 1);
            p class="done-acts" data-on-route=(route.id) {
                a class="btn btn-main" href={ "./" (next) } { "Next: " (title) }
            }
        }
    }
}

/// Says above the review that it has the route's lessons alone.
pub fn review_bars() -> Html {
    html! {
        @for route in &ROUTES { (route.bar(&format!("only its {} lessons", route.lessons.len()))) }
    }
}

/// The main button after a lesson's core or its puzzle: one for the path, and one for each route through
/// the lesson. `data-short` is its label where there is little room.
pub fn next_buttons(slug: &str, lessons: &BTreeMap<String, Lesson>) -> Html {
    let later = path::lessons().skip_while(|stop| stop.slug != slug).skip(1);
    let next = later.take(1).find(|stop| lessons.contains_key(stop.slug));
    html! {
        @if capstone::follows(slug) {
            a class="btn btn-main" data-off-route=(ids_with(slug)) data-short="Next page"
                href={ "./" (capstone::address()) } { "Next: " (CAPSTONE.title) }
        } @else if let Some(stop) = next {
            a class="btn btn-main" data-off-route=(ids_with(slug)) data-short="Next lesson"
                href={ "./" (path::address(stop.slug)) } { "Next: " (stop.title) }
        } @else {
            a class="btn btn-main" data-off-route=(ids_with(slug)) data-short="All lessons"
                href="./#path" { "All lessons" }
        }
        @for (route, place) in through(slug) {
            @let (address, title) = route.page_at(place + 1);
            @let is_last = place + 1 == route.lessons.len();
            @let after_last = if route.practice.is_empty() { "Review" } else { "Practice" };
            a class="btn btn-main" data-on-route=(route.id) href={ "./" (address) }
                data-short=(if is_last { after_last } else { "Next lesson" })
            {
                "Next: " (title)
                @if !is_last {
                    " (" (place + 2) " of " (route.lessons.len()) ")"
                }
            }
        }
    }
}

/// The way back and on, at the foot of a lesson.
pub fn turns(slug: &str) -> Html {
    html! { @for (route, place) in through(slug) { (route.turn(place)) } }
}

/// A button that leads to each route's plan.
pub fn links() -> Html {
    html! { @for route in &ROUTES { a class="btn" href=(route.plan()) { (route.title) } } }
}

/// The section of the home page. `minutes` gives those of a lesson's core, if it is on the site.
pub fn section(briefs: &[Brief], minutes: impl Fn(&str) -> Option<u32>) -> Html {
    html! {
        section class="path routes" id="routes" {
            h2 { "Three short routes" }
            p { "On a route, each step leads to the next, and a review of its lessons comes last." }
            ul { @for route in &ROUTES { (card(route, briefs, &minutes)) } }
        }
    }
}

fn card(route: &Route, briefs: &[Brief], minutes: impl Fn(&str) -> Option<u32>) -> Html {
    let stops: Vec<_> =
        route.stops().filter_map(|stop| Some((stop, minutes(stop.slug)?))).collect();
    let practice = route.practice.iter().map(|step| step.minutes);
    let total: u32 = stops.iter().map(|(_, minutes)| *minutes).chain(practice).sum();
    let slugs: Vec<&str> = route.stops().map(|stop| stop.slug).collect();

    html! {
        li id={ "route-" (route.id) } data-practice[!route.practice.is_empty()] {
            h3 { (route.title) }
            p { (route.about) }
            div class="route-plan" {
                ol {
                    @for (stop, minutes) in stops {
                        li data-lesson=(stop.slug) {
                            (route.link(&path::address(stop.slug), stop.title, minutes))
                        }
                    }
                }
                @if !route.practice.is_empty() {
                    ol aria-label="Practice" {
                        @for step in route.practice {
                            li { (route.link(step.address, step.title, step.minutes)) p { (step.about) } }
                        }
                    }
                }
            }
            @if let Some(links) = designs::links(briefs, &slugs).filter(|_| route.practice.is_empty()) {
                p { (links) }
            }
            p class="route-total" {
                a class="btn" href={ "./" (route.page_at(0).0) } data-choose-route=(route.id)
                    data-off-route=(route.id) { "Take this route" }
                span data-on-route=(route.id) { "You are on this route." }
                span { (duration(total)) }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_route_lists_all_of_its_lessons_and_adds_up_their_minutes() {
        let html = section(&[], |_| Some(19)).into_string();
        assert_eq!(html.matches("<li data-lesson").count(), 20);
        assert_eq!(html.matches(">1 h 54 min<").count(), 2);
        assert_eq!(html.matches(">3 h 29 min<").count(), 1, "eight lessons, and the practice");
    }
}
