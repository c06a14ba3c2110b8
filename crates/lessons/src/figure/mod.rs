//! Space-time diagrams as SVG: for the figures of the prose, which `source::picture` asks for when the
//! site is built, and for a reader's own run. `assets/styles/pictures.css` gives the classes their look.

#![cfg_attr(
    target_arch = "wasm32",
    allow(
        dead_code,
        reason = "only authors' figures have labels, exhibits, and a text alternative"
    )
)]

pub(crate) mod canvas;
pub mod sequence;
pub(crate) mod spacetime;
pub(crate) mod span;
mod thinning;

use canvas::Canvas;

const STYLES: &str = include_str!("../../../../assets/styles/pictures.css");
/// The page's colors by day and its type, for a picture that stands alone.
const ALONE: &str = "svg{color-scheme:light;background:#faf7ed;--sheet:#faf7ed;--ink:#1c262d;--ink-2:#424e56;--ink-3:#59636a;--rule:#cfc8b4;\
    --edge:#857f6f;--fault:#b02e0a;--fault-wash:#f6dccd;--act:#0a5a60;--act-wash:#d2e3de;--leader-line:#644a00;--leader-fill:#f0c24b;\
    --candidate-line:#573a8c;--candidate-fill:#ddd0f0;--follower-line:#2b4d63;--follower-fill:#c9d8e0;--neutral-fill:#e3decf;\
    --series-0-fill:#cfd9a8;--series-0-line:#4d5c1e;--series-1-fill:#b4d2ea;--series-1-line:#1f5078;--series-2-fill:#f3cf70;\
    --series-2-line:#6b4e00;--series-3-fill:#d5c2f0;--series-3-line:#573a8c;--series-4-fill:#a3dbcf;--series-4-line:#0b5c52;\
    --series-5-fill:#f2c0da;--series-5-line:#86295a;--series-6-fill:#dfc4a6;--series-6-line:#654120;--series-7-fill:#b3dfa0;\
    --series-7-line:#2c5e19;--series-8-fill:#c0c5f4;--series-8-line:#343c96;--series-9-fill:#c8cdd0;--series-9-line:#3c464c;\
    --sans:'Arial Narrow',Arial,sans-serif}svg.drawing text{font-size:11.5px}";
/// The room around a reader's diagram.
const MARGIN: f64 = 16.0;
/// The size of its file: 16:9. On a slide of the usual width, its type has 12 points.
const SLIDE: (f64, f64) = (1_024.0, 576.0);

/// A picture without its author's caption.
pub(crate) struct Drawing {
    pub canvas: Canvas,
    pub told: Vec<String>,
}

/// What an author writes into a picture.
pub(crate) struct Label {
    pub say: String,
    pub is_bad: bool,
}

impl Label {
    pub fn class(&self) -> &'static str {
        if self.is_bad { "bad" } else { "t3" }
    }
}

/// The diagram of a reader's run.
pub struct Figure {
    elements: String,
}

impl Figure {
    /// As a file of its own. `fonts` is CSS that embeds the page's sans serif, and may be empty.
    pub fn file(&self, fonts: &str) -> String {
        let (width, height) = SLIDE;
        let own_type = "svg.drawing text{font:13px 'Faultline Sans',var(--sans)}\
                        svg.drawing text:is(.name,.state){font-weight:600}";
        let styles =
            standalone_styles(&[fonts, if fonts.is_empty() { "" } else { own_type }].concat());
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"drawing\" width=\"{width:.0}\" height=\"{height:.0}\" \
             viewBox=\"-{MARGIN} -{MARGIN} {width:.0} {height:.0}\">{styles}{}</svg>",
            self.elements
        )
    }
}

/// The `<style>` of a picture that stands alone, with `more` rules at its end.
pub(crate) fn standalone_styles(more: &str) -> String {
    format!("<style><![CDATA[{STYLES}{ALONE}{more}]]></style>")
}

/// A text as the content of an element, or as an attribute in double quotes.
pub fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}
