//! Reads the constants and the functions of a task's file.

use super::TaskFile;
use super::judge::Given;
use super::workload::{self, Workload};
use crate::limits::{BATCH_MAX, KINDS_MAX, NODES_MAX};
use crate::script::{assumptions, budgets, intern};
use crate::task::{
    Ask, Clock, Due, Invariant, Judge, NO_TASK_ERROR, Owed, Progress, RIGHT_CLOCKS, Request, Task,
    number,
};
use crate::tasks::BLANK;
use crate::{API, Script};
use engine::sim::sorted::sort_by_key;
use engine::sim::{ArgumentKind, capital};
use python::limits::NAME_CHARS_MAX;
use python::{At, Mistake, Program, Signature, Value, builtin_names, did_you_mean};

/// The newest format. A file without `FORMAT` has the first.
const FORMAT: i64 = 3;
const REVISION_MAX: u8 = 99;
const CONSTANTS: [&str; 12] = [
    "FORMAT",
    "TITLE",
    "BRIEF",
    "HINTS",
    "NODES",
    "FAULTS",
    "MAJORITY",
    "REQUESTS",
    "ANNOUNCEMENTS",
    "CLIENTS",
    "STARTER",
    "SOLUTION",
];
/// In a file of format 1, these names and `workload` are the file's own.
const CONSTANTS_OF_2: [&str; 2] = ["CLOCK", "RUNS"];
const RUNS_DEFAULT: u64 = 80;
const RUNS_MAX: i64 = 1_000;
const ARGUMENTS_MAX: usize = 3;
/// The requests of the longest runs: more than scripts put into one message.
const REQUESTS_OF_A_RUN: u64 = 40;
/// Clients of a search, and the requests of each.
const CLIENTS_MAX: usize = 4;
const ASKS_MAX: usize = 4;
const TITLE_CHARS_MAX: usize = 60;
const NUMBER_MAX: i64 = 1_000_000_000;

/// Whether the workbench reads a constant or a function of this name, in some format.
pub fn is_read(name: &str) -> bool {
    CONSTANTS.contains(&name)
        || CONSTANTS_OF_2.contains(&name)
        || ["REVISION", "workload", "allowed"].contains(&name)
        || name.starts_with("invariant_")
        || name.starts_with("eventually_")
}

struct Reader<'a>(&'a Program);

/// A name that Python and the workbench allow for a function or a parameter.
fn name(value: &Value) -> Option<&'static str> {
    let is_name = |text: &&str| {
        text.len() <= NAME_CHARS_MAX - "request_".len()
            && text.starts_with(|first: char| first.is_ascii_alphabetic())
            && text.bytes().all(|letter| letter.is_ascii_alphanumeric() || letter == b'_')
    };
    value.as_text().filter(is_name).map(intern)
}

fn paragraphs(text: &str) -> Vec<String> {
    let lines: Vec<&str> = text.lines().map(str::trim).collect();
    lines
        .split(|line| line.is_empty())
        .filter(|lines| !lines.is_empty())
        .map(|lines| lines.join(" "))
        .collect()
}

fn all_differ<T: PartialEq>(all: &[T]) -> bool {
    (0..all.len()).all(|place| !all[..place].contains(&all[place]))
}

