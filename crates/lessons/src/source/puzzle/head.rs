//! One variant of a puzzle, from its block with the values filled in.

use super::{Attempt, Block, Posed, settings};
use crate::goal::Goal;
use crate::puzzle::{Cost, Kind, Rules, Texts};
use crate::source::coaching::Reader;
use crate::source::document::Part;
use crate::source::fields::{Fields, Value};
use crate::source::markdown::{Names, Renderer};
use crate::source::mistake::{Mistake, Mistakes, Source, unknown};
use crate::source::script::{self, Script};
use crate::source::views;
use crate::views::View;
use engine::sim::{Argument, ArgumentKind, CommandCall, CommandSpec, NodeId, Position};
use scenario::deed::DEEDS;
use scenario::{Bookmark, Scenario};
use topics::Topic;

const KINDS: [(&str, Kind); 3] =
    [("break", Kind::Break), ("save", Kind::Save), ("find", Kind::Find)];
/// Deeds that are no tools. A command is one by its own name.
const NO_TOOLS: [&str; 4] = ["command", "param", "network", "manual"];
const AIM_CHARS_MAX: usize = 120;
const HINTS: usize = 2;
const SUSPECTS_MIN: usize = 3;
const SLACK_PERCENT: u64 = 25;

pub fn read<'a>(
    topic: &'static Topic,
    source: Source<'a>,
    block: &Block<'a>,
    views: &[View],
    mistakes: &mut Mistakes,
) -> Result<Posed, Mistake> {
    let mut fields = Fields::parse(source, block.head.text, block.head.offset, "a puzzle")?;
    let title = fields.need_text("title", "\"Lose an acknowledged write\"")?;
    let named = |text: &str| KINDS.iter().find(|(name, _)| *name == text).map(|(_, kind)| *kind);
    let kind =
        fields.need("kind", "\"break\"")?.parsed("\"break\", \"save\", or \"find\"", named)?;
    let run = fields.need("run", "{ algorithm = \"raft\" }")?;
    let place = run.mistake("");
    let plain = script::read_inline(topic, run.table("[run]")?, mistakes)?;

    let Suspects { texts: suspects, signs, culprit, mut own } = match kind {
        Kind::Find => suspects(&mut fields)?,
        Kind::Break | Kind::Save => Suspects::default(),
    };
    let script = match &mut own {
        Some(own) => script::amended(&plain, own, mistakes)?,
        None => plain.clone(),
    };
    if kind != Kind::Save && !script.ends_where_it_opens() {
        let says = "this run does things after its `open`, which the reader's first action would undo. Open it after its last step.";
        return Err(Mistake { says: says.to_owned(), ..place });
    }
    let start = beginning(&script)?;
    let healthy = own.is_some().then(|| beginning(&plain)).transpose()?;
    // What the culprit says replaces what the puzzle says.
    let mut take = |key| {
        let general = fields.take(key);
        own.as_mut().and_then(|own| own.take(key)).or(general)
    };
    let (goal, hints, sketch) = (take("goal"), take("hints"), take("sketch"));
    own.into_iter().for_each(|own| own.finish(mistakes));

    let mut reader = Reader { start: &script, mistakes };
    let goal = match goal {
        Some(goal) => reader.conditions(goal)?,
        None if kind == Kind::Save => Goal::default(),
        None => {
            return Err(fields.mistake(
                "this puzzle needs a `goal`, for example `goal = [\"broken:durable\"]`.",
            ));
        }
    };
    let avoid = avoid(&mut fields, &mut reader)?;
    let (begins_us, until) = (start.moment.at.time_us, fields.need("until", "\"3 s\"")?);
    let until_us = until.duration_us()?;
    if until_us <= begins_us {
        return Err(until.mistake("time is up before the run opens."));
    }
    let mut rules = Rules {
        kind,
        goal,
        avoid,
        begins_us,
        until_us,
        tools: Vec::new(),
        actions_max: 0,
        settings: Vec::new(),
        cost: Cost::Prices,
        unit: String::new(),
        suspects,
        culprit,
    };
    let (mut asks, mut slack_percent) = (Vec::new(), SLACK_PERCENT);
    if kind == Kind::Save {
        settings::read(&mut rules, &mut fields, &start, mistakes)?;
        slack_percent = fields
            .take("slack")
            .map_or(Ok(SLACK_PERCENT), |slack| slack.number("a number of percent"))?;
    } else {
        rules.tools = tools(fields.need("tools", "[\"crash\", \"drop\"]")?, &script)?;
        rules.actions_max = fields.need("actions", "4")?.number("a number of actions")?;
        asks = commands(&mut fields, &rules, &script, mistakes)?;
    }
    let sketch = sketch.map(|steps| Attempt::read(steps, &script, mistakes)).transpose()?;
    let mut view = views.get(usize::from(start.algorithm)).cloned().unwrap_or_default();
    view.actions.clone_from(&rules.tools);
    view.hides_network |= kind == Kind::Find;
    if kind == Kind::Save {
        view.lasts_us = Some(until_us - begins_us);
    }
    if let Some(table) = fields.table("view", "a view")? {
        views::change(&mut view, table, &start, mistakes)?;
    }
    let missed = missed(&mut fields, &rules.goal)?;
    let texts = Texts { missed, signs, ..texts(source, block, (&mut fields, hints), mistakes)? };
    fields.finish(mistakes);
    Ok(Posed { title, texts, rules, start, view, script, healthy, asks, sketch, slack_percent })
}

