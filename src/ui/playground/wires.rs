//! The callbacks by which the playground's parts reach the controller.

use presenter::action::Action;
use yew::Callback;

/// Where actions go.
pub struct Wires {
    /// From the reader's run.
    pub act: Callback<Action>,
    /// From the other run of a comparison.
    pub on_other: Callback<Action>,
    /// Hears that a part of the program has arrived, which the playground then draws.
    pub on_loaded: Callback<()>,
}
