//! Changes to one operation, and the keys and buttons that make them.

use super::axis::{Axis, STEP};
use super::source::Command;
use super::{HistoryPanel, Msg, send};
use crate::ui::widgets::markup::note;
use judge::{Action, DataType, History, Operation, Outcome, Value};
use yew::prelude::*;

/// The part of a bar that moves.
#[derive(Clone, Copy)]
pub enum Handle {
    Whole,
    Call,
    Return,
}

#[derive(Clone, Copy)]
pub enum Edit {
    /// Later by this many stops of the axis.
    Move(Handle, isize),
    /// Adds to the value, if that is a number.
    Value(i64),
    /// From succeeded to unknown, to failed, and back.
    NextOutcome,
    NextKey,
    NextProcess,
    SwapReadAndWrite,
}

impl Edit {
    pub fn apply(self, operation: &Operation, history: &History, axis: &Axis) -> Operation {
        let mut edited = operation.clone();
        let (from, to) = axis.span(operation);
        match self {
            Edit::Move(handle, by) => {
                let shift = |stop: usize| stop.saturating_add_signed(by);
                let length = if operation.returned().is_some() { to - from } else { 0 };
                let (from, to) = match handle {
                    Handle::Whole => {
                        let from = shift(from).min(axis.last() - length);
                        (from, from + length)
                    }
                    Handle::Call => (shift(from).min(to.saturating_sub(1)), to),
                    Handle::Return => (from, shift(to).max(from + 1)),
                };
                set_times(&mut edited, axis.time(from), axis.time(to));
            }
            Edit::Value(by) => {
                if let Some(number) = number(&mut edited.action) {
                    *number = number.saturating_add(by);
                }
            }
            Edit::NextOutcome => {
                edited.outcome = match operation.outcome {
                    Outcome::Ok(_) => Outcome::Unknown,
                    Outcome::Unknown => Outcome::Failed(axis.time(from + 2)),
                    Outcome::Failed(time) => Outcome::Ok(time),
                };
                let is_register = history.data_type == DataType::Register;
                if is_register && edited.is_ok() && edited.action == Action::Read(Value::Nil) {
                    edited.action = Action::Read(history.initial.clone());
                }
            }
            Edit::NextKey => edited.key = (edited.key + 1) % history.keys.len().max(1),
            Edit::NextProcess => {
                edited.process = (edited.process + 1) % history.processes.len().max(1);
            }
            Edit::SwapReadAndWrite => {
                edited.action = match edited.action {
                    Action::Read(Value::Nil) => Action::Write(Value::Int(1)),
                    Action::Read(value) => Action::Write(value),
                    Action::Write(value) | Action::Cas(_, value) => Action::Read(value),
                    other => other,
                };
            }
        }
        edited
    }
}

fn number(action: &mut Action) -> Option<&mut i64> {
    match action {
        Action::Read(Value::Int(number))
        | Action::Write(Value::Int(number))
        | Action::Cas(_, Value::Int(number))
        | Action::Add(Value::Int(number))
        | Action::Remove(Value::Int(number))
        | Action::Enqueue(Value::Int(number))
        | Action::Dequeue(Value::Int(number))
        | Action::Append(Value::Int(number)) => Some(number),
        _ => None,
    }
}

fn set_times(operation: &mut Operation, called: u64, returned: u64) {
    operation.called = called;
    if let Outcome::Ok(time) | Outcome::Failed(time) = &mut operation.outcome {
        *time = returned;
    }
}

/// A copy of an operation that comes after everything else in the history.
pub fn at_end(operation: &Operation, history: &History) -> Operation {
    let ends = history.operations.iter().map(|one| one.returned().unwrap_or(one.called));
    let end = ends.max().unwrap_or_default();
    let mut copy = operation.clone();
    set_times(&mut copy, end.saturating_add(2 * STEP), end.saturating_add(6 * STEP));
    copy
}

pub fn for_key(event: &KeyboardEvent) -> Option<Msg> {
    let handle = match (event.shift_key(), event.alt_key()) {
        (true, _) => Handle::Return,
        (_, true) => Handle::Call,
        _ => Handle::Whole,
    };
    Some(match event.key().as_str() {
        "ArrowLeft" => Msg::Edit(Edit::Move(handle, -1)),
        "ArrowRight" => Msg::Edit(Edit::Move(handle, 1)),
        "ArrowUp" => Msg::Edit(Edit::Value(1)),
        "ArrowDown" => Msg::Edit(Edit::Value(-1)),
        "Delete" | "Backspace" => Msg::Delete,
        _ => return None,
    })
}

/// The row of buttons below the lanes.
pub fn tools(panel: &HistoryPanel, ctx: &Context<HistoryPanel>) -> Html {
    let (link, history) = (ctx.link(), &panel.case.history);
    let tool = |words: &'static str, label: String, msg| {
        html! { <button class="btn btn-quiet" type="button" aria-label={label.clone()} title={label} onclick={send(link, msg)}>{ words }</button> }
    };
    let mut tools = Vec::new();
    if let Some(operation) = panel.selection() {
        for (name, handle) in
            [("Move", Handle::Whole), ("Call", Handle::Call), ("Return", Handle::Return)]
        {
            let earlier = tool("←", format!("{name} earlier"), Msg::Edit(Edit::Move(handle, -1)));
            let later = tool("→", format!("{name} later"), Msg::Edit(Edit::Move(handle, 1)));
            tools.push(html! { <span>{ name }{ earlier }{ later }</span> });
        }
        if matches!(operation.action.value(), Some(Value::Int(_))) {
            let less = tool("−", "Smaller value".to_owned(), Msg::Edit(Edit::Value(-1)));
            let more = tool("+", "Larger value".to_owned(), Msg::Edit(Edit::Value(1)));
            tools.push(html! { <span>{ "Value" }{ less }{ more }</span> });
        }
        let has_keys = history.keys.len() > 1 && operation.action.micro_ops().is_empty();
        let is_register = history.data_type == DataType::Register;
        let is_short = panel.source.file.is_none();
        for (applies, words, does, msg) in [
            (true, "Outcome", "succeeded, unknown, or failed", Msg::Edit(Edit::NextOutcome)),
            (is_register, "Kind", "read or write", Msg::Edit(Edit::SwapReadAndWrite)),
            (has_keys, "Key", "use the next one", Msg::Edit(Edit::NextKey)),
            (is_short, "Process", "move to the next lane", Msg::Edit(Edit::NextProcess)),
            (is_short, "Add", "put a copy at the end", Msg::Duplicate),
            (is_short, "Delete", "remove this operation", Msg::Delete),
        ] {
            tools.extend(applies.then(|| tool(words, format!("{words}: {does}"), msg)));
        }
    } else if panel.case.total > 0 {
        let hint = "Drag an operation or one of its ends, or select it and use the arrow keys.";
        tools.push(note(hint));
    }
    let undo = if ctx.props().act.is_some() {
        let is_other = ctx.props().is_copy || panel.source.file.is_some();
        is_other.then_some(("Back to the run", Msg::BackToRun))
    } else {
        panel.source.original.as_ref().map(|_| ("Undo my changes", Msg::Command(Command::Undo)))
    };
    html! {
        <div class="history-tools" role="group" aria-label="Edit the history">
            { for tools }
            // Always one child, so that the buttons before it keep the focus when it appears.
            if let Some((words, msg)) = undo {
                <button class="btn history-last" type="button" onclick={send(link, msg)}>{ words }</button>
            }
        </div>
    }
}
