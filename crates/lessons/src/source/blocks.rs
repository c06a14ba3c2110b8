//! The blocks of a lesson's text: prose, experiments, questions, rendered and with every name in
//! them looked up.

use super::Block;
use super::architecture::{self, Layer};
use super::card;
use super::coaching::{Reader, Replayed, opening_sentences};
use super::demo;
use super::document::{self, Item, Kind, Part, Piece};
use super::fields::{Fields, Value};
use super::folder::Folder;
use super::history;
use super::length;
use super::markdown::{Names, Renderer, slug};
use super::mistake::{Mistake, Mistakes, Source, unknown};
use super::outage;
use super::picture::{Answered, Picture};
use super::rules::printed;
use super::script::{self, Script, exhibit};
use super::search;
use super::shape::{Claim, DIVE, Place, SECOND_HALF, Shape};
use super::{frame, preset, review, section_run, transcript};
use crate::coaching::Coaching;
use crate::demo::Demo;
use crate::frame::Frame;
use crate::goal::Goal;
use crate::{Bet, BetOption, Experiment, Question};
use std::collections::BTreeMap;
use std::path::Path;

/// Renders piece by piece, and gathers what the playground needs.
pub struct Writer<'a> {
    /// The file.
    pub source: Source<'a>,
    /// The folder `lessons`, and the lesson's own in it; `None` for a text that is on no disk.
    pub folder: Option<(&'a Path, &'a str)>,
    /// The files beside the text.
    beside: &'a Folder,
    /// The lesson's runs.
    pub scripts: &'a BTreeMap<String, Script>,
    /// Renders the Markdown.
    pub renderer: Renderer<'a>,
    /// The experiments so far.
    pub experiments: Vec<Experiment>,
    /// The questions so far.
    pub questions: Vec<Question>,
    /// The demonstrations so far.
    pub demos: Vec<Demo>,
    /// What each `::: architecture` so far has drawn.
    pub(super) architecture: Vec<Layer>,
    /// The blocks so far.
    pub blocks: Vec<Block>,
    /// The sections and pictures so far.
    pub shape: Shape,
    /// What each experiment so far says of the core.
    pub claims: Vec<Claim>,
    /// The mistakes so far.
    pub mistakes: Mistakes,
}

impl<'a> Writer<'a> {
    /// For the text of one file. `mistakes` are those found in other files.
    pub(super) fn new(
        source: Source<'a>,
        beside: &'a Folder,
        scripts: &'a BTreeMap<String, Script>,
        names: &'a Names,
        mistakes: Mistakes,
    ) -> Self {
        let renderer = Renderer::new(source, names);
        Writer {
            source,
            folder: None,
            beside,
            scripts,
            renderer,
            experiments: Vec::new(),
            questions: Vec::new(),
            demos: Vec::new(),
            architecture: Vec::new(),
            blocks: Vec::new(),
            shape: Shape::default(),
            claims: Vec::new(),
            mistakes,
        }
    }

    /// Adds the blocks of an item. In a lesson with a core, each `##` heading is one.
    pub fn item(&mut self, item: &Item<'_>) {
        let read = match item {
            Item::Puzzle { offset, .. } => {
                Err(self.source.mistake(*offset, "move this block to puzzle.md."))
            }
            Item::Piece(piece) => return self.add_piece(piece),
            Item::Story { offset, parts } => outage::story::read(self, *offset, parts),
            Item::Fix { name, offset, parts } => outage::fix::read(self, name, *offset, parts),
            Item::Picture { name, offset, parts } => self.picture(name, *offset, parts),
            Item::Exercise { name, offset, parts } => self.exercise(name, *offset, parts),
            Item::Run { name, offset, parts } => section_run::read(self, name, *offset, parts),
            Item::Algorithm { name, offset, parts } => preset::read(self, name, *offset, parts),
            Item::Rules { name, offset, parts } => printed::read(self, name, *offset, parts),
            Item::Review { name, offset, parts } => review::read(self, name, *offset, parts),
            Item::Architecture { name, offset, parts } => {
                architecture::read(self, name, *offset, parts)
            }
            Item::Transcript { name, offset, parts } => {
                transcript::read(self, name, *offset, parts)
            }
        };
        let block = self.mistakes.keep(read);
        self.add(block);
    }

