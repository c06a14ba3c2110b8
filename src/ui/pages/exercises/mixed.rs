//! A mixed set: one exercise of each of a few families that are due, and then how they went.

use super::frame::Frame;
use super::schedule;
use crate::exercises::Family;
use crate::ui::pages::start::Parts;
use crate::ui::widgets::markup::button;
use yew::prelude::*;

/// The address of the next set.
pub const FRAGMENT: &str = "#practice=due";

pub struct MixedSet {
    /// Each family, and whether its first try was right.
    items: Vec<(&'static Family, Option<bool>)>,
    /// The index of the present item, or the number of items at the end.
    position: usize,
}

impl MixedSet {
    /// The set that is due now, unless nothing is.
    pub fn due() -> Option<Self> {
        let items: Vec<_> = schedule::next_set().into_iter().map(|family| (family, None)).collect();
        (!items.is_empty()).then_some(MixedSet { items, position: 0 })
    }

    pub fn note(&mut self, is_right: bool) {
        if let Some((_, result)) = self.items.get_mut(self.position) {
            result.get_or_insert(is_right);
        }
    }

    pub fn advance(&mut self) {
        self.position += 1;
    }

    pub fn is_over(&self) -> bool {
        self.position >= self.items.len()
    }

    pub fn view(
        &self,
        parts: &'static Parts,
        on_counted: Callback<bool>,
        on_next: Callback<MouseEvent>,
    ) -> Html {
        let Some(&(family, result)) = self.items.get(self.position) else { return self.summary() };
        let number = self.position + 1;
        let words = match result {
            None => "Skip",
            Some(_) if number == self.items.len() => "Finish",
            Some(_) => "Next",
        };
        html! {
            <Frame key={number} {parts} {family} lessons={schedule::own_lessons()} {on_counted}
                label={format!("{number} of {}", self.items.len())} onward={Some(button(words, on_next))}/>
        }
    }

    fn summary(&self) -> Html {
        let rows = self.items.iter().map(|(family, result)| {
            let first_try = match result {
                Some(true) => "right",
                Some(false) => "missed",
                None => "skipped",
            };
            html! {
                <tr>
                    <th scope="row"><a href={format!("#practice={}", family.id)}>{ family.title }</a></th>
                    <td>{ first_try }</td>
                    <td>{ schedule::when_due(family).unwrap_or_else(|| "today".to_owned()) }</td>
                </tr>
            }
        });
        let columns = ["Exercise", "First try", "Due again"]
            .map(|name| html! { <th scope="col">{ name }</th> });

        html! {
            <section class="exercise">
                <header class="exercise-head"><h3>{ "You have finished this set" }</h3></header>
                <div class="practice-panel">
                    <table><thead><tr>{ for columns }</tr></thead><tbody>{ for rows }</tbody></table>
                    if schedule::next_set().is_empty() {
                        <p>{ "Nothing else is due today." }</p>
                    } else {
                        <p><a class="btn" href={FRAGMENT}>{ "Another set" }</a></p>
                    }
                </div>
            </section>
        }
    }
}
