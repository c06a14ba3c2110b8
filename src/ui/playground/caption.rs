//! The caption under the picture.

use crate::ui::widgets::svg;
use presenter::controller::caption::Utterance;
use presenter::time::format_time;
use std::rc::Rc;
use yew::prelude::*;

/// What [`strip`] shows.
#[derive(PartialEq)]
pub struct CaptionStripProps {
    /// What just happened.
    pub said: Option<Utterance>,
    /// What stands there before anything has happened: the scenario's note.
    pub note: Rc<str>,
    /// Whether screen readers hear it as it changes.
    pub speaks: bool,
    /// Describes the latest step for screen readers; empty during playback.
    pub step: AttrValue,
}

/// The key moment that stays in view under a later caption, if there is one.
pub fn earlier(said: Option<&Utterance>) -> Html {
    let earlier = said.and_then(|said| said.earlier.clone()).map(AttrValue::from);
    earlier
        .map_or_else(Html::default, |text| html! { <span class="caption-earlier">{ text }</span> })
}

/// The caption strip under the stage. Screen readers announce it if `speaks` is set.
pub fn strip(props: &CaptionStripProps) -> Html {
    let (tone, icon) = match &props.said {
        Some(said) if said.fault => (Some("fault"), "#i-warn"),
        _ => (None, "#i-flag"),
    };
    let text =
        AttrValue::from(Rc::clone(props.said.as_ref().map_or(&props.note, |said| &said.text)));
    html! {
        <>
        <div class="caption" data-tone={tone}>
            { svg::icon(icon) }
            <span class="caption-words" role={props.speaks.then_some("status")}>
                // Keyed by its text, so that a new caption plays its entrance.
                <span key={text.to_string()} data-fresh="">{ text.clone() }</span>
            </span>
            if let Some(said) = &props.said {
                <span class="caption-time num">{ format_time(said.time_us) }</span>
            }
            { earlier(props.said.as_ref()) }
        </div>
        if props.speaks {
            <p class="sr-only" role="status">{ props.step.clone() }</p>
        }
        </>
    }
}