    fn add_piece(&mut self, piece: &Piece<'_>) {
        match piece {
            Piece::Prose(prose) if self.shape.core_minutes.is_some() => {
                for (part, title) in document::sections(self.source.text, *prose) {
                    let block = match title {
                        Some(title) => self.heading(title, part.offset),
                        None => self.piece(&Piece::Prose(part)),
                    };
                    self.add(block);
                }
            }
            piece => {
                if let Piece::Prose(prose) = piece {
                    self.refuse_dives(*prose);
                }
                let block = self.piece(piece);
                self.add(block);
            }
        }
    }

    fn add(&mut self, block: Option<Block>) {
        self.blocks.extend(block);
        if let Some(section) = self.shape.sections.last_mut() {
            section.blocks.end = self.blocks.len();
        }
    }

    fn refuse_dives(&mut self, prose: Part<'_>) {
        for (part, title) in document::sections(self.source.text, prose) {
            if title.is_some_and(|title| title.starts_with(DIVE)) {
                let says = "a deep dive follows a core: add `core_minutes` to the front matter.";
                self.mistakes.add(self.source.mistake(part.offset, says));
            }
        }
    }

    /// Begins a section.
    fn heading(&mut self, title: &str, offset: usize) -> Option<Block> {
        let dive = title.strip_prefix(DIVE);
        let half = title.strip_prefix(SECOND_HALF);
        let text = format!("## {}", dive.or(half).unwrap_or(title));
        let html = self.renderer.render(Part { text: &text, offset }, &mut self.mistakes);
        let heading = self.renderer.contents.last()?.clone();
        self.shape.begin(heading, dive.is_some(), (self.blocks.len(), offset));

        if half.is_some() && !self.shape.divide() {
            let says = "a second half begins once, in the core, before its closing sections.";
            self.mistakes.add(self.source.mistake(offset, says));
        }
        Some(Block::Prose(html))
    }

