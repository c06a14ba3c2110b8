//! The texts of a drawn stage, with the room that each takes, and what is wrong with them.

use presenter::stage::card::text_width;
use presenter::stage::geometry::{Area, Point};
use roxmltree::{Document, Node};

const FONT_SIZE_MIN: f32 = 12.0;
/// Widths are estimates, so a text may pass an edge by this much.
const SLACK: f32 = 3.0;
/// The classes of the rectangles that hold the texts beside them.
const SHAPES: [&str; 6] =
    ["node-disc", "piece-shape", "msg-shape", "call-bubble", "tag-ground", "sheet-paper"];

struct Text {
    words: String,
    class: String,
    size: f32,
    area: Area,
    shape: Option<Area>,
}

/// Each text that covers another, leaves its shape or the stage, is cut short, or is too small.
pub fn faults(markup: &str, stage: Area) -> Vec<String> {
    let markup = format!("<svg>{markup}</svg>");
    let document = Document::parse(&markup).unwrap();
    let texts = Vec::from_iter(
        document.descendants().filter(|node| node.has_tag_name("text")).filter_map(text),
    );

    let mut faults = Vec::new();
    for (at, Text { words, class, size, area, shape }) in texts.iter().enumerate() {
        let mut report = |fault: &str| faults.push(format!("{class} '{words}' {fault}"));
        let inner = area.grown(-SLACK, -SLACK);
        if words.ends_with('…') && !["…", "waiting…"].contains(&words.as_str()) {
            report("is cut short");
        }
        if *size < FONT_SIZE_MIN {
            report("is too small");
        }
        if !stage.holds(&inner) || shape.is_some_and(|shape| !shape.holds(&inner)) {
            report("leaves its shape");
        }
        if let Some(other) = texts[..at].iter().find(|other| other.area.meets(&inner)) {
            report(&format!("covers '{}'", other.words));
        }
    }
    faults
}

fn text(node: Node) -> Option<Text> {
    let words = node.text().filter(|words| !words.trim().is_empty())?.to_owned();
    let class = node.attribute("class").unwrap_or("item").to_owned();
    let size = number(node, "font-size").unwrap_or(FONT_SIZE_MIN);
    let width = text_width(&words, size);

    let to_middle = match () {
        () if class.contains("note-start") => width / 2.0,
        () if class.contains("note-end") => -width / 2.0,
        () => 0.0,
    };
    let middle = corner(node).plus(to_middle, -0.35 * size);
    let area = on_stage(node, Area::around(middle, width, size));
    Some(Text { words, class, size, area, shape: shape(node) })
}

fn shape(text: Node) -> Option<Area> {
    let group =
        text.ancestors().skip(1).find(|group| group.attribute("class") != Some("node-face"))?;
    let rect = group
        .children()
        .find(|child| child.attribute("class").is_some_and(|class| SHAPES.contains(&class)))?;
    let Point { x, y } = corner(rect);
    let area = Area {
        left: x,
        top: y,
        right: x + number(rect, "width")?,
        bottom: y + number(rect, "height")?,
    };
    Some(on_stage(rect, area))
}

fn on_stage(node: Node, area: Area) -> Area {
    node.ancestors().filter_map(translation).fold(area, |area, by| area.shifted(by))
}

fn translation(node: Node) -> Option<Point> {
    let (numbers, _) = node.attribute("transform")?.strip_prefix("translate(")?.split_once(')')?;
    let (x, y) = numbers.split_once(' ')?;
    Some(Point::new(x.parse().unwrap(), y.parse().unwrap()))
}

fn corner(node: Node) -> Point {
    Point::new(number(node, "x").unwrap_or(0.0), number(node, "y").unwrap_or(0.0))
}

fn number(node: Node, name: &str) -> Option<f32> {
    node.attribute(name)?.parse().ok()
}

#[test]
fn each_kind_of_fault_is_found() {
    let markup = r#"
        <text x="50" y="20">first</text><g transform="translate(55 2)"><text y="20">second</text></g>
        <text x="50" y="50">half a w…</text><text x="50" y="70" font-size="9">tiny</text>
        <g><rect class="piece-shape" x="45" y="80" width="10" height="20"/><text x="50" y="95">too wide</text></g>"#;
    let expected = [
        "item 'second' covers 'first'",
        "item 'half a w…' is cut short",
        "item 'tiny' is too small",
        "item 'too wide' leaves its shape",
    ];
    assert_eq!(faults(markup, Area { right: 100.0, bottom: 100.0, ..Area::default() }), expected);
}
