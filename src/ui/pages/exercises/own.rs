//! "Your own": the form in which a reader types an instance from their course.

use crate::exercises::{Family, Instance};
use crate::ui::widgets::markup::alert;
use web_sys::{HtmlSelectElement, HtmlTextAreaElement};
use yew::prelude::*;

/// What stands in the form. It outlasts the form, so that the reader can come back to change it.
#[derive(Default)]
pub struct OwnForm {
    text: String,
    /// The id of the chosen question.
    question: String,
    /// Why the text could not be posed.
    pub mistake: Option<String>,
}

/// A change to the form.
pub enum Edit {
    Text(String),
    Question(String),
}

impl OwnForm {
    /// Begins with somebody's own instance if a link has brought one, or else with the notation's example.
    pub fn new(family: &Family, linked: Option<&Instance>) -> Self {
        if let Some(Instance { level: 0, text, question, .. }) = linked {
            return OwnForm { text: text.clone(), question: question.clone(), mistake: None };
        }
        let Some(notation) = &family.notation else { return OwnForm::default() };
        let question = notation.questions.first().map_or("", |(id, _)| id);
        OwnForm { text: notation.example.to_owned(), question: question.to_owned(), mistake: None }
    }

    pub fn apply(&mut self, edit: Edit) {
        match edit {
            Edit::Text(text) => self.text = text,
            Edit::Question(id) => self.question = id,
        }
    }

    pub fn instance(&self, family: &'static Family) -> Instance {
        family.own(&self.text, &self.question)
    }

    pub fn view(
        &self,
        family: &Family,
        on_edit: &Callback<Edit>,
        on_pose: Callback<MouseEvent>,
    ) -> Html {
        let Some(notation) = &family.notation else { return Html::default() };
        let field_id = format!("own-{}", family.id);
        let help_id = format!("{field_id}-help");
        let oninput = on_edit.reform(|event: InputEvent| {
            Edit::Text(event.target_unchecked_into::<HtmlTextAreaElement>().value())
        });
        let onchange = on_edit.reform(|event: Event| {
            Edit::Question(event.target_unchecked_into::<HtmlSelectElement>().value())
        });
        let questions = notation.questions.iter().map(|(id, label)| {
            html! { <option value={*id} selected={*id == self.question}>{ *label }</option> }
        });

        html! {
            <div class="practice-panel practice-own">
                <label for={field_id.clone()}>{ "Type a problem from your course" }</label>
                <p id={help_id.clone()}>{ notation.help }</p>
                <textarea class="field" id={field_id} rows="5" value={self.text.clone()} {oninput}
                    aria-describedby={help_id} aria-invalid={self.mistake.is_some().to_string()}
                    spellcheck="false" autocapitalize="off" autocomplete="off" translate="no"/>
                { for self.mistake.clone().map(alert) }
                <div class="share-row">
                    if notation.questions.len() > 1 {
                        <select class="select" aria-label="Question" {onchange}>{ for questions }</select>
                    }
                    <button class="btn btn-main" type="button" onclick={on_pose}>{ "Work it out" }</button>
                </div>
            </div>
        }
    }
}
