//! The boxes of the stage: each with its region's name above its nodes, and its customer below them.

use crate::lessons::typeset::text_width;
use crate::sim::Figure;
use crate::sim::account::Service;
use crate::ui::pictures::stage::figure::figure;
use crate::ui::widgets::svg::{layer, rounded, sized_text};
use presenter::customers::words::fare;
use presenter::run::Run;
use presenter::stage::arrangement::Arrangement;
use presenter::stage::geometry::{Area, Point};
use presenter::stage::places::{CUSTOMER, NAME};
use yew::prelude::*;

/// The classes of a customer's words.
const WORDS: &str = "customer-words note-start";
/// The font size of a name, and of a customer's words.
const LETTERS: (f32, f32) = (15.0, 13.0);
/// What a name leaves of its line, for the margins and the menu's sign.
const BESIDE_NAME: f32 = 36.0;

pub fn view(run: &Run, arranged: &Arrangement) -> Html {
    let timeline = run.timeline();
    let world = timeline.clock().world();
    let services = world.account_of_customers().map_or(&[][..], |account| account.services());
    let places = world.places();
    let has_names = world.params().regions().is_some();

    let boxes = arranged.boxes.iter().enumerate().map(|(index, area)| {
        let name = places.get(index).map_or("", |place| &place.name);
        html! {
            <g class="place">
                { rounded("place-box", area.sides(), 10.0) }
                if has_names { { label(name, area) } }
                { for services.get(index).map(|service| customer(service, name, area, world.now_us())) }
            </g>
        }
    });
    layer("layer-places", boxes)
}

fn label(name: &str, area: &Area) -> Html {
    let size = LETTERS.0.min((area.width() - BESIDE_NAME) / text_width(name, 1.0));
    sized_text(
        "place-name note-start",
        [area.left + 10.0, area.top + NAME - 8.0, size],
        name.to_owned(),
    )
}

fn customer(service: &Service, place: &str, area: &Area, now_us: u64) -> Html {
    let (mood, what, detail) = fare(service.fare(now_us), now_us);
    let middle = Point::new(area.left + 19.0, area.bottom - CUSTOMER / 2.0 - 1.0);
    let left = middle.x + 17.0;
    let words = format!("{what} {detail}");
    let fits_one_line = text_width(&words, LETTERS.1) < area.right - left - 6.0;
    html! {
        <g class="customer" data-mood={mood.name()} role="img" aria-label={format!("The customer of {place}: {words}")}>
            { figure(Figure::Person, middle, 26.0) }
            if fits_one_line {
                { sized_text(WORDS, [left, middle.y + 5.0, LETTERS.1], words) }
            } else {
                { sized_text(WORDS, [left, middle.y - 2.0, LETTERS.1], what) }
                { sized_text(WORDS, [left, middle.y + 12.0, LETTERS.1], detail) }
            }
        </g>
    }
}