/// The run a microsecond after it opens, which parts its set-up from the reader's first action.
fn beginning(script: &Script) -> Result<Scenario, Mistake> {
    let at = Position { time_us: script.open_us() + 1, after: 0 };
    Ok(Scenario { moment: Bookmark { at, fingerprint: None }, ..script.play(script.seed())? })
}

#[derive(Default)]
struct Suspects<'a> {
    texts: Vec<String>,
    signs: Vec<String>,
    /// The culprit's place among them.
    culprit: usize,
    /// The rest of the culprit's table.
    own: Option<Fields<'a>>,
}

fn suspects<'a>(fields: &mut Fields<'a>) -> Result<Suspects<'a>, Mistake> {
    let mut tables = fields.tables("suspect", "a suspect")?;
    if tables.len() < SUSPECTS_MIN {
        return Err(fields
            .mistake(format!("this puzzle needs at least {SUSPECTS_MIN} [[suspect]] tables.")));
    }
    let mut all = |key, example| -> Result<Vec<String>, Mistake> {
        tables.iter_mut().map(|table| table.need_text(key, example)).collect()
    };
    let (names, texts) = (all("name", "\"votes\"")?, all("text", "\"A node may vote twice\"")?);
    let value = fields.need("culprit", "\"$culprit\"")?;
    let name = value.parsed("the name of a suspect", |text| Some(text.to_owned()))?;
    let culprit = names.iter().position(|known| *known == name);
    let culprit = culprit.ok_or_else(|| value.mistake(unknown("suspect", &name, &names)))?;

    let mut signs = Vec::new();
    for table in &mut tables {
        let sign = table.take("sign").map(sentence).transpose()?;
        signs.push(sign.unwrap_or_default());
    }
    Ok(Suspects { texts, signs, culprit, own: Some(tables.swap_remove(culprit)) })
}

fn missed(fields: &mut Fields<'_>, goal: &Goal) -> Result<Vec<String>, Mistake> {
    let Some(list) = fields.take("missed") else { return Ok(Vec::new()) };
    let steps = goal.steps.len();
    let uneven =
        list.mistake(format!("`missed` needs a sentence for each step of `goal`: {steps}."));
    let sentences = list.list("a list of sentences")?;
    if sentences.len() != steps {
        return Err(uneven);
    }
    sentences.into_iter().map(sentence).collect()
}

