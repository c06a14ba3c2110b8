//! The order in which a node delivers broadcasts, FIFO or causal. The lesson's group chat plays a
//! diagram whose last node only listens.

use crate::blank::{Blank, Order};
use crate::diagram::{self, Diagram, Kind};
use crate::dice::Dice;
use crate::family::{Generated, unknown};
use crate::keyed::{Keys, Line, Rows, is_node_name, is_word};
use crate::notation::Row;
use crate::picture::{Cell, Picture};
use crate::run::{HOP_MS, Run, cast};
use crate::{Exercise, Family, Notation, Result, Topics, answers};
use engine::sim::{Argument, Tone};

pub static FAMILY: Family = Family {
    id: "delivery",
    title: "Order of delivery",
    about: "From the arrivals of broadcasts, give the order of FIFO or causal delivery.",
    lessons: &["11-vector-clocks"],
    topics: &[11],
    levels: 3,
    revision: 1,
    notation: Some(Notation {
        example: "A: s1 s2\nB: r1 s3\nC: r3 r2 r1",
        help: "Give each node a line, for up to 6 nodes and 40 events. s1 broadcasts post 1, and r1 is its arrival. The question is about the last node, which only listens, and which every post must reach.",
        questions: &[("causal", "Causal order"), ("fifo", "FIFO order")],
        solve: |text, topics| answers::of(&FAMILY, text, topics),
        ambiguities: |_| Vec::new(),
    }),
    generate,
    pose,
};

const CONVENTIONS: &str = "Arrows end where a post arrives. Copies not drawn arrive later. Every node, authors included, holds a post back until it may deliver it, and delivers its own at once.";
const GENERATED_COLUMNS_MAX: usize = 8;

static KEYS: Keys = Keys {
    fixed: &[],
    rows: Some(Rows {
        example: "B: r1 s2",
        is_name: |name| is_word(name) || is_node_name(name),
        notes: &[],
    }),
};

fn generate(level: u8, dice: &mut Dice, topics: Topics<'_>) -> Result<Generated> {
    let is_causal = level == 3 || dice.percent(60);
    let authors = if level == 3 { 3 } else { 2 };
    dice.until(|dice| {
        let text = draw(dice, authors, level + 2);
        let diagram = read(&text)?;
        if diagram.columns() > GENERATED_COLUMNS_MAX {
            return Ok(None);
        }

        let (inbox, _) = Inbox::play(&diagram, is_causal, topics)?;
        let posts = &inbox.posts;
        let shows_rule = |(place, post): (usize, &Post)| {
            post.due > place && (!is_causal || posts[post.due].author != post.author)
        };
        let is_as_sent =
            inbox.order().is_sorted_by_key(|place| diagram.events[posts[*place].send].column);
        let is_worth_it = posts.iter().enumerate().any(shows_rule) && (level == 1 || !is_as_sent);
        Ok(is_worth_it.then_some((if is_causal { "causal" } else { "fifo" }, text)))
    })
}

fn draw(dice: &mut Dice, authors: usize, posts: u8) -> String {
    let mut scripts = vec![Vec::new(); authors];
    let names = dice.shuffled(1..=posts);
    let writers = dice.shuffled((0..names.len()).map(|index| index % authors));
    for (index, author) in writers.iter().enumerate() {
        let earlier = dice.below(index.max(1));
        let receive = format!("r{}", names[earlier]);
        if writers[earlier] != *author && !scripts[*author].contains(&receive) {
            scripts[*author].push(receive);
        }
        scripts[*author].push(format!("s{}", names[index]));
    }
    scripts.push(dice.shuffled(names.iter().map(|name| format!("r{name}"))));
    diagram::write(&scripts)
}

fn read(text: &str) -> Result<Diagram> {
    let lines = KEYS.read(text)?.rows();
    let rows = lines.iter().map(|line| Row {
        line: line.number,
        name: line.name,
        note: line.note,
        text: line.value,
    });
    let rows = Vec::from_iter(rows);
    let scripts = rows.iter().map(diagram::read_events).collect::<Result<Vec<_>>>()?;
    for lane in 0..lines.len() {
        check_posts(&lines, &scripts, lane)?;
    }
    Diagram::lay_out(&rows, &scripts, diagram::send_of)
}

