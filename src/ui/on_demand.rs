//! Parts of the program that load when a reader opens them. Playing a run needs none of them.

use crate::ui::Loader;
use std::cell::Cell;
use std::thread::LocalKey;
use yew::prelude::*;

/// Where a part's entry points, `T`, are.
pub enum OnDemand<T: 'static> {
    /// The program has not said where to get them.
    Unknown,
    /// In a file of their own.
    Remote(Loader<&'static T>),
    /// In memory.
    Loaded(&'static T),
}

// A derive would ask for `T: Copy`.
impl<T> Copy for OnDemand<T> {}

impl<T> Clone for OnDemand<T> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<T> OnDemand<T> {
    /// The entry points, once they are in memory.
    pub fn loaded(self) -> Option<&'static T> {
        match self {
            OnDemand::Loaded(part) => Some(part),
            OnDemand::Unknown | OnDemand::Remote(_) => None,
        }
    }
}

/// Fetches a part unless it is in memory. After a failure, the next call tries again.
pub async fn load<T>(part: &'static LocalKey<Cell<OnDemand<T>>>) -> Option<&'static T> {
    if let OnDemand::Remote(loader) = part.get() {
        part.set(OnDemand::Loaded(loader().await?));
    }
    part.get().loaded()
}

/// What stands in a part's place while it loads.
pub fn waiting() -> Html {
    html! { <p class="loading" role="status">{ "Loading…" }</p> }
}
