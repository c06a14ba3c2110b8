//! The messages in flight as a list, in the order in which they arrive: for the keyboard and for
//! screen readers. Outside the lab, its button shows only while it has the focus.

use super::message::key;
use super::{Stage, StageEvent};
use presenter::action::Selected;
use presenter::stage::picture::{Going, MessagePicture, Picture};
use presenter::time::format_time;
use yew::prelude::*;

/// Rows of the list at most.
const ROWS_MAX: usize = 60;

/// The list and its button.
pub fn view(ctx: &Context<Stage>, picture: &Picture, open: bool) -> Html {
    // Among customers the count never rests, and the button would lie on one of them.
    if !open && ctx.props().run.scenario.params.customers().is_some() {
        return Html::default();
    }
    let onkeydown = ctx.link().batch_callback(move |event: KeyboardEvent| {
        let closes = open && event.key() == "Escape";
        if closes {
            // Keep the playground from handling Escape too.
            event.stop_propagation();
        }
        closes.then_some(StageEvent::List)
    });
    html! {
        <div class="stage-held" {onkeydown}>
            if open {
                { list(ctx, picture) }
            }
            <button class="btn stage-extra" type="button" aria-expanded={open.to_string()} onclick={ctx.link().callback(|_: MouseEvent| StageEvent::List)}>
                { format!("{} in flight", picture.in_flight) }
            </button>
        </div>
    }
}

fn chosen(ctx: &Context<Stage>, message: &MessagePicture) -> Callback<MouseEvent> {
    let thing = Selected::Message(message.mark.id);
    ctx.link().callback(move |_| StageEvent::Choose(thing))
}

/// The open list.
fn list(ctx: &Context<Stage>, picture: &Picture) -> Html {
    let row = |message: &MessagePicture| {
        let when = match (message.arrives_us(), message.motion.going) {
            (Some(us), _) => format_time(us),
            (None, Going::Held) => "held".to_owned(),
            (None, Going::Stopped) => "cut off".to_owned(),
            (None, _) => "unread".to_owned(),
        };
        html! {
            <li key={key(&message.mark)}>
                <button class="flight" type="button" onclick={chosen(ctx, message)}>
                    <span class="flight-words">{ message.mark.words.clone() }</span><span class="flight-when num">{ when }</span>
                </button>
            </li>
        }
    };
    let note = match picture.in_flight.checked_sub(ROWS_MAX) {
        None if picture.in_flight == 0 => "No message is in flight.".to_owned(),
        None | Some(0) => String::new(),
        Some(more) => format!("and {more} more"),
    };
    html! {
        <div class="flights" role="region" aria-label="Messages in flight, in the order in which they arrive">
            <ol>{ for picture.arriving().take(ROWS_MAX).map(row) }</ol>
            if !note.is_empty() {
                <p>{ note }</p>
            }
        </div>
    }
}
