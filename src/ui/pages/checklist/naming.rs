//! Who is at this browser: the student's name, and whether the work that is here is theirs.

use super::session::Session;
use crate::class::checklist::NAME_CHARS_MAX;
use crate::lessons::work::Work;
use crate::ui::browser::{memory, page, students};
use crate::ui::widgets::markup::alert;
use std::rc::Rc;
use submissions::person;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// What the page asks.
#[derive(Clone, PartialEq)]
pub enum Step {
    /// The name, or its correction.
    Name,
    /// The name of a student who has said that the work here is not theirs.
    OtherName,
    /// Whether the student who put this assignment away is back.
    Returning,
    /// Whether the work here belongs to the student who has typed this name.
    Whose(String),
}

#[derive(Properties, PartialEq, Clone)]
pub struct Props {
    pub session: Rc<Session>,
    pub step: Step,
    /// Goes to another step, or to the checklist.
    pub go: Callback<Option<Step>>,
}

/// The error is a sentence.
type Done = Result<(), &'static str>;

impl Props {
    fn owner(&self) -> Option<String> {
        let name = self.session.list().work.name.clone();
        if name.is_empty() { students::present() } else { Some(name) }
    }

    fn submit(&self, typed: &str) -> Done {
        let mut trial = self.session.list().clone();
        trial.rename(typed)?;
        trial.gather(memory::load, memory::load_draft);
        let name = trial.work.name;

        let is_owner = self.owner().map(|owner| person::is_same(&owner, &name));
        match (is_owner, &self.step) {
            (Some(true), Step::OtherName) => Err(
                "The work here is under this name already. If you share it, add a middle name or an initial.",
            ),
            (_, Step::OtherName) => self.start_apart(&name),
            (Some(true), _) => self.claim(&name),
            (None, _) if trial.work.items.is_empty() => self.claim(&name),
            _ => {
                self.go.emit(Some(Step::Whose(name)));
                Ok(())
            }
        }
    }

    /// The work here is this student's.
    fn claim(&self, name: &str) -> Done {
        match self.owner() {
            Some(old) => students::rename(&old, name),
            None => students::welcome(name),
        }
        self.session.change(|list| list.rename(name))?;
        self.session.resume();
        students::ask_to_persist();
        self.go.emit(None);
        Ok(())
    }

    /// The work here is somebody else's. The page loads again, so that it holds none of that.
    fn start_apart(&self, name: &str) -> Done {
        students::make_room()?;
        students::welcome(name);

        let id = &self.session.id;
        if memory::load_work(id).is_none() {
            let mut work = Work::new(self.session.list().work.assignment.clone());
            name.clone_into(&mut work.name);
            memory::save_work(id, &work);
        }
        memory::assign(id, true);
        students::ask_to_persist();
        page::window()
            .and_then(|window| window.location().reload().ok())
            .ok_or("Reload the page to begin.")
    }
}

#[component]
pub fn Naming(props: &Props) -> Html {
    let field = use_node_ref();
    let mistake = use_state(|| None);
    let tell = use_callback(mistake.setter(), |done: Done, mistake| mistake.set(done.err()));

    // A student who has done an earlier assignment need not type the name again.
    let known = props.owner().filter(|_| props.step == Step::Name).unwrap_or_default();
    use_effect_with((props.step.clone(), field.clone()), move |(_, field)| {
        field.cast::<HtmlInputElement>().inspect(|input| input.set_value(&known));
        page::all("#student-name, #whose").iter().for_each(page::focus);
        || page::all(".checklist a").iter().take(1).for_each(page::focus)
    });

    let asked = match &props.step {
        Step::Name | Step::OtherName => form(props, &field, &tell),
        Step::Returning => question(props, &props.owner().unwrap_or_default(), &tell),
        Step::Whose(name) => question(props, name, &tell),
    };
    html! { <>{ asked }{ for mistake.map(alert) }</> }
}

fn form(props: &Props, field: &NodeRef, tell: &Callback<Done>) -> Html {
    let onsubmit = {
        let props = props.clone();
        let field = field.clone();
        tell.reform(move |event: SubmitEvent| {
            event.prevent_default();
            props.submit(
                &field.cast::<HtmlInputElement>().map(|input| input.value()).unwrap_or_default(),
            )
        })
    };
    let has_name = !props.session.list().work.name.is_empty();
    let back = (!memory::assigned().contains(&props.session.id)).then_some(Step::Returning);
    let (button, more) = match props.step {
        Step::OtherName => {
            ("Start", "The earlier work is set aside until its owner gives their name here.")
        }
        _ if has_name => ("Keep this name", "Correcting it keeps all of your work."),
        _ => ("Start", "It also chooses your variant of each puzzle and exercise."),
    };

    html! {
        <form class="assignment-name" {onsubmit}>
            <label class="label" for="student-name">{ "Your name" }</label>
            <div>
                <input class="field" id="student-name" ref={field} autocomplete="name" dir="auto" maxlength={NAME_CHARS_MAX.to_string()} aria-describedby="student-name-help"/>
                <button class="btn btn-main">{ button }</button>
                if has_name { <button class="btn" type="button" onclick={props.go.reform(move |_| back.clone())}>{ "Cancel" }</button> }
            </div>
            <p class="assignment-help" id="student-name-help">
                { "As your teacher knows it. It goes only into the file that you hand in. " }{ more }
            </p>
        </form>
    }
}

fn question(props: &Props, name: &str, tell: &Callback<Done>) -> Html {
    let answer = |act: fn(&Props, &str) -> Done| {
        let props = props.clone();
        let name = name.to_owned();
        tell.reform(move |_: MouseEvent| act(&props, &name))
    };
    let is_returning = props.step == Step::Returning;
    let no = if is_returning {
        props.go.reform(|_| Some(Step::OtherName))
    } else {
        answer(Props::start_apart)
    };
    let (asks, until) = match props.owner() {
        Some(owner) if is_returning => {
            (format!("This browser has work by {owner}. Is that you?"), "its owner is back")
        }
        Some(owner) => (
            format!("This browser has work by {owner}. Is {name} the same person?"),
            "its owner is back",
        ),
        None => (
            "This browser has earlier work on some of these items. Is it yours?".to_owned(),
            "you remove your own",
        ),
    };

    html! {
        <div class="asking" id="whose" role="group" aria-label={asks.clone()} tabindex="-1">
            <p><b>{ asks }</b>{ format!(" If not, that work is set aside until {until}.") }</p>
            <div class="share-row">
                <button class="btn" type="button" onclick={answer(Props::claim)}>{ "Yes, it is my work" }</button>
                <button class="btn" type="button" onclick={no}>{ "No, I am somebody else" }</button>
            </div>
        </div>
    }
}
