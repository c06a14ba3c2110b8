//! The controls of a scene, in a row at the foot of the stage. Each use is one ordinary intervention.

use super::drawing::legend;
use super::popover::read;
use super::{Stage, StageEvent};
use crate::sim::scene::{Knob, Press, Slider, Typing};
use crate::sim::{ArgumentKind, Choice, CommandCall, Intervention, World};
use presenter::action::Action;
use presenter::run::Run;
use presenter::stage::menu::CLIENT;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The command that a button asks for, or what is wrong with it. `typed` is its first argument.
pub fn command(press: &Press, typed: Option<String>, world: &World) -> Result<Choice, String> {
    let mut commands = (0..).zip(world.algorithm().commands());
    let found = commands.find(|(_, spec)| spec.name == press.command);
    let (command, spec) = found.ok_or_else(|| format!("There is no command {}.", press.command))?;
    let defaults = spec.arguments.iter().map(|(_, kind)| match kind {
        ArgumentKind::Number { default, .. } => default.to_string(),
        ArgumentKind::Text { default } => (*default).to_owned(),
    });
    let mut texts: Vec<String> =
        typed.into_iter().chain(press.numbers.iter().map(i64::to_string)).collect();
    texts.extend(defaults.skip(texts.len()));
    let call = CommandCall { command, arguments: read(&spec, &texts)? };
    Ok(Choice::Command { id: world.next_command(CLIENT), node: press.node, call })
}

/// What a button does.
pub fn choice(knob: &Knob, typed: Option<String>, world: &World) -> Result<Choice, String> {
    match knob {
        Knob::Press(press) => command(press, typed, world),
        Knob::Deed(_, choice) => Ok(choice.clone()),
        _ => Err("This control is not a button.".to_owned()),
    }
}

/// A puzzle leaves out the controls that are not among its tools or its settings.
fn is_offered(knob: &Knob, run: &Run) -> bool {
    let Some(rules) = &run.rules else { return true };
    match knob {
        Knob::Press(press) => rules.has_tool(press.command),
        Knob::Typing(typing) => typing.presses.iter().any(|press| rules.has_tool(press.command)),
        Knob::Slider(slider) => rules.setting(slider.param).is_some(),
        Knob::Deed(_, choice) => run.locks(&Intervention::Do(choice.clone())).is_none(),
        _ => false,
    }
}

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
        let offered = self.scene.knobs.iter().filter(|knob| is_offered(knob, &ctx.props().run));
        let knobs = offered.map(|knob| match knob {
            Knob::Press(Press { label, .. }) | Knob::Deed(label, _) => {
                button(ctx, label, knob.clone(), false)
            }
            Knob::Slider(slider) => self.slider(ctx, slider),
            Knob::Typing(typing) => self.typing(ctx, typing),
            _ => Html::default(),
        });
        html! { if self.arranged.staging.has_knobs { <div class="knobs">{ legend::view(&self.scene.legend) }{ for knobs }</div> } }
    }

    /// The param is set when the slider is let go, so that a whole drag is one deed.
    fn slider(&self, ctx: &Context<Self>, slider: &Slider) -> Html {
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
            </div>
        }
    }

    fn typing(&self, ctx: &Context<Self>, typing: &Typing) -> Html {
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
                { for typing.presses.iter().map(|press| button(ctx, &press.label, Knob::Press(press.clone()), true)) }
            </div>
        }
    }
}

fn button(ctx: &Context<Stage>, label: &str, knob: Knob, is_typed: bool) -> Html {
    let onclick =
        ctx.link().callback(move |_: MouseEvent| StageEvent::Press(knob.clone(), is_typed));
    html! { <button class="btn btn-main" type="button" {onclick}>{ label.to_owned() }</button> }
}
