//! The caption under the picture.

use crate::lessons::mention::Roster;
use crate::sim::NodeId;
use crate::ui::widgets::svg;
use presenter::narrator::Sentence;
use presenter::words::count;
use std::rc::Rc;
use yew::prelude::*;

/// What [`strip`] shows.
#[derive(PartialEq)]
pub struct CaptionStripProps {
    /// What just happened.
    pub said: Option<Sentence>,
    /// Whether that is shown in red.
    pub is_alarming: bool,
    /// Whether that is out of date and answers no fault, so that the calm view lets it fade.
    pub is_stale: bool,
    /// What stands there before anything has happened: the scenario's note.
    pub note: Rc<str>,
    /// The nodes whose names in it look like them.
    pub roster: Roster,
    /// Whether screen readers hear it as it changes.
    pub speaks: bool,
    /// Describes the latest step for screen readers; empty during playback.
    pub step: AttrValue,
    /// How many requests that nobody asked for have led to it.
    pub extra_requests: u64,
}

/// The caption strip under the stage. Screen readers announce it if `speaks` is set.
pub fn strip(props: &CaptionStripProps) -> Html {
    let is_fault = props.is_alarming;
    let text = match &props.said {
        Some(said) => AttrValue::from(said.say.clone()),
        None => AttrValue::from(Rc::clone(&props.note)),
    };
    html! {
        <>
        <div class="caption" data-tone={is_fault.then_some("fault")} data-stale={props.is_stale.then_some("")}>
            if is_fault { { svg::icon("#i-warn") } }
            if let Some(said) = props.said.as_ref().filter(|said| said.is_outdated()) {
                <span class="caption-lead">{ said.lead }</span>
            }
            <span class="caption-words" data-says={props.speaks.then_some("")}>
                // Keyed by its text, so that a new caption fades in.
                <span key={text.to_string()} data-fresh="">{ mentions(&text, props.roster, &mut Vec::new()) }</span>
            </span>
            if props.extra_requests > 0 {
                <small class="caption-extra" title="The clients have asked again. Settings can turn that off.">
                    { format!("with {}", count(props.extra_requests, "extra request")) }
                </small>
            }
        </div>
        if props.speaks {
            <p class="sr-only" data-says="">{ props.step.clone() }</p>
        }
        </>
    }
}

/// A text in which the first name of each node that isn't `seen` yet looks like that node.
pub(super) fn mentions(text: &str, roster: Roster, seen: &mut Vec<NodeId>) -> Html {
    let piece = |(words, node): (&str, Option<NodeId>)| match node {
        Some(node) => html! { <span class="mention" data-node={node.to_string()}>{ words }</span> },
        None => Html::from(words),
    };
    let pieces = roster.split(text, seen).into_iter();
    pieces.filter(|(words, _)| !words.is_empty()).map(piece).collect()
}
