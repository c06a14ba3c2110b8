//! Critical CSS: a page blocks only on the rules that its own markup can match. `assets/start.js`
//! loads all rules before a program draws anything else. That second sheet repeats the first, so
//! the cascade is exactly that of the source files.

use crate::programs::named;
use crate::template::Page;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

/// The site's style rules.
pub struct Styles {
    /// Minified, so it has no comments.
    css: String,
    /// Classes and data attributes that any page may have.
    common: BTreeSet<String>,
}

impl Styles {
    /// Every page has the `template` and the `script`. Any string literal of the script counts as
    /// a list of classes that it may set, and any word as a data attribute.
    pub fn new(css: String, template: &str, script: &str) -> Self {
        let literals = script.split('"').flat_map(str::split_whitespace);
        let words = script.split(ends_name).map(|word| format!("data-{word}"));
        let common = names(template).chain(literals).map(str::to_owned).chain(words).collect();
        Styles { css, common }
    }

    /// All rules except the font faces, which a browser would load a second time.
    pub fn for_programs(&self) -> String {
        filter(&self.css, &|prelude| prelude != "@font-face")
    }

    /// Writes one sheet for each [kind](Page::kind) of page, so that all lessons share a cached
    /// file. Returns each page's sheet, in the order of the pages.
    pub fn write_critical(&self, pages: &[Page], site: &Path) -> Result<Vec<String>, String> {
        let mut used: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
        for page in pages {
            used.entry(page.kind()).or_default().extend(names(&page.body));
        }
        let mut files = BTreeMap::new();
        for (kind, classes) in used {
            files.insert(kind, named(kind, ".css", self.critical(&classes).as_bytes(), site)?);
        }
        Ok(pages.iter().filter_map(|page| files.get(page.kind()).cloned()).collect())
    }

    fn critical(&self, classes: &BTreeSet<&str>) -> String {
        let is_used = |class: &str| classes.contains(class) || self.common.contains(class);
        filter(&self.css, &|prelude| prelude.starts_with('@') || may_match(prelude, is_used))
    }
}

fn ends_name(sign: char) -> bool {
    !sign.is_alphanumeric() && !matches!(sign, '-' | '_')
}

/// The classes and data attributes in markup.
fn names(html: &str) -> impl Iterator<Item = &str> {
    let lists = html.split("class=\"").skip(1).filter_map(|rest| rest.split('"').next());
    let data = html.match_indices("data-").filter_map(|(at, _)| html[at..].split(ends_name).next());
    lists.flat_map(str::split_whitespace).chain(data)
}

/// The rules whose prelude (the text before the brace) passes `keep`, also inside conditional rules.
fn filter(css: &str, keep: &dyn Fn(&str) -> bool) -> String {
    let mut kept = String::new();
    let (mut start, mut open) = (0, 0);
    for (at, sign) in top_level(css) {
        if sign == '{' {
            open = at;
        } else if sign == '}' {
            let (prelude, body) = (&css[start..open], &css[open + 1..at]);
            start = at + 1;
            let is_group = ["@media", "@container"].iter().any(|name| prelude.starts_with(name));
            let body = if is_group { filter(body, keep) } else { body.to_owned() };
            if keep(prelude) && !body.is_empty() {
                kept.extend([prelude, "{", &body, "}"]);
            }
        }
    }
    kept
}

/// Whether one of the selectors requires only classes and data attributes that are used. Those
/// inside `:not()` or `:is()` are not required.
fn may_match(selectors: &str, is_used: impl Fn(&str) -> bool) -> bool {
    let mut outer = String::new();
    for (at, sign) in top_level(selectors) {
        outer.push(sign);
        // Written like a class, so that both are checked alike.
        if selectors[at..].starts_with("[data-") {
            outer.push('.');
            outer.extend(selectors[at + 1..].split(ends_name).next());
        }
    }
    outer.split(',').any(|selector| {
        selector.split('.').skip(1).filter_map(|rest| rest.split(ends_name).next()).all(&is_used)
    })
}

/// The characters outside strings and brackets, and the outermost brackets themselves.
fn top_level(css: &str) -> impl Iterator<Item = (usize, char)> {
    let (mut depth, mut quote, mut is_escaped) = (0, None, false);
    css.char_indices().filter(move |&(_, sign)| {
        let before = depth;
        match sign {
            _ if is_escaped => is_escaped = false,
            '\\' => is_escaped = true,
            _ if quote.is_some() => quote = quote.filter(|quote| *quote != sign),
            '"' | '\'' => quote = Some(sign),
            '{' | '(' | '[' => depth += 1,
            '}' | ')' | ']' => depth -= 1,
            _ => {}
        }
        quote.is_none() && (before == 0 || depth == 0)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn styles(css: &str) -> Styles {
        Styles::new(
            css.to_owned(),
            "<p class=\"head\" data-on>",
            "p.dataset.held=p.className=\"printed\"",
        )
    }

    #[test]
    fn a_page_keeps_every_rule_that_it_can_match() {
        for rule in [
            "p{a:b}",
            ".head>.used.printed:hover{a:b}",
            ".used[data-on][data-held=x]:not([data-other]){a:b}",
            ".other,.used{a:b}",
            ".used:not(.other,.more){a:b}",
            "a[href=\"x.other\"]:after{content:\"}\\\"\"}",
            "@keyframes shake{12.5%{a:b}}",
            "@media(min-width:68.75rem){.used{a:b}}",
        ] {
            let css = format!(
                ".used .other,.used[data-other]{{a:b}}{rule}@media print{{.used-too{{a:b}}}}"
            );
            assert_eq!(styles(&css).critical(&["used"].into()), rule);
        }
    }

    #[test]
    fn programs_get_all_rules_but_no_fonts() {
        assert_eq!(styles("@font-face{a:b}.other{a:b}").for_programs(), ".other{a:b}");
    }
}
