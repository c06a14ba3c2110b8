//! Filling a B-tree without a sort.

/// As `collect`, which for a B-tree sorts first. Each such sort adds 4 KB to the program.
pub fn gather<C: Default + Extend<T>, T>(items: impl IntoIterator<Item = T>) -> C {
    let mut all = C::default();
    all.extend(items);
    all
}
