//! Copies a drawing of the page so that it stands alone, with its styles inlined and its definitions
//! included.

use crate::sim::sorted::SortedSet;
use crate::ui::browser::page;
use crate::ui::widgets::svg::px;
use wasm_bindgen::JsCast;
use web_sys::{CssStyleDeclaration, Element, XmlSerializer};

const SVG: &str = "http://www.w3.org/2000/svg";
/// The properties that make a picture look as it does; each is also a presentation attribute of
/// SVG. All but opacity and the vector effect are inherited.
const PROPERTIES: &[&str] = &[
    "fill",
    "fill-opacity",
    "stroke",
    "stroke-width",
    "stroke-dasharray",
    "stroke-dashoffset",
    "stroke-linecap",
    "stroke-linejoin",
    "stroke-opacity",
    "opacity",
    "paint-order",
    "font-family",
    "font-size",
    "font-weight",
    "text-anchor",
    "text-rendering",
    "color",
    "visibility",
    "vector-effect",
];
/// Attributes that mean something on the page only; so do all of `data-` and `aria-`.
const DROPPED: &[&str] = &["class", "tabindex", "role", "style"];

/// Controls, the marks of a selection, and those of the caption's subject, which look like them.
pub const LEFT_OUT: &str = ".stage-tools, .stage-held, .stage-hint, .knob, .btn:not(.crowd-counts *), \
                            .region-buttons, .region-menu, textarea, .menu, \
                            .cue, .hand, .node-halo, .msg-halo, .subject";

/// An `<svg>` element as text, for a place in another: left, top, width, and height.
pub fn copy(source: &Element, sides: [f64; 4]) -> Option<String> {
    let document = page::document()?;
    let copy = styled_copy(source, None)?;
    for (name, length) in ["x", "y", "width", "height"].into_iter().zip(sides) {
        copy.set_attribute(name, &px(length)).ok()?;
    }
    copy.set_attribute("overflow", &style_of(source)?.get_property_value("overflow-y").ok()?)
        .ok()?;
    let definitions = document.create_element_ns(Some(SVG), "defs").ok()?;
    for id in references(&copy) {
        if let Some(definition) =
            document.get_element_by_id(&id).and_then(|element| definition(&element))
        {
            definition.set_attribute("id", &id).ok()?;
            definitions.append_child(&definition).ok()?;
        }
    }
    copy.prepend_with_node_1(&definitions).ok()?;
    XmlSerializer::new().ok()?.serialize_to_string(&copy).ok()
}

fn style_of(element: &Element) -> Option<CssStyleDeclaration> {
    page::window()?.get_computed_style(element).ok()?
}

/// A deep copy with computed styles as attributes. Omits hidden elements and styles inherited from
/// `around`.
fn styled_copy(source: &Element, around: Option<&CssStyleDeclaration>) -> Option<Element> {
    let style = style_of(source)?;
    if style.get_property_value("display").ok()? == "none" || source.matches(LEFT_OUT).ok()? {
        return None;
    }
    let copy: Element = source.clone_node().ok()?.dyn_into().ok()?;
    for name in copy.get_attribute_names().iter().filter_map(|name| name.as_string()) {
        if DROPPED.contains(&name.as_str())
            || name.starts_with("data-")
            || name.starts_with("aria-")
        {
            copy.remove_attribute(&name).ok()?;
        }
    }
    for property in PROPERTIES {
        let value = style.get_property_value(property).ok()?;
        let usual = match around {
            _ if *property == "opacity" => "1".to_owned(),
            _ if *property == "vector-effect" => "none".to_owned(),
            Some(around) => around.get_property_value(property).ok()?,
            None => String::new(),
        };
        if value != usual {
            // A reference comes back with the page's own address in front of it.
            copy.set_attribute(property, &local_reference(&value)).ok()?;
        }
    }
    let nodes = source.child_nodes();
    for node in (0..nodes.length()).filter_map(|index| nodes.item(index)) {
        let child = match node.dyn_ref::<Element>() {
            Some(element) => {
                styled_copy(element, Some(&style)).map(|element| element.unchecked_into())
            }
            None if node.node_type() == web_sys::Node::TEXT_NODE => node.clone_node().ok(),
            None => None,
        };
        if let Some(child) = child {
            copy.append_child(&child).ok()?;
        }
    }
    Some(copy)
}

/// Copies a referenced definition. Patterns keep their own styles; shapes inherit them where they
/// are used.
fn definition(element: &Element) -> Option<Element> {
    if element.tag_name() == "pattern" {
        styled_copy(element, None)
    } else {
        element.clone_node_with_deep(true).ok()?.dyn_into().ok()
    }
}

/// `url("https://…#p-grid")` as `url(#p-grid)`.
fn local_reference(value: &str) -> String {
    match value.strip_prefix("url(").and_then(|rest| rest.split_once('#')) {
        Some((_, rest)) => format!("url(#{}", rest.replace(['"', '\''], "")),
        None => value.to_owned(),
    }
}

/// The ids that a picture refers to.
fn references(copy: &Element) -> SortedSet<String> {
    let mut ids = SortedSet::new();
    let Ok(elements) = copy.query_selector_all("*") else { return ids };
    let elements =
        (0..elements.length()).filter_map(|index| elements.item(index)?.dyn_into::<Element>().ok());
    for element in elements {
        let values =
            ["href", "fill", "stroke"].map(|name| element.get_attribute(name).unwrap_or_default());
        for value in values {
            if let Some(id) = value.strip_prefix('#') {
                ids.insert(id.to_owned());
            } else if let Some((id, _)) =
                value.strip_prefix("url(#").and_then(|rest| rest.split_once(')'))
            {
                ids.insert(id.to_owned());
            }
        }
    }
    ids
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reference_loses_the_address_of_the_page() {
        assert_eq!(local_reference("url(\"http://a.example/b/#p-grid\")"), "url(#p-grid)");
        assert_eq!(local_reference("url(\"#p-grid\") none"), "url(#p-grid) none");
        assert_eq!(local_reference("rgb(1, 2, 3)"), "rgb(1, 2, 3)");
    }
}
