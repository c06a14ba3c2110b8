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
use maud::{Markup, html};
use std::collections::BTreeMap;

struct Route {
    /// Browsers store it, and `assets/styles/routes.css` lists it.
    id: &'static str,
    title: &'static str,
    about: &'static str,
    lessons: &'static [u8],
    /// Whether the closing design stands between its last lesson and its review.
    ends_in_capstone: bool,
}

static ROUTES: [Route; 3] = [
    Route {
        id: "services",
        title: "I run services",
        about: "Choose timeouts, retry safely, and keep an overload from spreading.",
        lessons: &[12, 13, 21, 18, 19, 9],
        ends_in_capstone: false,
    },
    Route {
        id: "storage",
        title: "I build storage",
        about: "Place the copies, keep them in step, and say what a read may return.",
        lessons: &[2, 4, 5, 8, 6, 23],
        ends_in_capstone: false,
    },
    Route {
        id: "interview",
        title: "I have an interview",
        about: "The trade-offs that a system design question turns on.",
        lessons: &[1, 4, 5, 8, 12, 18],
        ends_in_capstone: true,
    },
];

impl Route {
    fn stops(&self) -> impl Iterator<Item = &'static Stop> {
        self.lessons.iter().filter_map(|number| path::lessons().find(|stop| stop.number == *number))
    }

    fn place_of(&self, slug: &str) -> Option<usize> {
        self.stops().position(|stop| stop.slug == slug)
    }

    /// The address and the title of the page at a place. The review comes last.
    fn page_at(&self, place: usize) -> (String, &'static str) {
        match self.stops().nth(place) {
            Some(stop) => (path::address(stop.slug), stop.title),
            None if self.ends_in_capstone && place == self.lessons.len() => {
                (capstone::address(), CAPSTONE.title)
            }
            None => ("review/".to_owned(), "Review your route"),
        }
    }

    /// The way back and on, from a place.
    fn turn(&self, place: usize) -> Markup {
        html! {
            nav class="turn" data-on-route=(self.id) aria-label="Before and after on your route" {
                @if let Some((address, title)) = place.checked_sub(1).map(|at| self.page_at(at)) {
                    (turn_to(&address, "Before", title))
                } @else {
                    (turn_to("#routes", "Your route", self.title))
                }
                @let (address, title) = self.page_at(place + 1);
                (turn_to(&address, "Next", title))
            }
        }
    }

    /// Names the route, says where on it the page is, and offers to leave it.
    fn bar(&self, position: &str) -> Markup {
        html! {
            div class="route-bar" data-on-route=(self.id) {
                span { a href={ "./#route-" (self.id) } { (self.title) } ": " (position) }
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
pub fn lesson_bars(slug: &str) -> Markup {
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

fn with_capstone() -> impl Iterator<Item = &'static Route> {
    ROUTES.iter().filter(|route| route.ends_in_capstone)
}

/// The ids of the routes that end in the closing design.
pub fn ids_with_capstone() -> String {
    with_capstone().map(|route| route.id).collect::<Vec<_>>().join(" ")
}

/// How far the reader is, above the closing design.
pub fn capstone_bars() -> Markup {
    html! { @for route in with_capstone() { (route.bar("the last step")) } }
}

/// The way back and on, at the foot of the closing design.
pub fn capstone_turns() -> Markup {
    html! { @for route in with_capstone() { (route.turn(route.lessons.len())) } }
}

/// Says above the review that it has the route's lessons alone.
pub fn review_bars() -> Markup {
    html! {
        @for route in &ROUTES { (route.bar(&format!("only its {} lessons", route.lessons.len()))) }
    }
}

/// The main button after a lesson's core or its puzzle: one for the path, and one for each route through
/// the lesson. `data-short` is its label where there is little room.
pub fn next_buttons(slug: &str, lessons: &BTreeMap<String, Lesson>) -> Markup {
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
            @let after_last = if route.ends_in_capstone { "Next page" } else { "Review" };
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
pub fn turns(slug: &str) -> Markup {
    html! { @for (route, place) in through(slug) { (route.turn(place)) } }
}

/// A button that starts each route.
pub fn links() -> Markup {
    html! {
        @for route in &ROUTES {
            a class="btn" href={ "./" (route.page_at(0).0) } data-choose-route=(route.id) {
                (route.title)
            }
        }
    }
}

/// The section of the home page. `minutes` gives those of a lesson's core, if it is on the site.
pub fn section(briefs: &[Brief], minutes: impl Fn(&str) -> Option<u32>) -> Markup {
    html! {
        section class="path routes" id="routes" {
            h2 { "Three short routes" }
            p { "On a route, each lesson leads to the next. It ends with a review of all six." }
            ul { @for route in &ROUTES { (card(route, briefs, &minutes)) } }
        }
    }
}

fn card(route: &Route, briefs: &[Brief], minutes: impl Fn(&str) -> Option<u32>) -> Markup {
    let stops: Vec<_> =
        route.stops().filter_map(|stop| Some((stop, minutes(stop.slug)?))).collect();
    let total: u32 = stops.iter().map(|(_, minutes)| minutes).sum();
    let slugs: Vec<&str> = route.stops().map(|stop| stop.slug).collect();

    html! {
        li id={ "route-" (route.id) } {
            h3 { (route.title) }
            p { (route.about) }
            ol {
                @for (stop, minutes) in stops {
                    li data-lesson=(stop.slug) {
                        a href={ "./" (path::address(stop.slug)) } data-choose-route=(route.id) {
                            (stop.title)
                        }
                        span class="topic-note" { (minutes) " min" }
                    }
                }
            }
            @if route.ends_in_capstone {
                p { "Then put them together: " a href={ "./" (capstone::address()) } { (CAPSTONE.title) } "." }
            }
            @if let Some(links) = designs::links(briefs, &slugs) { p { (links) } }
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
        assert_eq!(html.matches("<li data-lesson").count(), 18);
        assert_eq!(html.matches(">1 h 54 min<").count(), 3);
    }
}