fn sentence(value: Value<'_>) -> Result<String, Mistake> {
    value.parsed("a sentence", |text| Some(text.replace('\'', "\u{2019}")))
}

fn avoid(
    fields: &mut Fields<'_>,
    reader: &mut Reader<'_>,
) -> Result<Vec<(String, String)>, Mistake> {
    let mut all = Vec::new();
    for mut table in fields.tables("avoid", "what is to be avoided")? {
        let when = reader.conditions(table.need("when", "\"suspected-live\"")?)?;
        let say = table.need_text("say", "\"A live node was suspected.\"")?;
        all.extend(when.steps.into_iter().map(|condition| (condition, say.clone())));
        table.finish(reader.mistakes);
    }
    Ok(all)
}

fn tools(list: Value<'_>, script: &Script) -> Result<Vec<String>, Mistake> {
    let deeds = DEEDS.iter().map(|deed| deed.name).filter(|name| !NO_TOOLS.contains(name));
    let commands = script.entry.algorithm.commands();
    let known: Vec<&str> = commands.iter().map(|spec| spec.name).chain(deeds).collect();
    let tool = |value: Value<'_>| {
        let name = value.parsed("the name of a tool", |text| Some(text.to_owned()))?;
        if known.contains(&name.as_str()) {
            Ok(name)
        } else {
            Err(value.mistake(unknown("tool", &name, &known)))
        }
    };
    list.list("a list of deeds and commands")?.into_iter().map(tool).collect()
}

/// The commands that a search tries: those of `asks`, and the other tools with their usual arguments.
fn commands(
    fields: &mut Fields<'_>,
    rules: &Rules,
    script: &Script,
    mistakes: &mut Mistakes,
) -> Result<Vec<(Option<NodeId>, CommandCall)>, Mistake> {
    let mut asks = Vec::new();
    for mut table in fields.tables("asks", "a command")? {
        let node = table.take("node").map(|node| node.number("a node's number")).transpose()?;
        asks.push((node.map(NodeId), script::call(script.entry, &mut table)?));
        table.finish(mistakes);
    }
    for (command, spec) in (0u16..).zip(script.entry.algorithm.commands()) {
        let is_asked = asks.iter().any(|(_, call)| call.command == command);
        if !is_asked && rules.tools.iter().any(|tool| tool == spec.name) {
            asks.push((None, CommandCall { command, arguments: usual(&spec) }));
        }
    }
    Ok(asks)
}

fn usual(spec: &CommandSpec) -> Vec<Argument> {
    let argument = |(_, kind): &(&str, ArgumentKind)| match *kind {
        ArgumentKind::Number { default, .. } => Argument::Number(default),
        ArgumentKind::Text { default } => Argument::Text(default.to_owned()),
    };
    spec.arguments.iter().map(argument).collect()
}

fn texts(
    source: Source<'_>,
    block: &Block<'_>,
    (fields, hints): (&mut Fields<'_>, Option<Value<'_>>),
    mistakes: &mut Mistakes,
) -> Result<Texts, Mistake> {
    let fits = |text: &str| {
        (text.chars().count() <= AIM_CHARS_MAX).then(|| text.replace('\'', "\u{2019}"))
    };
    let aim = fields.need("aim", "\"Lose a write.\"")?;
    let aim = aim.parsed(&format!("a text of at most {AIM_CHARS_MAX} characters"), fits)?;
    let hints = hints.map(|hints| hints.texts("a list of hints")).transpose()?.unwrap_or_default();
    if hints.len() != HINTS {
        return Err(fields.mistake(format!("a puzzle has {HINTS} `hints`; found {}.", hints.len())));
    }
    let names = Names::default();
    let mut renderer = Renderer::new(source, &names);
    let mut render = |part| renderer.render(part, mistakes);
    Ok(Texts {
        aim,
        missed: Vec::new(),
        signs: Vec::new(),
        situation: render(block.situation),
        explanation: render(block.explanation),
        hints: hints.iter().map(|(text, offset)| render(Part { text, offset: *offset })).collect(),
    })
}
