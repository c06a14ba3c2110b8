//! "Your own": the form in which a reader types an instance from their course, and sees how it is read.

use super::preview::Preview;
use crate::exercises::{Exercise, Family, Instance, Notation, Topics};
use crate::ui::widgets::markup::{alert, button};
use std::rc::Rc;
use web_sys::{HtmlSelectElement, HtmlTextAreaElement};
use yew::prelude::*;

const ROWS_MIN: usize = 4;
/// With more, the buttons leave a small window.
const ROWS_MAX: usize = 8;

/// What stands in the form. It outlasts the form, so that the reader can come back to change it.
pub struct OwnForm {
    notation: &'static Notation,
    draft: Instance,
    /// The draft after the reader's last keystroke, which another instance must not cost them.
    typed: Option<Instance>,
    /// The id and the label of each question in the menu.
    questions: Vec<(&'static str, &'static str)>,
    /// The last draft that could be read. It stays while a line is half typed.
    picture: Option<Rc<Exercise>>,
    /// Why the draft can't be read.
    mistake: Option<String>,
    /// The other questions that can be asked of a draft with a mistake.
    fitting: Vec<(&'static str, &'static str)>,
    /// Whether the reader has asked to work on the draft in spite of its mistake.
    is_refused: bool,
}

/// A change to the form.
pub enum Edit {
    Text(String),
    Question(String),
    /// Shows the notation's example.
    Example,
    /// Brings back what the reader typed.
    Restore,
}

impl OwnForm {
    /// `None` for a family without a notation.
    pub fn new(family: &'static Family) -> Option<Self> {
        let notation = family.notation.as_ref()?;
        Some(OwnForm {
            notation,
            draft: family.own(notation.example, notation.questions.first()?.0),
            typed: None,
            questions: notation.questions.to_vec(),
            picture: None,
            mistake: None,
            fitting: Vec::new(),
            is_refused: false,
        })
    }

    /// Takes over an instance's text and question.
    pub fn start_from(&mut self, instance: &Instance) {
        let Instance { family, level, question, text, .. } = instance;
        self.draft = family.own(text.trim_end(), question);
        if *level == 0 && self.typed.as_ref().is_none_or(|typed| typed.text == *text) {
            self.typed = Some(self.draft.clone());
        }
        self.picture = None;
        self.is_refused = false;

        // A level may ask something that the notation does not list.
        if self.questions.iter().all(|(id, _)| id != question) {
            let mut kinds = (1..=family.levels).flat_map(|level| family.kinds(level));
            let asked = kinds.find(|kind| kind.question == question);
            self.questions.extend(asked.map(|kind| (kind.question, kind.label)));
        }
    }

    /// The reader's own problem, as they last typed it.
    pub fn typed(&self) -> Option<&Instance> {
        self.typed.as_ref()
    }

    /// What stands in the form.
    pub fn draft(&self) -> &Instance {
        &self.draft
    }

    /// Takes the form back to what [`typed`](Self::typed) and [`draft`](Self::draft) have returned.
    pub fn resume(&mut self, typed: Option<Instance>, draft: Option<Instance>) {
        if let Some(draft) = draft {
            self.start_from(&draft);
            // That has trimmed the text, and the reader may just have begun a line.
            self.draft = draft;
        }
        self.typed = typed;
    }

    /// The picture follows only with [`read`](Self::read).
    pub fn apply(&mut self, edit: Edit, topics: Topics<'_>) {
        self.is_refused = false;
        match edit {
            Edit::Text(text) => {
                self.draft.text = text;
                self.typed = Some(self.draft.clone());
            }
            Edit::Question(id) => {
                self.draft.question = id;
                if self.shows_typed() {
                    self.typed = Some(self.draft.clone());
                } else if self.draft.pose(topics).is_err() {
                    // This question needs other givens, and the reader has made no mistake.
                    self.show_example(topics);
                }
            }
            Edit::Example => self.show_example(topics),
            Edit::Restore => self.typed.iter().for_each(|typed| self.draft.clone_from(typed)),
        }
    }

    /// Brings the picture and the mistake up to date.
    pub fn read(&mut self, topics: Topics<'_>) {
        self.mistake = None;
        self.fitting.clear();
        match self.draft.pose_typed(topics) {
            Ok(exercise) => self.picture = Some(Rc::new(exercise)),
            Err(why) => {
                let Instance { family, question, text, .. } = &self.draft;
                let others = self.questions.iter().filter(|(id, _)| id != question);
                let fitting =
                    others.filter(|(id, _)| family.own(text, id).pose_typed(topics).is_ok());
                self.fitting.extend(fitting);
                self.mistake = Some(why);
            }
        }
    }

