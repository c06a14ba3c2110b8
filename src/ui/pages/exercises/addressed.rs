//! A page whose content follows from its address and from storage, and has to be loaded first.

use super::loading;
use crate::ui::browser::page;
use crate::ui::pages::start::Parts;
use crate::ui::widgets::markup::{alert, button};
use crate::ui::widgets::on_demand::waiting;
use gloo::events::EventListener;
use std::pin::Pin;
use web_sys::Element;
use yew::prelude::*;

/// Makes the content for a fragment. The error is a sentence.
pub type Open = fn(&'static Parts, String) -> Pin<Box<dyn Future<Output = Result<Html, String>>>>;

/// `None` if the style sheet does not arrive.
pub async fn mount(parts: &'static Parts, root: Element, open: Open) -> Option<()> {
    loading::styles().await?;
    root.set_attribute("data-live", "").ok()?;
    yew::Renderer::<Addressed>::with_root_and_props(root, Props { parts, open }).render();
    Some(())
}

#[derive(Properties)]
struct Props {
    parts: &'static Parts,
    open: Open,
}

/// A page has one.
impl PartialEq for Props {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

enum Message {
    Open,
    /// The content for this fragment.
    Opened(String, Result<Html, String>),
}

struct Addressed {
    fragment: String,
    content: Result<Html, String>,
    _listeners: Vec<EventListener>,
}

impl Component for Addressed {
    type Message = Message;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let listen = |kind: &'static str| {
            let link = ctx.link().clone();
            let window = page::window()?;
            Some(EventListener::new(&window, kind, move |_| link.send_message(Message::Open)))
        };
        let listeners = ["hashchange", "storage", "pageshow"].into_iter().filter_map(listen);

        ctx.link().send_message(Message::Open);
        Addressed {
            fragment: String::new(),
            content: Ok(waiting()),
            _listeners: listeners.collect(),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        match message {
            Message::Open => self.open(ctx),
            Message::Opened(fragment, content) if fragment == self.fragment => {
                self.content = content
            }
            Message::Opened(..) => {}
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let again = ctx.link().callback(|_| Message::Open);
        let content = self.content.clone().unwrap_or_else(|why| {
            html! {
                <>
                    { alert(why.clone()) }
                    if why == super::invitation::NOT_LOADED { <p>{ button("Try again", again) }</p> }
                </>
            }
        });
        html! { <div key={self.fragment.clone()} class="addressed">{ content }</div> }
    }
}

impl Addressed {
    fn open(&mut self, ctx: &Context<Self>) {
        // An anchor, such as the skip link's, leaves the content as it is.
        let named = page::fragment();
        if named.contains('=') && named != self.fragment {
            self.fragment = named;
            self.content = Ok(waiting());
            page::all("#main").iter().for_each(Element::scroll_into_view);
        }

        let fragment = self.fragment.clone();
        let content = (ctx.props().open)(ctx.props().parts, fragment.clone());
        ctx.link().send_future(async move { Message::Opened(fragment, content.await) });
    }
}