impl Reader<'_> {
    /// Reads a constant, which must be there unless it has a `default`. `wanted` says what it is.
    fn read<T>(
        &self,
        constant: &str,
        default: Option<T>,
        wanted: &str,
        read: impl FnOnce(&Value) -> Result<T, String>,
    ) -> Result<T, Mistake> {
        let Some((value, at)) = self.0.constant(constant) else {
            return default.ok_or_else(|| {
                Mistake::new(At::START, format!("A task needs `{constant}`: {wanted}."))
            });
        };
        read(value).map_err(|why| Mistake::new(at, format!("`{constant}` is {wanted}.{why}")))
    }

    fn text(
        &self,
        constant: &str,
        default: Option<&'static str>,
        wanted: &str,
    ) -> Result<&'static str, Mistake> {
        self.read(constant, default, wanted, |value| {
            value.as_text().map(intern).ok_or_else(String::new)
        })
    }

    fn format(&self) -> Result<(), Mistake> {
        self.read(
            "FORMAT",
            Some(()),
            &format!("the version of the file's format, from 1 to {FORMAT}"),
            |value| match value.as_int() {
                Some(1..=FORMAT) => Ok(()),
                Some(later) if later > FORMAT => {
                    Err(" This task was made for a newer version of Faultline.".to_owned())
                }
                _ => Err(String::new()),
            },
        )
    }

    /// In earlier formats, the names `REVISION` and `allowed` are the file's own.
    fn has_format_3(&self) -> bool {
        self.0.constant("FORMAT").is_some_and(|(value, _)| value.as_int() >= Some(3))
    }

    fn revision(&self) -> Result<u8, Mistake> {
        if !self.has_format_3() {
            return Ok(1);
        }
        let wanted = format!("a number from 1 to {REVISION_MAX}");
        self.read("REVISION", Some(1), &wanted, |value| {
            let number = value.as_int().and_then(|number| u8::try_from(number).ok());
            number.filter(|number| (1..=REVISION_MAX).contains(number)).ok_or_else(String::new)
        })
    }

    /// The index of the function `allowed`, if the file has one.
    fn allowed(&self) -> Result<Option<usize>, Mistake> {
        let found = self.0.functions().enumerate().find(|(_, own)| own.name == "allowed");
        let Some((function, signature)) = found.filter(|_| self.has_format_3()) else {
            return Ok(None);
        };
        if signature.parameters != ["history"] || self.workload_function().is_none() {
            let says = "This function must begin as `def allowed(history):`, and needs a workload.";
            return Err(Mistake::new(signature.at, says));
        }
        Ok(Some(function))
    }

    fn is_format_1(&self) -> bool {
        self.0.constant("FORMAT").is_none_or(|(value, _)| value.as_int() == Some(1))
    }

    /// The function `workload`, and its index.
    fn workload_function(&self) -> Option<(usize, &Signature)> {
        let found = self.0.functions().enumerate().find(|(_, own)| own.name == "workload");
        found.filter(|_| !self.is_format_1())
    }

    fn workload(&self) -> Result<Option<Workload>, Mistake> {
        let allowed = self.allowed()?;
        let Some((function, signature)) = self.workload_function() else {
            let mut calls = self.0.host_calls().iter();
            let stray =
                calls.find(|call| workload::HOST[call.function] != super::linearizable::NAME);
            let runs = self.0.constant("RUNS").filter(|_| !self.is_format_1());
            return match stray.map(|call| call.at).or(runs.map(|(_, at)| at)) {
                Some(at) => {
                    Err(Mistake::new(at, "This needs `FORMAT = 2` and `def workload(run):`."))
                }
                None => Ok(None),
            };
        };
        if signature.admits(1, &[]).is_err() {
            let says = "This function must begin as `def workload(run):`.";
            return Err(Mistake::new(signature.at, says));
        }

        let wanted = format!("a number from 1 to {RUNS_MAX}");
        let runs = self.read("RUNS", Some(RUNS_DEFAULT), &wanted, |value| match value {
            Value::Int(runs @ 1..=RUNS_MAX) => Ok(runs.unsigned_abs()),
            _ => Err(String::new()),
        })?;
        Ok(Some(Workload { function, runs, allowed }))
    }

    fn clock(&self) -> Result<Option<Clock>, Mistake> {
        if self.is_format_1() {
            return Ok(None);
        }
        self.read("CLOCK", Some(None), "\"steady\" or \"wall\"", |value| match value.as_text() {
            Some("steady") => Ok(Some(Clock::Steady)),
            Some("wall") if self.workload_function().is_some() => Ok(Some(Clock::Wall)),
            Some("wall") => Err(" A wall clock needs a `workload` that moves it.".to_owned()),
            _ => Err(String::new()),
        })
    }

    /// A constant that is close to one of the format's names is taken for a slip.
    fn check_names(&self) -> Result<(), Mistake> {
        let newer = CONSTANTS_OF_2.into_iter().filter(|_| !self.is_format_1());
        let constants = Vec::from_iter(CONSTANTS.into_iter().chain(newer));
        for own in self.0.constant_names().filter(|own| !constants.contains(own)) {
            let hint = did_you_mean(
                own,
                constants.iter().copied().filter(|known| {
                    self.0.constant(known).is_none() && known.len().abs_diff(own.len()) <= 1
                }),
            );
            if let Some((_, at)) = self.0.constant(own).filter(|_| !hint.is_empty()) {
                return Err(Mistake::new(
                    at,
                    format!(
                        "`{own}` means nothing to the workbench.{hint} If not, choose another name."
                    ),
                ));
            }
        }
        Ok(())
    }

    fn nodes(&self) -> Result<(u16, u16, u16), Mistake> {
        let wanted = format!(
            "a number from 1 to {NODES_MAX}, or three: the fewest, the usual, and the most"
        );
        self.read("NODES", Some((3, 3, 3)), &wanted, |value| {
            let size = |one: &Value| {
                u16::try_from(one.as_int()?).ok().filter(|size| (1..=NODES_MAX).contains(size))
            };
            let all: Option<Vec<u16>> =
                value.items().unwrap_or(std::slice::from_ref(value)).iter().map(size).collect();
            match all.filter(|all| all.is_sorted()).as_deref() {
                Some(&[one]) => Ok((one, one, one)),
                Some(&[fewest, _, most]) if fewest < most && self.workload_function().is_some() => {
                    Err(" A task with a `workload` has one size.".to_owned())
                }
                Some(&[fewest, usual, most]) => Ok((fewest, usual, most)),
                _ => Err(String::new()),
            }
        })
    }

    fn requests(&self) -> Result<Vec<Request>, Mistake> {
        let wanted = format!("a list of 1 to {KINDS_MAX} dicts, each with a `name` of its own");
        self.read("REQUESTS", None, &wanted, |value| {
            let Value::List(declared) = value else { return Err(String::new()) };
            let mut all = declared.iter().map(request).collect::<Result<Vec<_>, _>>()?;
            for (index, declaration) in declared.iter().enumerate() {
                let Some(name) = entry(declaration, "batch") else { continue };
                if self.workload_function().is_none() {
                    return Err(" `batch` needs `FORMAT = 2` and a `workload`.".to_owned());
                }
                all.push(batch(name, index, &all[index])?);
            }
            let fits = (1..=KINDS_MAX).contains(&all.len())
                && all_differ(&Vec::from_iter(all.iter().map(|one| one.spec.name)));
            if fits { Ok(all) } else { Err(String::new()) }
        })
    }

    fn announcements(&self) -> Result<Vec<(&'static str, Vec<&'static str>)>, Mistake> {
        let wanted = "a dict of functions and their parameters, such as `{\"committed\": [\"index\", \"entry\"]}`";
        self.read("ANNOUNCEMENTS", Some(Vec::new()), wanted, |value| {
            let read = |(function, parameters): &(Value, Value)| {
                let parameters: Option<Vec<_>> =
                    parameters.items().and_then(|all| all.iter().map(name).collect());
                let (function, parameters) = name(function)
                    .zip(parameters.filter(|all| all.len() <= KINDS_MAX))
                    .ok_or_else(String::new)?;
                if API
                    .iter()
                    .map(|one| one.name)
                    .chain(builtin_names())
                    .any(|taken| taken == function)
                {
                    return Err(format!(" `{function}` is built in."));
                }
                match all_differ(&[&["name", "node"], &*parameters].concat()) {
                    true => Ok((function, parameters)),
                    false => Err(
                        " The parameters must differ from each other, and from `name` and `node`."
                            .to_owned(),
                    ),
                }
            };
            value
                .entries()
                .filter(|all| all.len() <= KINDS_MAX)
                .ok_or_else(String::new)?
                .iter()
                .map(read)
                .collect()
        })
    }

    fn clients(&self, requests: &[Request], nodes: u16) -> Result<Vec<&'static [Ask]>, Mistake> {
        let wanted = format!(
            "a list of 1 to {CLIENTS_MAX} clients, each a list of up to {ASKS_MAX} requests such as `(0, \"write\", 7)`: the node, the name, and the arguments"
        );
        let ask = |value: &Value| -> Result<Ask, String> {
            let given = value.items().ok_or_else(String::new)?;
            let (node, call) =
                workload::asked(given, requests, nodes).map_err(|why| format!(" {why}"))?;
            let numbers = (0..call.arguments.len()).filter_map(|index| call.number(index));
            Ok(Ask(node.0, call.command, Vec::from_iter(numbers).leak()))
        };
        self.read("CLIENTS", None, &wanted, |value| {
            let client = |asks: &Value| {
                let asks = asks
                    .items()
                    .filter(|asks| (1..=ASKS_MAX).contains(&asks.len()))
                    .ok_or_else(String::new)?;
                asks.iter().map(ask).collect::<Result<Vec<_>, _>>().map(|asks| &*asks.leak())
            };
            value
                .items()
                .filter(|all| (1..=CLIENTS_MAX).contains(&all.len()))
                .ok_or_else(String::new)?
                .iter()
                .map(client)
                .collect()
        })
    }

    /// The index, the name, and the sentence of each function with this prefix.
    fn promises(
        &self,
        prefix: &str,
        most: usize,
    ) -> Result<Vec<(usize, &'static str, &'static str)>, Mistake> {
        let all = self.0.functions().enumerate().filter(|(_, one)| one.name.starts_with(prefix));
        let read = |(count, (index, one)): (usize, (usize, &Signature))| {
            let says = if count >= most {
                format!("A task has at most {most} of the functions that begin with `{prefix}`.")
            } else if !one.parameters.iter().all(|own| Given::named(own).is_some()) {
                "A promise takes some of `history`, `announced`, `crashes`, `messages`, `nodes`, and `bits`, by these names."
                    .to_owned()
            } else if let Some(doc) = &one.doc {
                return Ok((
                    index,
                    intern(&one.name[prefix.len()..].replace('_', "-")),
                    intern(&paragraphs(doc).join(" ")),
                ));
            } else {
                "A promise begins with a docstring: the sentence that learners read.".to_owned()
            };
            Err(Mistake::new(one.at, says))
        };
        all.enumerate().map(read).collect()
    }
}

