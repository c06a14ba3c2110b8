//! The shapes that pictures repeat, as functions. Some of this runs every frame, so numbers are
//! written without `fmt`, and a shape's class is a plain attribute, where `html!` would parse it
//! into a set.

use presenter::pixels::push_px;
use yew::virtual_dom::{AttributeOrProperty, Attributes, VTag, VText};
use yew::{AttrValue, Html, html};

/// `value`, in CSS pixels, as an attribute.
pub fn px(value: f64) -> AttrValue {
    let mut out = String::with_capacity(8);
    push_px(&mut out, value);
    out.into()
}

/// `translate(x y)`.
pub fn translate(x: f64, y: f64) -> AttrValue {
    let mut out = String::with_capacity(28);
    out.push_str("translate(");
    push_px(&mut out, x);
    out.push(' ');
    push_px(&mut out, y);
    out.push(')');
    out.into()
}

/// The `viewBox` of a picture of that size.
pub fn view_box(width: impl Into<f64>, height: impl Into<f64>) -> String {
    format!("0 0 {} {}", px(width.into()), px(height.into()))
}

/// The data of a path, command by command.
#[derive(Default)]
pub struct Path(String);

impl Path {
    /// An empty path.
    pub fn new() -> Self {
        Path(String::with_capacity(48))
    }
    /// Moves the pen.
    pub fn to(self, x: f64, y: f64) -> Self {
        self.command('M', x, y)
    }
    /// Draws a straight line.
    pub fn line(self, x: f64, y: f64) -> Self {
        self.command('L', x, y)
    }
    /// Draws a straight line to a place that is given relative to the pen.
    pub fn by(self, dx: f64, dy: f64) -> Self {
        self.command('l', dx, dy)
    }
    /// Goes back to where the line began.
    pub fn close(mut self) -> Self {
        self.0.push('Z');
        self
    }
    /// Adds a line from one place to another.
    pub fn append(&mut self, from: (f64, f64), to: (f64, f64)) {
        self.push('M', from.0, from.1);
        self.push('L', to.0, to.1);
    }
    /// As an attribute.
    pub fn data(self) -> AttrValue {
        self.0.into()
    }

    fn command(mut self, letter: char, x: f64, y: f64) -> Self {
        self.push(letter, x, y);
        self
    }

    fn push(&mut self, letter: char, x: f64, y: f64) {
        self.0.push(letter);
        push_px(&mut self.0, x);
        self.0.push(' ');
        push_px(&mut self.0, y);
    }
}

/// An element of a picture, as `html!` makes it: its attributes stay comparable one by one.
fn element(
    tag: &'static str,
    names: &'static [&'static str],
    values: Vec<AttrValue>,
    child: Option<Html>,
) -> Html {
    let mut tag = VTag::new(tag);
    tag.set_attributes(Attributes::Dynamic {
        keys: names,
        values: values
            .into_iter()
            .map(|value| Some(AttributeOrProperty::Attribute(value)))
            .collect(),
    });
    if let (Some(children), Some(child)) = (tag.children_mut(), child) {
        *children = child;
    }
    tag.into()
}

/// A group of that class.
pub fn layer(class: &'static str, children: impl IntoIterator<Item = Html>) -> Html {
    group(&["class"], class.into(), children.into_iter().collect())
}

/// A group with that transform.
pub fn moved(transform: impl Into<AttrValue>, children: impl IntoIterator<Item = Html>) -> Html {
    group(&["transform"], transform.into(), children.into_iter().collect())
}

/// A group that is cut off by the `clipPath` with that id.
pub fn clipped(id: &str, children: impl IntoIterator<Item = Html>) -> Html {
    group(&["clip-path"], format!("url(#{id})").into(), children.into_iter().collect())
}

fn group(name: &'static [&'static str; 1], value: AttrValue, children: Html) -> Html {
    element("g", name, vec![value], Some(children))
}

/// A path of that class.
pub fn path(class: &'static str, data: impl Into<AttrValue>) -> Html {
    element("path", &["class", "d"], vec![class.into(), data.into()], None)
}

/// A circle of that class around the origin.
pub fn circle(class: &'static str, radius: AttrValue) -> Html {
    element("circle", &["class", "r"], vec![class.into(), radius], None)
}

/// A rectangle of that class: left, top, width, height.
pub fn rect(class: &'static str, [x, y, width, height]: [AttrValue; 4]) -> Html {
    element(
        "rect",
        &["class", "x", "y", "width", "height"],
        vec![class.into(), x, y, width, height],
        None,
    )
}

/// A rectangle of that class with round corners: left, top, width, height.
pub fn rounded(class: &'static str, [x, y, width, height]: [f32; 4], radius: f32) -> Html {
    let values = with_lengths(class, &[x, y, width, height, radius]);
    element("rect", &["class", "x", "y", "width", "height", "rx"], values, None)
}

/// A text element with this class, at x and y and in that font size.
pub fn sized_text(class: &'static str, measures: [f32; 3], words: impl Into<AttrValue>) -> Html {
    let words = VText::new(words.into()).into();
    element("text", &["class", "x", "y", "font-size"], with_lengths(class, &measures), Some(words))
}

fn with_lengths(class: &'static str, lengths: &[f32]) -> Vec<AttrValue> {
    let lengths = lengths.iter().map(|length| px((*length).into()));
    std::iter::once(class.into()).chain(lengths).collect()
}

/// A text element with this class and position.
pub fn text(class: &'static str, x: AttrValue, y: AttrValue, words: impl Into<AttrValue>) -> Html {
    let words = VText::new(words.into()).into();
    element("text", &["class", "x", "y"], vec![class.into(), x, y], Some(words))
}

/// A decorative icon from the page's sprite sheet, such as `#i-disk`. Adjacent text must convey its
/// meaning.
pub fn icon(href: &'static str) -> Html {
    html! { <svg class="icon" aria-hidden="true"><use {href}/></svg> }
}
