//! The controls of a scene, in a row at the foot of the stage.

use super::drawing::legend;
use super::tools::cued;
use super::{Stage, StageEvent};
use crate::sim::scene::{Knob, Press, Slider, Typing};
use crate::sim::{Choice, Intervention};
use presenter::action::{Action, Cue};
use presenter::stage::knobs::{choice, is_offered};
use web_sys::HtmlInputElement;
use yew::prelude::*;

impl Stage {
    /// Carries out a press.
    pub(super) fn press(&self, ctx: &Context<Self>, knob: &Knob, is_typed: bool) {
        let typed = self.field.cast::<HtmlInputElement>().filter(|_| is_typed).map(|it| it.value());
        let asked = choice(knob, typed, ctx.props().run.timeline().clock().world());
        ctx.props().act.emit(match asked {
            Ok(choice) => Action::Do(Intervention::Do(choice)),
            Err(why) => Action::Notice(Some(why)),
        });
    }

    pub(super) fn view_knobs(&self, ctx: &Context<Self>) -> Html {
        let offered = self
            .scene
            .knobs
            .iter()
            .enumerate()
            .filter(|(_, knob)| is_offered(knob, &ctx.props().run));
        let is_cued = |place| ctx.props().look.cue == Some(Cue::Knob(place));
        let knobs = offered.map(|(place, knob)| match knob {
            Knob::Press(Press { label, .. }) | Knob::Deed(label, _) => {
                button(ctx, label, knob.clone(), false, is_cued(place))
            }
            Knob::Slider(slider) => self.slider(ctx, slider, is_cued(place)),
            Knob::Typing(typing) => self.typing(ctx, typing, is_cued(place)),
            _ => Html::default(),
        });
        html! { if self.arranged.staging.has_knobs { <div class="knobs">{ legend::view(&self.scene.legend) }{ for knobs }</div> } }
    }

    /// The param is set when the slider is let go, so that a whole drag is one deed.
    fn slider(&self, ctx: &Context<Self>, slider: &Slider, is_cued: bool) -> Html {
        let (index, (min, max, step)) = (slider.param, slider.range);
        let value = match self.preview {
            Some(Choice::Param { index: dragged, value }) if dragged == index => value,
            _ => ctx.props().run.timeline().clock().world().params().value(index),
        };
        let of = move |event: &Event| {
            let value = event.target_dyn_into::<HtmlInputElement>()?.value().parse().ok()?;
            Some(Choice::Param { index, value })
        };
        let oninput = ctx.link().callback(move |event: InputEvent| StageEvent::Preview(of(&event)));
        let onchange = ctx.link().batch_callback(move |event: Event| {
            let set = of(&event).map(|choice| Action::Do(Intervention::Do(choice)));
            set.map(StageEvent::Ask)
                .into_iter()
                .chain([StageEvent::Preview(None)])
                .collect::<Vec<_>>()
        });
        // A drag that ends where it began changes nothing.
        let onblur = ctx.link().callback(|_: FocusEvent| StageEvent::Preview(None));
        html! {
            <div class="knob">
                <span aria-hidden="true">{ slider.label }</span>
                <input class="range" type="range" min={min.to_string()} max={max.to_string()} step={step.to_string()} value={value.to_string()}
                    aria-label={slider.label} aria-valuetext={slider.says.clone()} {oninput} {onchange} {onblur}/>
                <span class="knob-says num" aria-hidden="true">{ slider.says.clone() }</span>
                { cued(is_cued) }
            </div>
        }
    }

    fn typing(&self, ctx: &Context<Self>, typing: &Typing, is_cued: bool) -> Html {
        let first = typing.presses.first().cloned();
        let onkeydown = ctx.link().batch_callback(move |event: KeyboardEvent| {
            first
                .clone()
                .filter(|_| event.key() == "Enter")
                .map(|press| StageEvent::Press(Knob::Press(press), true))
        });
        html! {
            <div class="knob">
                <input class="field" type="text" ref={self.field.clone()} aria-label={typing.label} placeholder={typing.label} autocomplete="off" {onkeydown}/>
                { for typing.presses.iter().map(|press| button(ctx, &press.label, Knob::Press(press.clone()), true, false)) }
                { cued(is_cued) }
            </div>
        }
    }
}

fn button(ctx: &Context<Stage>, label: &str, knob: Knob, is_typed: bool, is_cued: bool) -> Html {
    let onclick =
        ctx.link().callback(move |_: MouseEvent| StageEvent::Press(knob.clone(), is_typed));
    html! { <button class="btn btn-main" type="button" {onclick}>{ label.to_owned() }{ cued(is_cued) }</button> }
}
