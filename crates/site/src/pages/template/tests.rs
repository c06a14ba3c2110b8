//! Whole pages, written into the real template.

use super::*;
use crate::pages::glossary::Glossary;
use crate::pages::{
    capstone, crawlers, fallacies, home, lesson, outages, puzzles, review, sandbox,
};
use faultline::lessons::source::{self, shape::Place, views::read_views};
use std::collections::BTreeMap;

/// Tries to leave an element, an attribute, and the title, and looks like an entity and a token.
const HOSTILE: &str = "</title>\"'><script>alert(1)</script> &lt; & href=\"./x\" <!--{body}-->";
/// The same, as a page must have it.
const ESCAPED: &str = "&lt;/title&gt;&quot;'&gt;&lt;script&gt;alert(1)&lt;/script&gt; &amp;lt; &amp; \
                       href=&quot;./x&quot; &lt;!--{body}--&gt;";
const LESSON: &str = "09-distributed-locking";

fn template(site: Option<&str>) -> Template {
    let loader = "<link rel=\"modulepreload\" href=\"./marks.js\">\
                  <script type=\"module\">import './marks.js'; './marks.wasm'</script></head>";
    let text = include_str!("../../../../../index.html").replace("</head>", loader);
    let program = Program {
        module: "./program.js".to_owned(),
        wasm: "./program.wasm".to_owned(),
        parts: [("topic_9".to_owned(), vec!["./a.wasm".to_owned(), "./b.wasm".to_owned()])].into(),
        worker: "./worker.js".to_owned(),
    };
    Template::new(&text, site, None, program).unwrap()
}

fn written(page: Page, site: Option<&str>) -> String {
    template(site).fill(&Page { data: None, ..page }, Path::new("unused")).unwrap()
}

/// The pages that show a real lesson, with `words` in the place of its plain texts.
fn pages_saying(words: &str) -> Vec<Page> {
    let root = &Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons");
    let (mut lesson, mut shape) = source::read_shaped(root, LESSON).unwrap();
    let views = read_views(root, &lesson, &shape).unwrap();
    let folded = shape.sections.iter_mut().filter(|section| section.place != Place::Core);
    let texts = [&mut lesson.data.title, &mut lesson.hook, &mut lesson.description]
        .into_iter()
        .chain(lesson.contents.iter_mut().map(|(_, title)| title))
        .chain(lesson.figures.iter_mut().map(|figure| &mut figure.says))
        .chain(folded.map(|section| &mut section.title));
    texts.for_each(|text| words.clone_into(text));
    let mut puzzle = puzzles::read(root, LESSON, &views).unwrap().unwrap();
    words.clone_into(&mut puzzle.title);
    let mut glossary = Glossary::default();
    glossary.include(root, vec![&mut lesson]).unwrap();
    glossary.terms.values_mut().for_each(|term| words.clone_into(&mut term.means));
    let lessons = BTreeMap::from([(LESSON.to_owned(), lesson)]);
    let shapes = BTreeMap::from([(LESSON.to_owned(), shape)]);
    let lesson = &lessons[LESSON];
    let mut outage = outages::read(root, "outages/aws-2025").unwrap();
    let story = outage.written.stations.iter_mut();
    let texts =
        [&mut outage.lesson.data.title, &mut outage.written.date, &mut outage.written.means]
            .into_iter()
            .chain(outage.written.fixes.iter_mut().map(|fix| &mut fix.title))
            .chain(story.flat_map(|(found, beat)| [&mut found.station.say, &mut beat.label]));
    texts.for_each(|text| words.clone_into(text));

    let (mut design, design_shape) = capstone::read(root, &[]).unwrap().unwrap();
    for demo in &mut design.demos {
        words.clone_into(&mut demo.title);
        demo.settings.iter_mut().for_each(|setting| words.clone_into(&mut setting.name));
    }
    vec![
        outages::page(root, &outage, &lessons).unwrap(),
        outages::list(&[outage]),
        lesson::page(
            root,
            lesson,
            &shapes[LESSON],
            &views,
            puzzles::teasers(LESSON, Some(&puzzle), &[]),
            &lessons,
        )
        .unwrap(),
        fallacies::page(root, lesson, &lessons).unwrap(),
        capstone::page(root, &design, &design_shape, &lessons).unwrap(),
        sandbox::page(lesson, &views, Vec::new(), &[]).unwrap(),
        sandbox::list(lessons.values(), &BTreeMap::new()).unwrap(),
        review::page(&lessons, &shapes),
        puzzles::page(lesson, &puzzle, &lessons).unwrap(),
        glossary.page(),
        puzzles::list(&BTreeMap::from([(LESSON.to_owned(), puzzle)]), &[]).unwrap(),
    ]
}