    /// The instance to work on. `None` if it has a mistake, which the form then stresses.
    pub fn submit(&mut self, topics: Topics<'_>) -> Option<Instance> {
        self.read(topics);
        self.is_refused = self.mistake.is_some();
        (!self.is_refused).then(|| self.draft.clone())
    }

    fn shows_typed(&self) -> bool {
        self.typed.as_ref().is_some_and(|typed| typed.text == self.draft.text)
    }

    fn show_example(&mut self, topics: Topics<'_>) {
        if let Some(example) = self.draft.family.example(&self.draft.question, topics) {
            self.draft = example;
        }
    }

    pub fn view(&self, on_edit: &Callback<Edit>, on_pose: Callback<MouseEvent>) -> Html {
        let field_id = format!("own-{}", self.draft.family.id);
        let help_id = format!("{field_id}-help");
        let rows = self.draft.text.split('\n').count().clamp(ROWS_MIN, ROWS_MAX);
        let oninput = on_edit.reform(|event: InputEvent| {
            Edit::Text(event.target_unchecked_into::<HtmlTextAreaElement>().value())
        });
        let other_text = if self.typed.is_some() && !self.shows_typed() {
            button("Back to your text", on_edit.reform(|_| Edit::Restore))
        } else {
            button("Example", on_edit.reform(|_| Edit::Example))
        };

        html! {
            <div class="practice-own">
                <div class="own-text">
                    <label for={field_id.clone()}>{ "Type a problem from your course" }</label>
                    <p class="own-help" id={help_id.clone()}>{ self.notation.help }</p>
                    <textarea class="field" id={field_id} rows={rows.to_string()} wrap="off"
                        value={self.draft.text.clone()} {oninput}
                        aria-describedby={help_id} aria-invalid={self.mistake.is_some().to_string()}
                        spellcheck="false" autocapitalize="off" autocomplete="off" translate="no"/>
                    <div class="share-row">
                        if self.questions.len() > 1 { { self.menu(on_edit) } }
                        <button class="btn btn-main" type="button" onclick={on_pose}>{ "Work it out" }</button>
                        { other_text }
                    </div>
                </div>
                { self.reading(on_edit) }
            </div>
        }
    }

    fn menu(&self, on_edit: &Callback<Edit>) -> Html {
        let onchange = on_edit.reform(|event: Event| {
            Edit::Question(event.target_unchecked_into::<HtmlSelectElement>().value())
        });
        let chosen = &self.draft.question;
        // Once a reader has chosen an option, a browser ignores its `selected`. The keys make new ones.
        let options = self.questions.iter().map(|(id, label)| {
            html! { <option key={format!("{id}/{chosen}")} value={*id} selected={id == chosen}>{ *label }</option> }
        });
        html! { <select class="select" aria-label="Question" {onchange}>{ for options }</select> }
    }

    /// The reader chooses: a slip in one line often leaves a text that fits a question they didn't mean.
    fn other_questions(&self, on_edit: &Callback<Edit>) -> Option<Html> {
        let (_, chosen) = self.questions.iter().find(|(id, _)| *id == self.draft.question)?;
        let offers = self.fitting.iter().map(|&(id, label)| {
            button(label, on_edit.reform(move |_| Edit::Question(id.to_owned())))
        });
        (!self.fitting.is_empty()).then(|| {
            html! {
                <div class="own-fitting">
                    <p>{ "Your text fits another question:" }</p>
                    <div class="share-row">{ for offers }</div>
                    <p>{ format!("For “{chosen}”, mend this:") }</p>
                </div>
            }
        })
    }

    /// A mistake is told calmly while the reader types, since most are unfinished lines.
    fn reading(&self, on_edit: &Callback<Edit>) -> Html {
        let calm = self.mistake.as_ref().filter(|_| !self.is_refused);
        let stressed = self.mistake.clone().filter(|_| self.is_refused);
        html! {
            <div class="own-reading">
                <div role="status">
                    { self.other_questions(on_edit) }
                    if let Some(why) = calm { <p class="notice" data-tone="undecided">{ why }</p> }
                </div>
                { for stressed.map(alert) }
                if let Some(exercise) = self.picture.clone() {
                    <Preview {exercise} is_stale={self.mistake.is_some()}/>
                }
            </div>
        }
    }
}