fn entry<'a>(dict: &'a Value, key: &str) -> Option<&'a Value> {
    dict.entries()?.iter().find(|(own, _)| own.as_text() == Some(key)).map(|(_, value)| value)
}

/// The request that asks the `single` one, which has this index, for a series of numbers.
fn batch(called: &Value, index: usize, single: &Request) -> Result<Request, String> {
    let called = name(called).ok_or(" `batch` is a name.")?;
    let (Due::AtOnce, [(_, kind)]) = (single.due, single.spec.arguments) else {
        return Err(
            " Only a request with one argument that is due \"at once\" can have a `batch`."
                .to_owned(),
        );
    };

    let arguments = vec![
        ("first", *kind),
        ("count", number(1, BATCH_MAX, 10)),
        ("step", number(1, NUMBER_MAX, 1)),
    ];
    let help = format!("Asks for {} with each number of a series.", single.spec.name);
    let request = Request::new(called, label(called), Due::AtOnce, intern(&help));
    Ok(Request { batch_of: Some(index), ..request.taking(arguments.leak()) })
}

/// "Add all" for `add_all`.
fn label(name: &str) -> &'static str {
    intern(&capital(&name.replace('_', " ")))
}

fn request(value: &Value) -> Result<Request, String> {
    const KEYS: [&str; 6] = ["name", "help", "arguments", "due", "may_refuse", "batch"];
    let entries = value.entries().ok_or_else(String::new)?;
    if let Some((key, _)) =
        entries.iter().find(|(key, _)| !key.as_text().is_some_and(|key| KEYS.contains(&key)))
    {
        return Err(format!(
            " A request has no {}.{}",
            key.brief(NAME_CHARS_MAX),
            did_you_mean(key.as_text().unwrap_or_default(), KEYS)
        ));
    }
    let get = |key| entry(value, key);
    let own = get("name").and_then(name).ok_or_else(String::new)?;
    let help = get("help")
        .and_then(Value::as_text)
        .ok_or(format!(" `{own}` needs `help`: a sentence on what to do and to answer."))?;
    let due = match get("due").map(Value::as_text) {
        None | Some(Some("eventually")) => Due::Eventually,
        Some(Some("at once")) => Due::AtOnce,
        Some(Some("if latest")) => Due::IfLatest,
        _ => return Err(" `due` is \"eventually\", \"at once\", or \"if latest\".".to_owned()),
    };
    let may_refuse: fn(u16) -> bool = match get("may_refuse") {
        None | Some(Value::Bool(false)) => |_| false,
        Some(Value::Bool(true)) => |_| true,
        _ => return Err(" `may_refuse` is `True` or `False`.".to_owned()),
    };
    let argument = |one: &Value| -> Option<(&'static str, ArgumentKind)> {
        let [own, Value::Int(min), Value::Int(max)] = one.items()? else { return None };
        [-NUMBER_MAX, *min, *max, NUMBER_MAX]
            .is_sorted()
            .then_some((name(own)?, number(*min, *max, *min)))
    };
    let listed = get("arguments")
        .map_or(Some(&[][..]), Value::items)
        .filter(|all| all.len() <= ARGUMENTS_MAX);
    let arguments: Option<Vec<_>> = listed.and_then(|all| all.iter().map(argument).collect());
    let arguments = arguments.ok_or(format!(" `arguments` lists up to {ARGUMENTS_MAX} such as `(\"value\", 1, 99)`: a name, the least, and the most."))?;
    let request = Request::new(own, label(own), due, intern(help));
    Ok(Request { may_refuse, ..request.taking(arguments.leak()) })
}

