//! The models as a lattice, strong above weak, each lit by its verdict.

use super::case::Finding;
use super::{HistoryPanel, Msg, send};
use crate::ui::widgets::svg::{self, Path, px};
use judge::{Model, Verdict};
use yew::html::Scope;
use yew::prelude::*;

const ROW: f64 = 38.0;
const BOX_HEIGHT: f64 = 26.0;

/// The middle of the top edge of a model's box, in a picture 420 wide. No line crosses a box.
fn position(model: Model) -> (f64, f64) {
    let (x, row): (u16, u8) = match model {
        Model::Linearizable | Model::StrictSerializable => (210, 0),
        Model::Sequential => (210, 1),
        Model::Eventual => (352, 1),
        Model::Causal => (210, 2),
        Model::Pram => (210, 3),
        Model::WritesFollowReads => (352, 3),
        Model::ReadYourWrites => (68, 4),
        Model::MonotonicWrites | Model::ReadCommitted => (210, 4),
        Model::MonotonicReads => (352, 4),
        Model::StrongSessionSerializable => (102, 1),
        Model::StrongSnapshotIsolation => (318, 1),
        Model::Serializable => (102, 2),
        Model::StrongSessionSnapshotIsolation => (318, 2),
        Model::RepeatableRead => (102, 3),
        Model::SnapshotIsolation => (318, 3),
        Model::ReadUncommitted => (210, 5),
    };
    (f64::from(x), 2.0 + f64::from(row) * ROW)
}

/// A verdict as a sign and in a word or two.
pub fn state(verdict: Option<&Verdict>) -> (&'static str, &'static str) {
    match verdict {
        Some(Verdict::Satisfied(_)) => ("✓", "holds"),
        Some(Verdict::Violated(_)) => ("✗", "violated"),
        Some(Verdict::NotYet(_)) => ("…", "not yet"),
        Some(Verdict::Undecided(_)) => ("?", "undecided"),
        None => ("?", "not checked"),
    }
}

pub fn view(panel: &HistoryPanel, link: &Scope<HistoryPanel>) -> Html {
    let models = panel.case.models();
    let mut lines = Path::new();
    for (strong, weak) in Model::IMPLIES {
        if models.contains(strong) && models.contains(weak) {
            let (x, y) = position(*strong);
            lines.append((x, y + BOX_HEIGHT), position(*weak));
        }
    }
    let lowest = models.iter().map(|model| position(*model).1).fold(0.0, f64::max);
    html! {
        <div>
            { workloads(panel, link) }
            if !models.is_empty() {
                <svg class="lattice" viewBox={svg::view_box(420, lowest + BOX_HEIGHT + 2.0)} role="group" aria-label="Models, strongest first">
                    { svg::path("lattice-line", lines.data()) }
                    { for models.iter().map(|model| view_model(panel, link, *model)) }
                </svg>
            }
            { anomalies(panel, link) }
        </div>
    }
}

fn view_model(panel: &HistoryPanel, link: &Scope<HistoryPanel>, model: Model) -> Html {
    let (sign, words) = state(panel.case.report.verdict(model));
    let (x, y) = position(model);
    let width = if panel.case.history.data_type.is_transactional() { 200.0 } else { 132.0 };
    let finding = Finding::Model(model);
    let on_key = move |event: KeyboardEvent| {
        matches!(event.key().as_str(), "Enter" | " ").then(|| {
            event.prevent_default();
            Msg::Explain(finding)
        })
    };
    html! {
        <g class="lattice-model" data-state={words} data-id={model.name()} role="button" tabindex="0"
            aria-pressed={(panel.finding == finding).to_string()} aria-label={format!("{}: {words}", model.label())}
            onclick={send(link, Msg::Explain(finding))} onkeydown={link.batch_callback(on_key)}>
            { svg::rect("", [x - width / 2.0, y, width, BOX_HEIGHT].map(px)) }
            { svg::text("", px(x), px(y + 17.0), format!("{sign} {}", model.label())) }
        </g>
    }
}

fn workloads(panel: &HistoryPanel, link: &Scope<HistoryPanel>) -> Html {
    let chips = panel.case.workloads.iter().enumerate().map(|(index, (workload, verdict))| {
        let (sign, words) = state(Some(verdict));
        (Finding::Workload(index), format!("{sign} {}: {words}", workload.label()))
    });
    chip_row(panel, link, "Workload", chips.collect())
}

fn anomalies(panel: &HistoryPanel, link: &Scope<HistoryPanel>) -> Html {
    let chips = panel.case.report.anomalies.iter().enumerate();
    let chips = chips.map(|(index, one)| (Finding::Anomaly(index), one.name().unwrap_or_default()));
    chip_row(panel, link, "Anomalies", chips.collect())
}

fn chip_row(
    panel: &HistoryPanel,
    link: &Scope<HistoryPanel>,
    label: &'static str,
    chips: Vec<(Finding, String)>,
) -> Html {
    if chips.is_empty() {
        return Html::default();
    }
    let chips = chips.into_iter().map(|(finding, words)| {
        html! {
            <button class="btn" type="button" aria-pressed={(panel.finding == finding).to_string()} onclick={send(link, Msg::Explain(finding))}>
                { words }
            </button>
        }
    });
    html! { <div class="history-row"><p class="label">{ label }</p>{ for chips }</div> }
}
