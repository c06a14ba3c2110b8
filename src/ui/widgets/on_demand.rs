//! Parts of the program that load when a reader opens them. Playing a run needs none of them.

use crate::ui::widgets::markup::{alert, button};
use std::cell::Cell;
use std::pin::Pin;
use std::thread::LocalKey;
use yew::prelude::*;

/// A pending load of a part of the program. Resolves to `None` on failure.
pub type Loading<T> = Pin<Box<dyn Future<Output = Option<T>>>>;
/// Fetches a part, or returns it if it is already loaded.
pub type Loader<T> = fn() -> Loading<T>;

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

/// The place that knows where a part is.
type Part<T> = &'static LocalKey<Cell<OnDemand<T>>>;

/// Fetches a part unless it is in memory. After a failure, the next call tries again.
pub async fn load<T>(part: Part<T>) -> Option<&'static T> {
    if let OnDemand::Remote(loader) = part.get() {
        part.set(OnDemand::Loaded(loader().await?));
    }
    part.get().loaded()
}

/// What stands in a part's place while it loads.
pub fn waiting() -> Html {
    html! { <p class="loading" role="status">{ "Loading…" }</p> }
}

/// A view that a part draws, or why it is not there yet. `class` is that of what stands in its place until
/// then.
pub fn loaded<T>(
    part: Part<T>,
    class: &'static str,
    view: impl Fn(&'static T) -> Html + 'static,
) -> Html {
    let view = Callback::from(move |()| part.get().loaded().map(&view));
    let fetch = Callback::from(move |()| -> Loading<()> {
        Box::pin(async move { load(part).await.map(drop) })
    });
    placed(LoadedProps { part: std::ptr::from_ref(part).addr(), view, fetch, class })
}

fn placed(props: LoadedProps) -> Html {
    html! { <Loaded ..props/> }
}

/// They don't name the part's type, so that all parts share one component's code.
#[derive(Properties, PartialEq)]
struct LoadedProps {
    /// Tells the parts apart.
    part: usize,
    /// `None` until the part is in memory.
    view: Callback<(), Option<Html>>,
    fetch: Callback<(), Loading<()>>,
    class: &'static str,
}

#[component]
fn Loaded(props: &LoadedProps) -> Html {
    // Setting it renders again, whether or not it changes.
    let has_failed = use_state(|| false);
    let view = props.view.emit(());
    let fetch = view.is_none().then(|| props.fetch.clone());
    let setter = has_failed.setter();
    use_effect_with((*has_failed, props.part), move |(has_failed, _)| {
        if let Some(fetch) = fetch.filter(|_| !has_failed) {
            wasm_bindgen_futures::spawn_local(
                async move { setter.set(fetch.emit(()).await.is_none()) },
            );
        }
    });
    if let Some(view) = view {
        return view;
    }
    html! {
        <div class={classes!("not-loaded", props.class)}>
            if *has_failed {
                { alert("This panel could not be loaded. Check the connection and try again, or reload the page.") }
                <p>{ button("Try again", Callback::from(move |_| has_failed.set(false))) }</p>
            } else {
                { waiting() }
            }
        </div>
    }
}