/// "Replicated log" is `file-replicated-log`, which no built-in task is.
fn id(title: &str) -> &'static str {
    let words =
        title.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    intern(&["file"].into_iter().chain(words).collect::<Vec<_>>().join("-").to_ascii_lowercase())
}

fn taken(program: &Program) -> Vec<Given> {
    let is_promise = |one: &&Signature| {
        one.name.starts_with("invariant_") || one.name.starts_with("eventually_")
    };
    let parameters = program.functions().filter(is_promise).flat_map(|one| &one.parameters);
    parameters.filter_map(|name| Given::named(name)).collect()
}

/// The value, unless there is a mistake to add to the others.
fn kept<T>(mistakes: &mut Vec<Mistake>, read: Result<T, Mistake>) -> Option<T> {
    read.map_err(|mistake| mistakes.push(mistake)).ok()
}

pub fn task(source: String, digest: u64, program: Program) -> Result<&'static Task, Vec<Mistake>> {
    let (file, mut mistakes) = (Reader(&program), Vec::new());
    // What else is wrong with a file of another format can't be known.
    file.format().map_err(|mistake| vec![mistake])?;
    let all = &mut mistakes;
    kept(all, file.check_names());
    let title = kept(
        all,
        file.read(
            "TITLE",
            None,
            &format!("a string of 1 to {TITLE_CHARS_MAX} characters"),
            |value| {
                value
                    .as_text()
                    .filter(|title| (1..=TITLE_CHARS_MAX).contains(&title.chars().count()))
                    .map(intern)
                    .ok_or_else(String::new)
            },
        ),
    );
    let brief = kept(all, file.text("BRIEF", None, "a string that says what to build"));
    let hints = kept(
        all,
        file.read("HINTS", Some(Vec::new()), "a list of strings", |value| {
            let hint = |one: &Value| Some(paragraphs(one.as_text()?).join(" "));
            value.items().and_then(|hints| hints.iter().map(hint).collect()).ok_or_else(String::new)
        }),
    );
    let starter = kept(
        all,
        file.text("STARTER", None, "a string with the script that a learner begins with"),
    );
    let solution = kept(all, file.text("SOLUTION", Some(""), "a string with a script that passes"));
    let majority = kept(
        all,
        file.read("MAJORITY", Some(false), "`True` or `False`", |value| match value {
            Value::Bool(is) => Ok(*is),
            _ => Err(String::new()),
        }),
    );
    let (nodes, requests) = (kept(all, file.nodes()), kept(all, file.requests()));
    let clients = nodes
        .zip(requests.as_ref())
        .and_then(|(nodes, requests)| kept(all, file.clients(requests, nodes.1)));
    let (announcements, assumptions) =
        (kept(all, file.announcements()), kept(all, assumptions(&program)));
    let revision = kept(all, file.revision());
    let clock = kept(all, file.clock());
    let workload = kept(all, file.workload());
    let (invariants, progress) = (
        kept(all, file.promises("invariant_", KINDS_MAX)),
        kept(all, file.promises("eventually_", 1)),
    );
    if invariants
        .as_ref()
        .zip(progress.as_ref())
        .is_some_and(|(always, eventually)| always.is_empty() && eventually.is_empty())
    {
        all.push(Mistake::new(
            At::START,
            "A task needs a promise: a function that begins with `invariant_` or `eventually_`.",
        ));
    }
    let place = |constant| program.constant(constant).map_or(At::START, |(_, at)| at);
    let places = [place("STARTER"), place("SOLUTION")];
    let declare = || {
        let clients = clients?;
        let mut assumptions = assumptions?;
        assumptions.extend((clock? == Some(Clock::Steady)).then_some(RIGHT_CLOCKS));
        let in_turn = (0..ASKS_MAX)
            .flat_map(|turn| clients.iter().filter_map(move |asks| asks.get(turn).copied()));
        let invariant =
            |(index, name, sentence)| Invariant { name, sentence, judge: Judge::File(index) };
        let itself = Invariant {
            name: NO_TASK_ERROR,
            sentence: "No function of the task stops with an error.",
            judge: Judge::FileItself,
        };
        let (hunt, search) = budgets(&assumptions);
        let file = TaskFile {
            source,
            digest,
            brief: paragraphs(brief?),
            hints: hints?,
            announcements: announcements?,
            revision: revision?,
            taken: taken(&program),
            program,
        };
        Some(Task {
            id: id(title?),
            title: title?,
            starter: starter?.trim_start_matches('\n'),
            solution: solution?.trim_start_matches('\n'),
            nodes: nodes?,
            requests: requests?.leak(),
            invariants: Vec::from_iter(invariants?.into_iter().map(invariant).chain([itself]))
                .leak(),
            progress: progress?.pop().map(|(index, name, sentence)| Progress {
                name,
                sentence,
                owed: Owed::File(index),
            }),
            needs_only_majority: majority?,
            example: Vec::from_iter((0..).map(|place| 20 + 200 * place).zip(in_turn)).leak(),
            assumptions: assumptions.leak(),
            clients: clients.leak(),
            file: Some(Box::leak(Box::new(file))),
            requests_max: REQUESTS_OF_A_RUN,
            hunt,
            search,
            clock: clock?,
            workload: workload?,
            ..BLANK
        })
    };
    if let Some(task) = mistakes.is_empty().then(declare).flatten() {
        let task: &'static Task = Box::leak(Box::new(task));
        let scripts =
            [("STARTER", task.starter), ("SOLUTION", task.solution)].into_iter().zip(places);
        for ((constant, script), at) in
            scripts.filter(|((constant, script), _)| *constant == "STARTER" || !script.is_empty())
        {
            let says = |why: Mistake| {
                format!("`{constant}` does not load. In its line {}: {}", why.at.line, why.says)
            };
            mistakes
                .extend(Script::load(task, script).err().map(|why| Mistake::new(at, says(why))));
        }
        if mistakes.is_empty() {
            return Ok(task);
        }
    }
    sort_by_key(&mut mistakes, |mistake| mistake.at.line);
    Err(mistakes)
}