    fn picture(&mut self, name: &str, offset: usize, parts: &[Part<'_>]) -> Result<Block, Mistake> {
        let id = self.id(name, offset, "picture", "a picture")?;
        let (head, caption) = match parts {
            [head, caption]
                if !caption.text.trim().is_empty() && !caption.text.trim().contains("\n\n") =>
            {
                (head, caption)
            }
            _ => {
                let says = "a picture has two parts divided by a --- line: its head, and a caption of one paragraph.";
                return Err(self.source.mistake(offset, says));
            }
        };
        let caption = self.inline(caption.text, caption.offset);
        let mut fields = Fields::parse(self.source, head.text, head.offset, "a picture")?;
        let scenario = self.script(&fields.need("scenario", "\"steady\"")?)?;
        let answers = fields.take("answers").map(|id| self.experiment_id(&id)).transpose()?;
        let renderer = &mut self.renderer;
        let mut fill =
            |text: &str, offset, mistakes: &mut Mistakes| renderer.figures(text, offset, mistakes);
        let (mut picture, run) =
            Picture::read(id, fields, &self.scripts[&scenario], &mut fill, &mut self.mistakes)?;
        picture.said.push_str(&caption);

        let answered = answers.as_deref().map(|id| Answered {
            id,
            experiment: self.experiments.iter().find(|experiment| experiment.id == id),
        });
        let html = picture.figure(self.shape.pictures.len() + 1, &caption, &run, answered);
        self.shape.pictures.push((self.blocks.len(), picture));
        Ok(Block::Prose(html))
    }

    /// The invitation to a family of exercises. The page writer, which knows them, looks up its name.
    fn exercise(
        &mut self,
        name: &str,
        offset: usize,
        parts: &[Part<'_>],
    ) -> Result<Block, Mistake> {
        let family = self.id(name, offset, "exercise", "an exercise")?;
        let is_in_core = self.shape.core_minutes.is_some()
            && self.shape.sections.last().is_none_or(|section| section.place == Place::Core);
        if is_in_core && !self.shape.exercises.is_empty() {
            let says = "a core has at most one exercise: move this one into a deep dive.";
            return Err(self.source.mistake(offset, says));
        }

        let html = self.single(offset, parts)?;
        self.shape.exercises.push((self.blocks.len(), family));
        Ok(Block::Prose(html))
    }

    /// A piece of the text; nothing if there is nothing in it, or only mistakes.
    fn piece(&mut self, piece: &Piece<'_>) -> Option<Block> {
        match piece {
            Piece::Prose(part) if part.text.trim().is_empty() => None,
            Piece::Prose(part) => {
                Some(Block::Prose(self.renderer.render(*part, &mut self.mistakes)))
            }
            Piece::Block { kind, name, offset, parts } => {
                let read = match kind {
                    Kind::Experiment => self.experiment(name, *offset, parts),
                    Kind::Question => self.question(name, *offset, parts),
                    Kind::Simplification => self.single(*offset, parts).map(Block::Simplification),
                    Kind::Note => self.single(*offset, parts).map(Block::Note),
                    Kind::Where => self
                        .single(*offset, parts)
                        .map(|html| Block::Where(html.replace("<dl>", "<dl class=\"meet\">"))),
                    Kind::References => self.single(*offset, parts).map(|html| {
                        let html = html.replace("<ul>", "<ul class=\"refs\">");
                        Block::References(
                            html.replace("<em>", "<cite>").replace("</em>", "</cite>"),
                        )
                    }),
                    Kind::Onward => demo::onward(self.source, *offset, parts).map(Block::Onward),
                    Kind::Demo => self.demo(name, *offset, parts),
                };
                self.mistakes.keep(read)
            }
        }
    }

    /// A small demonstration: a head and nothing else.
    fn demo(&mut self, name: &str, offset: usize, parts: &[Part<'_>]) -> Result<Block, Mistake> {
        let id = self.id(name, offset, "demo", "a demonstration")?;
        let [head] = parts else {
            return Err(self
                .source
                .mistake(offset, "a demonstration is a head: remove the --- line."));
        };
        let fields = Fields::parse(self.source, head.text, head.offset, "a demonstration")?;
        let demo = demo::read(self, id, fields)?;
        self.demos.push(demo);
        Ok(Block::Demo(self.demos.len() - 1))
    }

    /// A block without a head.
    fn single(&mut self, offset: usize, parts: &[Part<'_>]) -> Result<String, Mistake> {
        match parts {
            [part] => Ok(self.renderer.render(*part, &mut self.mistakes)),
            _ => Err(self.source.mistake(offset, "this block has no head: remove the --- line.")),
        }
    }

    /// A text of TOML, rendered as one paragraph's inside.
    pub fn inline(&mut self, text: &str, offset: usize) -> String {
        let html = self.renderer.render(Part { text, offset }, &mut self.mistakes);
        html.trim()
            .strip_prefix("<p>")
            .and_then(|html| html.strip_suffix("</p>"))
            .unwrap_or(html.trim())
            .to_owned()
    }

    /// The name of a block, which must be free on the page.
    pub fn id(
        &mut self,
        name: &str,
        offset: usize,
        prefix: &str,
        what: &str,
    ) -> Result<String, Mistake> {
        if name.is_empty() || slug(name) != name {
            let says = format!(
                "{what} needs a name in lowercase and hyphens, found \u{201c}{name}\u{201d}."
            );
            return Err(self.source.mistake(offset, says));
        }
        if !self.renderer.claim(&format!("{prefix}-{name}")) {
            return Err(self
                .source
                .mistake(offset, format!("there are two blocks named \u{201c}{name}\u{201d}.")));
        }
        Ok(name.to_owned())
    }

    /// The name of a scenario that exists.
    pub fn script(&self, value: &Value<'_>) -> Result<String, Mistake> {
        let name = value.parsed("the name of a scenario", |text| Some(text.to_owned()))?;
        let known: Vec<&String> = self.scripts.keys().collect();
        if self.scripts.contains_key(&name) {
            Ok(name)
        } else {
            Err(value.mistake(unknown("scenario", &name, &known)))
        }
    }

    /// The name of an experiment of this lesson, above or below.
    fn experiment_id(&self, value: &Value<'_>) -> Result<String, Mistake> {
        let name = value.parsed("the name of an experiment", |text| Some(text.to_owned()))?;
        let known = &self.renderer.names.experiments;
        if known.contains(&name) {
            Ok(name)
        } else {
            Err(value.mistake(unknown("experiment", &name, known)))
        }
    }

    fn experiment(
        &mut self,
        name: &str,
        offset: usize,
        parts: &[Part<'_>],
    ) -> Result<Block, Mistake> {
        let id = self.id(name, offset, "experiment", "an experiment")?;
        let [head, body, happened] = parts else {
            let says = "an experiment has three parts divided by --- lines: its head, what to do, and what happened.";
            return Err(self.source.mistake(offset, says));
        };
        let mut fields = Fields::parse(self.source, head.text, head.offset, "an experiment")?;
        let title = fields.need_text("title", "\"Crash the leader\"")?;
        let aim = fields.need("aim", "\"A new leader in a later term.\"")?;
        let (aim, aim_at) = (aim.parsed("a text", |text| Some(text.to_owned()))?, aim.offset());
        let hint = fields.need("hint", "\"Click the node with the triangle.\"")?;
        let (hint, hint_at) = (hint.parsed("a text", |text| Some(text.to_owned()))?, hint.offset());

        let mut fields = self.beside.experiment(&id, fields)?;
        let scenario = fields.need("scenario", "\"steady\"")?;
        let start_value = scenario;
        let scenario = self.script(&start_value)?;
        let Some(start) = self.scripts.get(&scenario).filter(|script| script.ends_where_it_opens())
        else {
            let says = "this scenario does things after its `open`, which the reader's first action would undo. Open it after its last step.";
            return Err(start_value.mistake(says));
        };
        let search = fields.table("search", "a search")?;
        let history = fields
            .table("history", "a history")?
            .map(|table| history::read(table, &mut self.mistakes))
            .transpose()?;
        let (goal, solution, search) = match search {
            None if history.is_some() => (Goal::default(), String::new(), None),
            Some(table) => {
                let (search, vouches) = search::read(table, start, &mut self.mistakes)?;
                self.shape.vouches.extend(vouches);
                (Goal::default(), String::new(), Some(search))
            }
            None => {
                let (goal, solution) = self.goal_and_solution(&mut fields, &scenario)?;
                (goal, solution, None)
            }
        };
        let changed = match (&search, self.scripts.get(&solution)) {
            (Some(search), _) => search.params.clone(),
            (None, Some(solution)) => solution.params_set_after(start),
            (None, None) => Vec::new(),
        };
        let steps = card::steps(fields.take("steps"), &goal, start.entry.algorithm)?;
        let controls = card::controls(fields.take("controls"), &changed, start.entry.algorithm)?;
        let network =
            self.scripts.get(&solution).map_or(Ok(Vec::new()), |end| card::network(start, end))?;
        let lasts_us = fields.take("lasts").map(|value| value.duration_us()).transpose()?;
        let shows = fields.take("shows").map(|title| self.exhibit(title, &scenario)).transpose()?;
        // A history is edited where it is shown.
        let shows = shows.or(history.is_some().then_some(0));
        let bet = match fields.table("bet", "[bet]")? {
            Some(bet) if search.is_some() || history.is_some() => {
                return Err(bet.mistake("a bet is decided by a run, and the goal of this experiment is not one: leave the bet out."));
            }
            Some(bet) => Some(self.bet(bet, start)?),
            None => None,
        };
        if bet.is_some() && solution != scenario {
            section_run::guard_bet(self, &solution, offset);
        }
        let aim = self.inline(&aim, aim_at);
        let mut reader = Reader { start, mistakes: &mut self.mistakes };
        let mut coaching = if goal.is_empty() {
            let replayed = history.as_ref().map_or(Replayed::Found, Replayed::History);
            let coaching = Coaching { aim: length::plain(&aim), ..Coaching::default() };
            reader.with_why(coaching, &mut fields, replayed)?
        } else {
            reader.coaching(&mut fields, &goal, length::plain(&aim))?
        };
        self.formerly(&id, &mut fields, start, &mut coaching)?;
        self.claims.push(Claim { is_core: fields.switch("core")? == Some(true), offset });
        fields.finish(&mut self.mistakes);
        let body = self.renderer.render(*body, &mut self.mistakes);
        let happened = self.renderer.render(*happened, &mut self.mistakes);
        let hint = self.inline(&hint, hint_at);
        coaching.hint = length::plain(&hint);
        coaching.moral = opening_sentences(&happened);
        self.shape.coaching.push(coaching);
        let index = self.experiments.len();
        self.experiments.push(Experiment {
            id,
            title,
            scenario,
            goal,
            steps,
            controls,
            network,
            search,
            history,
            bet,
            shows,
            solution,
            lasts_us,
        });
        Ok(Block::Experiment { index, body, aim, hint, happened })
    }

    /// An exhibit of a scenario's algorithm, by its title.
    fn exhibit(&self, title: Value<'_>, scenario: &str) -> Result<u8, Mistake> {
        let Some(script) = self.scripts.get(scenario) else {
            return Err(title.mistake("its scenario is missing."));
        };
        let (_, timeline) = script.open(script.seed())?;
        exhibit(&title, &timeline)
    }

    /// What must happen in a run that goes on from `scenario`, and the run in which it does.
    fn goal_and_solution(
        &mut self,
        fields: &mut Fields<'_>,
        scenario: &str,
    ) -> Result<(Goal, String), Mistake> {
        let solution_value = fields.need("solution", "\"crash-the-leader\"")?;
        let solution = self.script(&solution_value)?;
        let start = match (self.scripts.get(scenario), self.scripts.get(&solution)) {
            (Some(start), Some(end)) if end.goes_on_from(start) => start,
            _ => {
                let says = format!(
                    "the solution must go on from \u{201c}{scenario}\u{201d}: write `from = \"{scenario}\"` in it, and steps that come after \
                     its opening moment."
                );
                return Err(solution_value.mistake(says));
            }
        };
        let goal = fields.need("goal", "[\"do:crash\", \"leader-elected\"]")?;
        let goal = self.goal(goal, fields.table("goal_params", "[goal_params]")?, start)?;
        Ok((goal, solution))
    }

    pub(super) fn goal(
        &mut self,
        steps: Value<'_>,
        params: Option<Fields<'_>>,
        start: &Script,
    ) -> Result<Goal, Mistake> {
        let entry = start.entry;
        let mut goal = Reader { start, mistakes: &mut self.mistakes }.conditions(steps)?;
        let wanted = params.map(|table| script::params(entry, table, &mut self.mistakes));
        let specs = entry.algorithm.params();
        goal.params = wanted
            .unwrap_or_default()
            .into_iter()
            .filter_map(|(index, value)| {
                Some((specs.get(usize::from(index))?.name.to_owned(), value))
            })
            .collect();
        Ok(goal)
    }

    fn bet(&mut self, mut fields: Fields<'_>, start: &Script) -> Result<Bet, Mistake> {
        let question = fields.need_text("question", "\"Can the old leader still commit?\"")?;
        let settles_us = fields.need("settles", "\"2 s\"")?.duration_us()?;
        let options = fields
            .need("options", "[{ text = \"Yes\", when = [\"committed\"] }, { text = \"No\" }]")?;
        let place = options.mistake("");
        let mut bet = Bet { question, options: Vec::new(), settles_us };
        for option in options.list("a list of options")? {
            let mut option = option.table("an option")?;
            let text = option.need_text("text", "\"Yes\"")?;
            let when = match option.take("when") {
                Some(when) => self.goal(when, None, start)?,
                None => Goal::default(),
            };
            option.finish(&mut self.mistakes);
            bet.options.push(BetOption { text, when });
        }
        let open = bet.options.iter().filter(|option| option.when.is_empty()).count();
        if bet.options.len() < 2 || open > 1 {
            return Err(Mistake {
                says: "a bet has two options or more, of which at most one has no `when`."
                    .to_owned(),
                ..place
            });
        }
        fields.finish(&mut self.mistakes);
        Ok(bet)
    }

    fn question(
        &mut self,
        name: &str,
        offset: usize,
        parts: &[Part<'_>],
    ) -> Result<Block, Mistake> {
        let id = self.id(name, offset, "question", "a question")?;
        let (head, body) = match parts {
            [body] => (None, *body),
            [head, body] => (Some(*head), *body),
            _ => {
                return Err(self
                    .source
                    .mistake(offset, "a question has a body, optionally after one head."));
            }
        };
        let mut scenario = String::new();
        if let Some(head) = head {
            let mut fields = Fields::parse(self.source, head.text, head.offset, "a question")?;
            if let Some(value) = fields.take("scenario") {
                scenario = self.script(&value)?;
            }
            if let Some(script) = self.scripts.get(&scenario).filter(|_| frame::is_named(&fields)) {
                let frame = frame::read(&Frame::id_of_question(&id), script, &mut fields)?;
                self.shape.frames.push(frame);
            }
            fields.finish(&mut self.mistakes);
        }
        let mut asks = Part { text: "", offset: body.offset };
        let mut why = asks;
        let mut options: Vec<(bool, Part<'_>)> = Vec::new();
        let mut at = 0;
        for line in body.text.split_inclusive('\n') {
            let part = |text, skip: usize| Part { text, offset: body.offset + at + skip };
            let option = line
                .strip_prefix("- [x] ")
                .map(|text| (true, text))
                .or(line.strip_prefix("- [ ] ").map(|text| (false, text)));
            match option {
                Some((right, text)) => options.push((right, part(text, "- [ ] ".len()))),
                None => {
                    let so_far = if options.is_empty() { &mut asks } else { &mut why };
                    let begin =
                        if so_far.text.is_empty() { at } else { so_far.offset - body.offset };
                    *so_far = Part {
                        text: body.text.get(begin..at + line.len()).unwrap_or_default(),
                        offset: body.offset + begin,
                    };
                }
            }
            at += line.len();
        }
        let right: Vec<usize> = options
            .iter()
            .enumerate()
            .filter(|(_, (right, _))| *right)
            .map(|(index, _)| index)
            .collect();
        let ([right], true, false) =
            (right.as_slice(), options.len() > 1, why.text.trim().is_empty())
        else {
            let says = "a question is followed by two answers or more, `- [ ] wrong` or `- [x] right` with exactly one right, and then by why.";
            return Err(self.source.mistake(offset, says));
        };
        let index = self.questions.len();
        self.questions.push(Question {
            id,
            right: u8::try_from(*right).unwrap_or(u8::MAX),
            scenario,
        });
        Ok(Block::Question {
            index,
            asks: self.inline(asks.text, asks.offset),
            options: options.iter().map(|(_, part)| self.inline(part.text, part.offset)).collect(),
            why: self.renderer.render(why, &mut self.mistakes),
        })
    }
}
