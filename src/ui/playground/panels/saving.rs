//! Share's buttons that copy or save a picture or a file of the run.

use super::PanelsProps;
use super::exports::{File, Image};
use super::share::{Shared, link_of};
use crate::scenario::link;
use crate::ui::browser::clipboard::PngClipboard;
use crate::ui::browser::{files, page};
use crate::ui::pictures::history;
use crate::ui::widgets::markup::note;
use crate::ui::widgets::svg::icon;
use judge::format::Format;
use presenter::action::Action;
use presenter::run::Run;
use std::pin::Pin;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

const NOT_COPIED: &str =
    "Your browser blocked the clipboard, so the picture was saved as a download.";

/// The files under Download, besides the scenario's.
const FILES: [(&str, File); 5] = [
    ("Events as JSON", File::Events),
    ("ShiViz log", File::ShiViz),
    ("Picture as SVG", File::Picture(Image::Svg)),
    ("Sequence diagram as SVG", File::Sequence(Image::Svg)),
    ("Timeline as SVG", File::Timeline),
];

type Status = UseStateHandle<Shared>;
type Saving = Pin<Box<dyn Future<Output = Shared>>>;

/// A button that starts some work, and tells what came of it.
fn button(
    sign: &'static str,
    label: &'static str,
    said: &Status,
    work: Callback<(), Saving>,
) -> Html {
    let said = said.clone();
    let onclick = move |_: MouseEvent| {
        let said = said.clone();
        let saving = work.emit(());
        said.set(Shared::Waiting);
        spawn_local(async move { said.set(saving.await) });
    };
    html! { <button class="btn" type="button" {onclick}>{ icon(sign) }{ label }</button> }
}

/// A file's bytes. A picture is taken once the stage has been drawn without its selection.
async fn make(file: File, panel: PanelsProps) -> Result<Vec<u8>, String> {
    if matches!(file, File::Picture(_)) && panel.view_state.selected.is_some() {
        panel.act.emit(Action::Select(None));
        page::next_task().await;
    }
    file.make(panel.run).await
}

fn download(file: File, bytes: &[u8]) -> Result<(), String> {
    let (name, mime) = file.name();
    files::download_bytes(name, mime, bytes).map_err(str::to_owned)
}

fn file_button((label, file): (&'static str, File), panel: &PanelsProps, said: &Status) -> Html {
    let panel = panel.clone();
    let work = move |()| -> Saving {
        let made = make(file, panel.clone());
        Box::pin(
            async move { Shared::of_download(made.await.and_then(|bytes| download(file, &bytes))) },
        )
    };
    button("#i-download", label, said, work.into())
}

/// The two pictures for a slide.
pub(super) fn pictures(panel: &PanelsProps, said: &Status) -> Html {
    const PICTURE: File = File::Picture(Image::Png);

    let owner = panel.clone();
    let copy = move |()| -> Saving {
        // Safari takes a picture only if the press itself has asked for the clipboard.
        let clipboard = PngClipboard::open();
        let made = make(PICTURE, owner.clone());
        Box::pin(async move {
            let bytes = match made.await {
                Ok(bytes) => bytes,
                Err(why) => return Shared::Badly(why.into()),
            };
            if clipboard.put(&bytes).await {
                return Shared::Well("Copied. Paste it into a slide or a chat.");
            }
            download(PICTURE, &bytes)
                .map_or_else(|why| Shared::Badly(why.into()), |()| Shared::Well(NOT_COPIED))
        })
    };
    let title = "For a slide";
    html! {
        <div role="group" aria-label={title}>
            <p class="label">{ title }</p>
            <div class="share-row">
                { button("#i-copy", "Copy picture", said, copy.into()) }
                { file_button(("Sequence diagram", File::Sequence(Image::Png)), panel, said) }
            </div>
        </div>
    }
}

/// The run and its pictures as files.
pub(super) fn downloads(panel: &PanelsProps, said: &Status) -> Html {
    let owner = panel.clone();
    let scenario = move |()| -> Saving {
        let saved =
            link_of(&owner, String::new()).map_err(|why| why.to_string()).and_then(|link| {
                let text = format!("{}{}\n", link::FILE_PREFIX, link.text);
                files::download("run.faultline", "text/plain", &text).map_err(str::to_owned)
            });
        Box::pin(std::future::ready(Shared::of_download(saved)))
    };
    let has_timeline = !page::all("#playground .pg-diagram").is_empty();
    let offered = FILES.into_iter().filter(|(_, file)| has_timeline || *file != File::Timeline);
    html! {
        <div class="share-row">
            { button("#i-download", "Scenario file", said, scenario.into()) }
            { for offered.map(|file| file_button(file, panel, said)) }
        </div>
    }
}

/// What the run's clients asked and were told, in the formats of other checkers.
pub(super) fn histories(run: &Run, said: &Status) -> Html {
    let Some(workload) = run.scenario.entry().ok().and_then(|entry| entry.workload) else {
        let why = "This run has no history for a checker, because its requests aren't plain \
                   operations on a register, counter, set, list, or lock.";
        return note(why);
    };
    let format_button = |format: &'static Format| {
        let run = run.clone();
        let save = move |()| -> Saving {
            let run = run.clone();
            Box::pin(
                async move { Shared::of_download(history::save(&run, workload, *format).await) },
            )
        };
        button("#i-download", format.label(), said, save.into())
    };
    html! {
        <div>
            <div class="share-row">{ for Format::ALL.iter().map(format_button) }</div>
            { note(workload.description(&run.scenario.params)) }
        </div>
    }
}
