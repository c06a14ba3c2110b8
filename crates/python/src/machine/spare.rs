//! Empty vectors that one call leaves to the next. That spares it most allocations.

/// The most vectors that are kept, and the most items that one of them has room for.
const KEPT_MAX: usize = 500;
const ROOM_MAX: usize = 100;

pub struct Spare<T>(Vec<Vec<T>>);

impl<T> Default for Spare<T> {
    fn default() -> Self {
        Spare(Vec::new())
    }
}

impl<T> Spare<T> {
    pub fn take(&mut self) -> Vec<T> {
        self.0.pop().unwrap_or_default()
    }

    pub fn give(&mut self, mut used: Vec<T>) {
        if self.0.len() < KEPT_MAX && (1..=ROOM_MAX).contains(&used.capacity()) {
            used.clear();
            self.0.push(used);
        }
    }
}
