//! Which of the small things that a node holds or a message carries have room in a row.

use engine::sim::{Item, Items};

/// From the middle of a token to that of the next.
pub const PITCH: f32 = 19.0;

/// One place of a row.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Place<'a> {
    /// One thing.
    Token(&'a Item),
    /// This many more.
    More(usize),
}

/// How many places a row takes if it may take `room`.
pub fn length(items: &[Items], room: usize) -> usize {
    places(items, room).len()
}

/// What stands in a row with room for this many tokens: each kind gets its share of it.
pub fn places(items: &[Items], room: usize) -> Vec<Place<'_>> {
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
    use engine::sim::{ItemKind, Tone};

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