#[test]
fn hostile_text_in_a_lesson_stays_text() {
    let elements = |page: &str| -> Vec<String> {
        html::pieces(page).map(|(_, tag)| html::name(tag).to_owned()).collect()
    };
    for (hostile, harmless) in pages_saying(HOSTILE).into_iter().zip(pages_saying("Harmless")) {
        let file = hostile.file.clone();
        let hostile = written(hostile, None);
        let harmless = written(harmless, None);
        assert!(elements(&hostile) == elements(&harmless), "{file} has other elements");
        assert!(hostile.contains(ESCAPED), "{file} does not show the text");
        assert!(hostile == harmless.replace("Harmless", ESCAPED), "{file} changes the text");
    }
}

#[test]
fn a_hostile_address_of_the_site_stays_an_address() {
    let page = || Page::new("a/", "A", "B", html! { a href="./b/" {} });
    let sitemap = crawlers::sitemap(HOSTILE, &[page()]);
    assert!(sitemap.contains(&["<loc>", ESCAPED, "a/</loc>"].concat()), "{sitemap}");
    let indexed = written(page(), Some(HOSTILE));
    assert!(indexed.contains(&["rel=\"canonical\" href=\"", ESCAPED, "a/\">"].concat()));
    let site = format!("https://example.org/{HOSTILE}");
    let lost = written(Page { indexed: false, ..page() }, Some(&site));
    assert!(lost.contains(&["<a href=\"/", ESCAPED, "b/\">"].concat()));
    assert!(!indexed.contains("<script>") && !lost.contains("<script>"));
}

#[test]
fn addresses_lead_to_the_root_from_a_deep_page_and_quoted_ones_stay() {
    let body = html::rendered("<a href=\"./judge/\"><code>href=\"./judge/\"</code></a>");
    let page = Page { runs: Some(Runs::Lesson(9)), ..Page::new("a/b/", "A", "B", body) };
    let page = written(page, None);
    for expected in [
        "<a href=\"../../judge/\"><code>href=\"./judge/\"</code></a>",
        "<link rel=\"manifest\" href=\"../../manifest.webmanifest\">",
        "<body data-module=\"../../program.js\"",
        " data-lesson=\"9\" data-topic=\"../../a.wasm ../../b.wasm\"",
    ] {
        assert!(page.contains(expected), "{expected}");
    }
    assert!(!page.contains("marks.js") && !page.contains("<!--"));
}

#[test]
fn only_a_site_that_knows_its_repository_offers_a_prepared_issue() {
    let page = || Page::new("a/", "Q&A #1", "B", html! {});
    assert!(!written(page(), None).contains("Report a mistake"));

    for (site, address) in [(None, "/a/"), (Some("https://x.org/y/"), "https://x.org/y/a/")] {
        let issues = Repository::parse("https://github.com/owner/name").ok();
        let template = Template { issues, ..template(site) };
        let page = template.fill(&page(), Path::new("unused")).unwrap();

        let mut tags = html::pieces(&page).map(|(_, tag)| tag);
        let link = tags.find(|tag| html::attribute(tag, "id") == Some("report")).unwrap();
        let href = html_escape::decode_html_entities(html::attribute(link, "href").unwrap());
        let query = href.strip_prefix("https://github.com/owner/name/issues/new?").unwrap();
        let fields = BTreeMap::from_iter(form_urlencoded::parse(query.as_bytes()).into_owned());
        assert_eq!(fields["title"], "Mistake in “Q&A #1”");
        assert!(fields["body"].starts_with(&format!("Page: {address}\n")), "{fields:?}");
    }
}

#[test]
fn the_home_page_names_its_small_program() {
    let page = written(
        home::page(&BTreeMap::new(), &BTreeMap::new(), &BTreeMap::new(), &[], &[], None).unwrap(),
        None,
    );
    assert!(page.contains("<body data-marks=\"./marks.js ./marks.wasm\">"));
}
