//! The home page's short routes: a few lessons for one purpose, in an order that can be read.

use faultline::class::duration;
use faultline::lessons::path;
use maud::{Markup, html};

/// Who a route is for, what it gives them, and the numbers of its lessons.
const ROUTES: [(&str, &str, &[u8]); 3] = [
    (
        "I run services",
        "Choose timeouts, retry safely, and keep an overload from spreading.",
        &[12, 13, 21, 18, 19, 9],
    ),
    (
        "I build storage",
        "Place the copies, keep them in step, and say what a read may return.",
        &[2, 4, 5, 8, 6, 23],
    ),
    (
        "I have an interview",
        "The trade-offs that a system design question turns on.",
        &[1, 4, 5, 8, 12, 18],
    ),
];

/// The section of the home page. `minutes` gives those of a lesson's core, if it is on the site.
pub fn section(minutes: impl Fn(&str) -> Option<u32>) -> Markup {
    html! {
        section class="path routes" id="routes" {
            h2 { "Three short routes" }
            p {
                "If you have an evening, take one of these. The "
                a href="./review/" { "review page" } " has every lesson’s conclusions."
            }
            ul {
                @for (title, about, numbers) in ROUTES { (route(title, about, numbers, &minutes)) }
            }
        }
    }
}

/// A route, unless none of its lessons is on the site.
fn route(
    title: &str,
    about: &str,
    numbers: &[u8],
    minutes: impl Fn(&str) -> Option<u32>,
) -> Markup {
    let stops: Vec<_> = numbers
        .iter()
        .filter_map(|number| path::lessons().find(|stop| stop.number == *number))
        .filter_map(|stop| Some((stop, minutes(stop.slug)?)))
        .collect();
    let total: u32 = stops.iter().map(|(_, minutes)| minutes).sum();
    html! {
        @if total > 0 {
            li {
                h3 { (title) }
                p { (about) }
                ol {
                    @for (stop, minutes) in stops {
                        li data-lesson=(stop.slug) {
                            a href={ "./lessons/" (stop.slug) "/" } { (stop.title) }
                            span class="topic-note" { (minutes) " min" }
                        }
                    }
                }
                p class="route-total" { (duration(total)) }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_route_lists_all_of_its_lessons_and_adds_up_their_minutes() {
        let html = section(|_| Some(19)).into_string();
        assert_eq!(html.matches("<li data-lesson").count(), 18);
        assert_eq!(html.matches(">1 h 54 min<").count(), 3);
    }
}
