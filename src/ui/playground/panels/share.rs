//! The Share panel: exports a run as a link, embed code, pictures, or files, and opens links and files.

use super::{PanelsProps, saving, teach};
use crate::scenario::challenge::Extras;
use crate::scenario::compare::Difference;
use crate::scenario::link::{self, Source};
use crate::scenario::{Invalid, Scenario};
use crate::topics::Topic;
use crate::ui::browser::{chooser, files, page};
use crate::ui::widgets::copy::CopyRow;
use crate::ui::widgets::on_demand;
use crate::ui::widgets::svg::icon;
use presenter::action::Action;
use presenter::run::Run;
use presenter::words;
use std::slice;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Height of an embedded run, in CSS pixels. With its border, it fits a phone's window.
const EMBED_HEIGHT_PX: u32 = 660;

/// The result of the last action.
#[derive(Clone, PartialEq)]
pub(super) enum Shared {
    Nothing,
    Waiting,
    Well(&'static str),
    Badly(AttrValue),
}

impl Shared {
    pub(super) fn of_download(saved: Result<(), String>) -> Self {
        saved
            .map_or_else(|why| Shared::Badly(why.into()), |()| Shared::Well("Saved as a download."))
    }

    fn view(&self) -> Html {
        let words = match self {
            Shared::Nothing => Html::default(),
            Shared::Waiting => on_demand::waiting(),
            Shared::Well(words) => html! { <p class="share-ok">{ words }</p> },
            Shared::Badly(words) => html! { <p class="notice" data-tone="fault">{ words }</p> },
        };
        html! { <div role="status">{ words }</div> }
    }
}

/// The link of a run.
pub struct Link {
    /// After `#s=`.
    pub(super) text: String,
    /// The address of the page, without a fragment.
    page: String,
}

impl Link {
    /// The link for a scenario and its extras.
    pub fn of(scenario: &Scenario, extras: &Extras) -> Result<Self, Invalid> {
        Self::of_pair(scenario, extras, None)
    }
    /// The same, with the difference of a second run.
    pub fn of_pair(
        scenario: &Scenario,
        extras: &Extras,
        difference: Option<Difference>,
    ) -> Result<Self, Invalid> {
        let text = link::encode_compared(scenario, extras, None, difference)?;
        Ok(Link { text, page: page::address() })
    }
    /// The link for a run's current moment, including any challenge.
    pub fn of_now(run: &Run, note: String) -> Result<Self, Invalid> {
        Self::of_compared(run, note, None)
    }
    /// The same, with the second run of a comparison.
    pub fn of_compared(
        run: &Run,
        note: String,
        difference: Option<Difference>,
    ) -> Result<Self, Invalid> {
        Ok(Link { text: run.link(note, difference)?, page: page::address() })
    }
    /// Its address.
    pub fn address(&self) -> String {
        format!("{}#s={}", self.page, self.text)
    }
    /// The address of the teacher's page that adds it to an assignment.
    pub fn to_assign(&self) -> String {
        format!("{}teach/#s={}", page::root(), self.text)
    }
    /// The HTML that embeds it. Without `allow`, Chrome keeps a frame from the clipboard.
    pub fn embed(&self) -> String {
        format!(
            "<iframe src=\"{}?embed#s={}\" title=\"A run in Faultline\" width=\"100%\" \
             height=\"{EMBED_HEIGHT_PX}\" loading=\"lazy\" allow=\"clipboard-write\"></iframe>",
            self.page, self.text
        )
    }
}

/// The Share panel.
#[component]
pub fn Share(props: &PanelsProps) -> Html {
    let said = use_state(|| Shared::Nothing);
    let said_of_pictures = use_state(|| Shared::Nothing);
    // A puzzle's run would give its solution away, and its flaw.
    if props.run.rules.is_some() {
        let text = page::address() + &page::fragment();
        return html! { <CopyRow id="share-link" label="A link to this puzzle" button="Copy link" {text}/> };
    }

    let link = match link_of(props, props.teach.plain_note()) {
        Ok(link) => link,
        Err(error) => {
            return html! { <p class="notice" data-tone="fault">{ error.to_string() }</p> };
        }
    };
    let runs = if props.split.is_some() { "both runs" } else { "this run" };
    let length = link.address().len();
    html! {
        <>
            <CopyRow id="share-link" label="A link to this moment" button="Copy link" text={link.address()}/>
            <p class="exhibit-note">
                { format!("{} characters. It contains the seed, the settings, and every move. Everyone who opens it sees {runs}, step for step.",
                    words::thousands(length as u64)) }
            </p>
            if length > link::LINK_CHARS_MAX {
                <p class="notice" data-tone="fault">{ "This run is too long to open from a link or a file. You can still download its events." }</p>
            } else if length > link::LINK_CHARS_COMFORTABLE {
                <p class="notice">{ "This link may be too long for email or chat. Download it as a file instead." }</p>
            }
            { teach::note(&props.teach, &props.act) }
            <div>{ saving::pictures(props, &said_of_pictures) }{ said_of_pictures.view() }</div>
            <CopyRow id="share-embed" label="Embed it in a page" button="Copy the code" text={link.embed()}/>
            if props.run.challenge().is_none() {
                { teach::form(props) }
            }
            <details class="share-files">
                <summary>{ "Download" }</summary>
                { saving::downloads(props, &said) }
                <details class="share-histories">
                    <summary>{ "History for a checker" }</summary>
                    { saving::histories(&props.run, &said) }
                </details>
            </details>
            { said.view() }
            <Open topic={props.run.scenario.topic} act={props.act.clone()} said={said.clone()}/>
        </>
    }
}

/// The link of the run, or of both runs of a comparison, whichever of them the panels show.
pub(super) fn link_of(panel: &PanelsProps, note: String) -> Result<Link, Invalid> {
    match &panel.split {
        Some(split) => Link::of_compared(&split.here, note, Some(split.difference)),
        None => Link::of_now(&panel.run, note),
    }
}

#[derive(Properties, PartialEq)]
struct OpenProps {
    topic: &'static Topic,
    act: Callback<Action>,
    said: UseStateHandle<Shared>,
}

/// Opens what somebody sent: a pasted link, or a file.
#[component]
fn Open(props: &OpenProps) -> Html {
    let pasted = use_node_ref();
    let open = {
        let (act, said, topics) =
            (props.act.clone(), props.said.clone(), slice::from_ref(props.topic));
        Callback::from(move |(text, source): (String, Source)| match link::decode(&text, topics) {
            Ok(_) => act.emit(Action::OpenText(text, source)),
            Err(error) => said.set(Shared::Badly(error.sentence(source).into())),
        })
    };
    let onsubmit = {
        let (open, pasted) = (open.clone(), pasted.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let text = pasted.cast::<HtmlInputElement>().map(|input| input.value());
            open.emit((submissions::clean_link(&text.unwrap_or_default()), Source::Link));
        })
    };
    let onchange = {
        let said = props.said.clone();
        Callback::from(move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let Some(file) = input.files().and_then(|files| files.get(0)) else { return };
            // So that the same file can be chosen again.
            input.set_value("");
            let (open, said) = (open.clone(), said.clone());
            spawn_local(async move {
                match files::read(&file).await {
                    Ok(text) => open.emit((text, Source::File)),
                    Err(why) => said.set(Shared::Badly(why.into())),
                }
            });
        })
    };
    let onclick = |_: MouseEvent| chooser::choose("share-file");
    html! {
        <form {onsubmit}>
            <label class="label" for="share-open">{ "Open a run" }</label>
            <div class="share-row">
                <input class="field" id="share-open" ref={pasted} autocomplete="off" placeholder="paste a link"/>
                <button class="btn" type="submit">{ icon("#i-open") }{ "Open" }</button>
                <button class="btn" type="button" {onclick}>{ "Choose a file" }</button>
                <input type="file" hidden=true id="share-file" aria-label="A scenario file" {onchange}/>
            </div>
        </form>
    }
}