fn check_posts(lines: &[Line<'_>], scripts: &[Vec<Kind>], lane: usize) -> Result {
    let listener = scripts.len() - 1;
    let script = &scripts[lane];
    if script.is_empty() {
        return Err(lines[lane].error("give this node an event, or leave it out."));
    }

    for (place, kind) in script.iter().enumerate() {
        let (Kind::Send(post) | Kind::Receive(post)) = kind else {
            return Err(lines[lane].error("leave out local events, which don’t affect delivery."));
        };
        let send = Kind::Send(post.clone());
        let author = scripts.iter().position(|script| script.contains(&send));
        let is_repeated = script[..place].contains(kind);
        let is_node = lines.iter().any(|line| line.name.eq_ignore_ascii_case(post));

        let flaw = match kind {
            _ if is_node && post.parse::<u16>().is_err() => {
                "a post goes to all nodes. Give it a number, not a node’s name.".to_owned()
            }
            _ if author.is_none() => format!("nobody sends m{post}."),
            Kind::Receive(_) if is_repeated || author == Some(lane) => {
                format!("this node has m{post} already.")
            }
            Kind::Receive(_) => continue,
            _ if is_repeated || author != Some(lane) => format!("m{post} is sent twice."),
            _ if lane == listener => "the last node only listens, so move this line up.".to_owned(),
            _ if scripts[listener].contains(&Kind::Receive(post.clone())) => continue,
            _ => format!("m{post} must reach the last node. Add r{post} there."),
        };
        return Err(lines[lane].error(flaw));
    }
    Ok(())
}

fn name_of(kind: &Kind) -> String {
    match kind {
        Kind::Send(post) | Kind::Receive(post) => format!("m{post}"),
        Kind::Local => String::new(),
    }
}

struct Post {
    name: String,
    /// The index of the event that sends it.
    send: usize,
    author: usize,
    /// How many posts of each node its author had delivered, this one included.
    vector: Vec<i64>,
    /// The place of the arrival at which the listener delivers it.
    due: usize,
    /// The sends of the posts that had reached its author before, delivered or not.
    heard: Vec<usize>,
}

/// The posts in the order in which they reach the listener.
struct Inbox {
    posts: Vec<Post>,
    names: Vec<String>,
    is_causal: bool,
}

impl Inbox {
    fn play(diagram: &Diagram, is_causal: bool, topics: Topics<'_>) -> Result<(Self, Run)> {
        let nodes = diagram.names.len();
        let params = [("order", if is_causal { 2 } else { 1 })];
        let mut run = Run::new(topics, "ordered-broadcast", nodes, &params)?;
        let mut vectors = Vec::new();
        for column in 0..diagram.columns() {
            run.wait_ms(HOP_MS)?;
            for (index, event) in diagram.at(column) {
                if event.sender.is_none() {
                    run.ask(event.lane, "post", &[Argument::Text(name_of(&event.kind))])?;
                    for to in (0..nodes).filter(|to| *to != event.lane) {
                        diagram.time_arrival(&mut run, index, to)?;
                    }
                }
                vectors.push(run.numbers(event.lane, "V")?);
            }
        }

        let post = |arrival: usize| {
            let send = diagram.events[arrival].sender?;
            let author = diagram.events[send].lane;
            let vector = vectors[send].clone();
            let due = diagram.on(nodes - 1).position(|at| vectors[at][author] >= vector[author])?;
            let before = diagram.on(author).take_while(|at| *at != send);
            let heard = before.filter_map(|at| diagram.events[at].sender).collect();
            Some(Post {
                name: name_of(&diagram.events[send].kind),
                send,
                author,
                vector,
                due,
                heard,
            })
        };
        let posts = diagram.on(nodes - 1).map(post).collect::<Option<_>>();
        let posts = posts.ok_or("The last node never delivers one of these posts.")?;
        Ok((Inbox { posts, names: diagram.names.clone(), is_causal }, run))
    }

    /// One valid order.
    fn order(&self) -> Vec<usize> {
        let mut order = Vec::from_iter(0..self.posts.len());
        order.sort_by_key(|at| (self.posts[*at].due, self.posts[*at].vector.iter().sum::<i64>()));
        order
    }

    /// Why a post must wait for another, if it must.
    fn dependency(&self, post: &Post, cause: &Post) -> Option<String> {
        let is_own = post.author == cause.author;
        let is_known =
            post.send != cause.send && post.vector[cause.author] >= cause.vector[cause.author];
        let verb = if is_own { "sent" } else { "delivered" };
        (is_known && (is_own || self.is_causal)).then(|| {
            format!(
                "{0} must wait for {1}: {2} had {verb} {1} before it sent {0}.",
                post.name, cause.name, self.names[post.author]
            )
        })
    }

    /// A sentence for each post that looks like a cause of this one in the picture, and is none.
    fn held_back(&self, post: &Post) -> String {
        let was_heard = |other: &Post| post.heard.contains(&other.send);
        let sentence = |held: &Post| {
            let mut absent =
                self.posts.iter().filter(|other| other.author != post.author && !was_heard(other));
            let awaited = absent.find(|other| self.dependency(held, other).is_some())?;
            Some(format!(
                " {} had reached {}, but was held back there for {}, so it is no cause of {}.",
                held.name, self.names[post.author], awaited.name, post.name
            ))
        };
        self.posts
            .iter()
            .filter(|other| self.is_causal && was_heard(other))
            .filter_map(sentence)
            .collect()
    }

    fn timing(&self, place: usize) -> String {
        let post = &self.posts[place];
        let author = &self.names[post.author];
        let past = if self.is_causal { "sent or delivered" } else { "sent" };
        let moment = if post.due == place {
            "on arrival".to_owned()
        } else {
            format!("when {} arrives", self.posts[post.due].name)
        };
        format!(
            "{} is delivered {moment}: by then, nothing that {author} had {past} before it is missing.{}",
            post.name,
            self.held_back(post)
        )
    }

    fn find_mistake(&self, picked: &[usize]) -> Option<(Option<usize>, String)> {
        picked.iter().enumerate().find_map(|(rank, place)| {
            let post = &self.posts[*place];
            let later = || picked[rank + 1..].iter().copied();
            let too_early = later().find_map(|other| self.dependency(post, &self.posts[other]));
            let skipped = later().find(|other| self.posts[*other].due < post.due);
            let skipped = skipped.map(|other| {
                format!("{} {} can only be delivered later.", self.timing(other), post.name)
            });
            Some((Some(*place), too_early.or(skipped)?))
        })
    }
}

fn pose(question: &str, text: &str, topics: Topics<'_>) -> Result<Exercise> {
    let guarantee = match question {
        "fifo" => "FIFO",
        "causal" => "causal",
        _ => return Err(unknown(question)),
    };
    let diagram = read(text)?;
    let (inbox, run) = Inbox::play(&diagram, question == "causal", topics)?;
    let listener = diagram.names.len() - 1;

    let order = Order {
        options: inbox.posts.iter().map(|post| post.name.clone()).collect(),
        solution: inbox.order().into_iter().map(|place| (place, inbox.timing(place))).collect(),
        takes_all: true,
        nothing: None,
    };
    let task = format!(
        "With {guarantee} broadcast, in which order does {} deliver the posts?",
        diagram.names[listener]
    );
    let mut exercise = Exercise::new(&task, CONVENTIONS);
    let blank = exercise.ask(Blank::order(task, order, move |picked| inbox.find_mistake(picked)));

    let lanes = diagram.lanes(|index, event| {
        let cell = match diagram.on(listener).position(|arrival| arrival == index) {
            Some(place) => Cell::Option(blank, place),
            None if event.sender.is_some() => Cell::text(name_of(&event.kind)),
            None => Cell::piece(name_of(&event.kind), Tone::Leader),
        };
        (cell, String::new())
    });
    let watch = Some(run.watch(cast(diagram.names.iter().map(String::as_str)))?);
    Ok(Exercise { pictures: vec![Picture::Lanes(lanes)], watch, ..exercise })
}
