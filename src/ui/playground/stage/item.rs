//! The small things that a node holds or a message carries: a row of tokens, and a count of those
//! that have no room. Knows no algorithm.

use crate::sim::{Item, Items};
use crate::ui::svg::{self, px};
use crate::ui::tone::tone_name;
use yew::prelude::*;

/// From the middle of a token to that of the next.
pub const PITCH: f32 = 19.0;

/// One place of a row.
#[derive(Clone, Copy, PartialEq, Debug)]
enum Place<'a> {
    Token(&'a Item),
    /// This many more.
    More(usize),
}

/// How many places a row takes if it may take `room`.
pub fn length(items: &[Items], room: usize) -> usize {
    places(items, room).len()
}

/// Renders a row of at most `room` places, centered on the origin.
pub fn row(items: &[Items], room: usize) -> Html {
    let places = places(items, room);
    let first = (1.0 - places.len() as f32) * PITCH / 2.0;
    let drawn = places.iter().enumerate().map(|(at, place)| draw(place, first + at as f32 * PITCH));
    svg::layer("items", drawn)
}

fn draw(place: &Place<'_>, x: f32) -> Html {
    match place {
        Place::More(count) => {
            // Wider than a token, so it reaches away from the middle of the row.
            let width = if *count < 10 { 19.0 } else { 23.0 + f32::from(*count > 99) * 6.0 };
            let x = x + (width - 17.0) / 2.0 * x.signum();
            let ground = svg::rounded("item-more", [x - width / 2.0, -8.0, width, 16.0], 3.0);
            html! { <>{ ground }{ svg::text("", px(x.into()), "4".into(), format!("+{count}")) }</> }
        }
        Place::Token(item) => {
            let longer = item.sign.chars().count().saturating_sub(2);
            let sign: String = item.sign.chars().skip(longer).collect();
            html! {
                <g class="item" data-tone={tone_name(item.tone)} data-tentative={item.tentative.then_some("")} transform={svg::translate(x.into(), 0.0)}>
                    { token() }
                    <text y="4">{ sign }</text>
                </g>
            }
        }
    }
}

/// The outline of one thing.
pub fn token() -> Html {
    svg::rounded("item-token", [-8.5, -8.0, 17.0, 16.0], 3.0)
}

/// What stands in a row with room for this many tokens: each kind gets its share of it.
fn places(items: &[Items], room: usize) -> Vec<Place<'_>> {
    let mut places = Vec::new();
    let (mut left, kinds) = (room, items.len());
    for (index, items) in items.iter().enumerate() {
        let share = left / (kinds - index);
        let fits = items.count <= share.min(items.shown.len());
        let shown = if fits { items.count } else { share.saturating_sub(1).min(items.shown.len()) };
        let more = (!fits).then(|| Place::More(items.count - shown));
        let skipped = if items.is_tail { items.shown.len() - shown } else { 0 };
        let tokens = items.shown.iter().skip(skipped).take(shown).map(Place::Token);
        if items.is_tail {
            places.extend(more);
            places.extend(tokens);
        } else {
            places.extend(tokens);
            places.extend(more);
        }
        left = left.saturating_sub(shown + usize::from(!fits));
    }
    places
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::{ItemKind, Tone};

    const VOTE: ItemKind = ItemKind::new("vote", "votes", "");
    const ENTRY: ItemKind = ItemKind::new("entry", "entries", "");

    fn signs(items: &[Items], room: usize) -> String {
        let sign = |place: &Place<'_>| match place {
            Place::Token(item) => item.sign.clone(),
            Place::More(count) => format!("+{count}"),
        };
        places(items, room).iter().map(sign).collect::<Vec<_>>().join(" ")
    }

    fn item(number: u32) -> Item {
        Item::new(number, Tone::Neutral)
    }

    #[test]
    fn what_has_no_room_is_counted() {
        assert_eq!(signs(&[Items::new(&VOTE, 1..=6, item)], 6), "1 2 3 4 5 6");
        assert_eq!(signs(&[Items::new(&VOTE, 1..=7, item)], 6), "1 2 3 4 5 +2");
        assert_eq!(signs(&[Items::last(&ENTRY, 1..=90, item)], 6), "+85 86 87 88 89 90");
        assert_eq!(signs(&[Items::new(&VOTE, [], item)], 6), "");
    }

    #[test]
    fn each_kind_gets_its_share() {
        let both = [Items::new(&VOTE, 1..=2, item), Items::last(&ENTRY, 1..=5, item)];
        assert_eq!(signs(&both, 7), "1 2 1 2 3 4 5");
        assert_eq!(signs(&both, 6), "1 2 +2 3 4 5");
    }
}
