//! A binary tree of hashes over a row of keys (Merkle, "A Digital Signature Based on a Conventional
//! Encryption Function", CRYPTO 1987). Node 1 is the root, and the children of node `i` are `2i` and
//! `2i + 1`; the leaves are the keys. Knows no network.

use engine::sim::Packed;
use engine::sim::hash::{finish, fold};

/// A node of the tree.
pub type Place = u32;

/// The key that a leaf is of; `None` for an inner node. There are a power of two of them.
pub fn key(place: Place, keys: u32) -> Option<u32> {
    place.checked_sub(keys)
}

/// The keys below a node: the first, and the one after the last.
pub fn span(place: Place, keys: u32) -> (u32, u32) {
    let width = keys >> place.max(1).ilog2();
    let first = (place * width).saturating_sub(keys);
    (first, first + width)
}

/// The hash of a node: of the version of its key, or of its children's hashes. Real trees keep it; here
/// it is worked out when it is asked for.
pub fn hash(versions: &Packed, place: Place) -> u32 {
    let keys = versions.len();
    let hash = match key(place, keys) {
        Some(key) => fold(u64::from(key), versions.get(key)),
        None => fold(
            u64::from(self::hash(versions, 2 * place)),
            self::hash(versions, 2 * place + 1).into(),
        ),
    };
    (finish(hash) >> 32) as u32
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_spans_what_its_children_do() {
        for place in 1..16 {
            let ((first, end), keys) = (span(place, 16), 16);
            let (left, right) = (span(2 * place, keys), span(2 * place + 1, keys));
            assert_eq!((left.0, left.1, right.1), (first, right.0, end), "{place}");
        }
        assert_eq!((span(16, 16), key(16, 16), key(15, 16)), ((0, 1), Some(0), None));
    }

    #[test]
    fn a_hash_changes_exactly_above_the_key_that_does() {
        let one = Packed::new(16, 16);
        let mut other = one.clone();
        other.set(5, 1);
        for place in 1..32 {
            let (first, end) = span(place, 16);
            assert_eq!(hash(&one, place) != hash(&other, place), (first..end).contains(&5));
        }
    }
}
