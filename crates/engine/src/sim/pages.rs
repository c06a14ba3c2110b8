//! A list whose copies share all but its end.
//!
//! A recorded run copies the acting node at every step, and the whole cluster at every snapshot. With a
//! log in a `Vec`, a run ten times as long would cost a hundred times as much.

use std::fmt;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// How many items are on a full page.
pub const PAGE: usize = 64;

/// A list that is cheap to clone at any length. It hashes and compares like a `Vec` of its items.
#[derive(PartialEq, Eq)]
pub struct Pages<T> {
    /// `None` rather than empty, so that a short list allocates no more than a `Vec`.
    full: Option<Rc<Vec<Rc<[T]>>>>,
    /// Fewer than [`PAGE`] items.
    rest: Vec<T>,
}

impl<T> Pages<T> {
    /// An empty list.
    pub const fn new() -> Self {
        Pages { full: None, rest: Vec::new() }
    }

    #[inline(always)]
    fn full(&self) -> &[Rc<[T]>] {
        self.full.as_deref().map_or(&[], Vec::as_slice)
    }

    /// The items of one page. Only the last page has fewer than [`PAGE`], and later ones have none.
    #[inline(always)]
    pub fn page(&self, number: usize) -> &[T] {
        match self.full().get(number) {
            Some(page) => page,
            None if number == self.full().len() => &self.rest,
            None => &[],
        }
    }

    /// How many items it has.
    #[inline(always)]
    pub fn len(&self) -> usize {
        self.full().len() * PAGE + self.rest.len()
    }

    /// Whether it has none.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The item at an index.
    #[inline(always)]
    pub fn get(&self, index: usize) -> Option<&T> {
        self.page(index / PAGE).get(index % PAGE)
    }

    /// The last item.
    #[inline(always)]
    pub fn last(&self) -> Option<&T> {
        self.rest.last().or_else(|| self.full().last()?.last())
    }

    /// All items in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> + ExactSizeIterator + Clone {
        self.iter_from(0)
    }

    /// The items from an index on, without a walk past the earlier ones.
    pub fn iter_from(
        &self,
        first: usize,
    ) -> impl DoubleEndedIterator<Item = &T> + ExactSizeIterator + Clone {
        (first..self.len()).map(|index| &self.page(index / PAGE)[index % PAGE])
    }

    /// The index of the first item that fails the test. All that pass it must come first.
    pub fn partition_point(&self, passes: impl Fn(&T) -> bool) -> usize {
        let number = self.full().partition_point(|page| page.last().is_some_and(&passes));
        number * PAGE + self.page(number).partition_point(passes)
    }
}

impl<T: Clone> Pages<T> {
    /// Adds an item at the end.
    pub fn push(&mut self, item: T) {
        self.rest.push(item);
        if self.rest.len() == PAGE {
            let page = Rc::from(std::mem::take(&mut self.rest));
            Rc::make_mut(self.full.get_or_insert_default()).push(page);
        }
    }

    /// The item at an index. Other copies of the list keep the old one.
    pub fn get_mut(&mut self, index: usize) -> Option<&mut T> {
        if let Some(in_rest) = index.checked_sub(self.full().len() * PAGE) {
            return self.rest.get_mut(in_rest);
        }
        let page = Rc::make_mut(self.full.as_mut()?).get_mut(index / PAGE)?;
        Rc::make_mut(page).get_mut(index % PAGE)
    }

    /// Keeps at most this many items.
    pub fn truncate(&mut self, len: usize) {
        if len >= self.len() {
            return;
        }
        let pages = len / PAGE;
        if pages < self.full().len() {
            self.rest = self.page(pages).to_vec();
            self.full = (pages > 0).then(|| Rc::new(self.full()[..pages].to_vec()));
        }
        self.rest.truncate(len % PAGE);
    }
}

impl<T> Default for Pages<T> {
    fn default() -> Self {
        Self::new()
    }
}

impl<T: Clone> Clone for Pages<T> {
    fn clone(&self) -> Self {
        Pages { full: self.full.clone(), rest: self.rest.clone() }
    }
    fn clone_from(&mut self, other: &Self) {
        self.full.clone_from(&other.full);
        self.rest.clone_from(&other.rest);
    }
}

impl<T: Hash> Hash for Pages<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_usize(self.len());
        for number in 0..=self.full().len() {
            self.page(number).iter().for_each(|item| item.hash(state));
        }
    }
}

impl<T: fmt::Debug> fmt::Debug for Pages<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.iter()).finish()
    }
}

impl<T: Clone> Extend<T> for Pages<T> {
    fn extend<I: IntoIterator<Item = T>>(&mut self, items: I) {
        items.into_iter().for_each(|item| self.push(item));
    }
}

impl<T: Clone> FromIterator<T> for Pages<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        let mut pages = Pages::new();
        pages.extend(items);
        pages
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::hash::{stable_hash, wire_bytes};

    #[test]
    fn it_reads_and_hashes_like_a_vec_at_every_length() {
        let whole = Pages::from_iter((0..200_u32).map(|n| (n, n)));
        for len in 0..=200 {
            let mut pages = whole.clone();
            pages.truncate(len);
            let plain = Vec::from_iter((0..len as u32).map(|n| (n, n)));

            assert_eq!(Vec::from_iter(pages.iter().copied()), plain);
            assert_eq!(pages, Pages::from_iter(plain.iter().copied()));
            assert_eq!((pages.last(), pages.get(len)), (plain.last(), None));
            assert_eq!(stable_hash(&pages), stable_hash(&plain));
            assert_eq!(wire_bytes(&pages), wire_bytes(&plain));
            assert_eq!(whole.partition_point(|(n, _)| (*n as usize) < len), len);
        }
    }

    #[test]
    fn a_change_leaves_the_copies_as_they_were() {
        let original = Pages::from_iter(0..150);
        let mut changed = original.clone();
        *changed.get_mut(3).unwrap() = -1;
        *changed.get_mut(149).unwrap() = -2;
        changed.extend(0..100);

        assert_eq!((changed.get(3), changed.get(149)), (Some(&-1), Some(&-2)));
        assert!(original.iter().copied().eq(0..150));
    }
}
