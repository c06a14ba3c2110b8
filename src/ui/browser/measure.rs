//! Element sizes and pointer positions in drawing units, which are CSS pixels except in
//! presentation mode.

use crate::ui::browser::page;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::{Element, ResizeObserver};
use yew::prelude::*;

/// The size of the stage before it is measured. Prerendering assumes a lesson page on a laptop;
/// elsewhere the picture is scaled.
pub const STAGE_AT_FIRST: (f32, f32) = (723.0, 544.0);
/// The same for the diagram.
pub const DIAGRAM_AT_FIRST: (f32, f32) = (700.0, 160.0);

/// The size that [`use_size`] assumes within a prerendered part whose room is known.
#[cfg(not(target_arch = "wasm32"))]
#[derive(Clone, Copy, PartialEq)]
pub struct Room(pub (f32, f32));

/// Watches the size of an element for as long as it lives.
pub struct SizeWatch {
    observer: ResizeObserver,
    _on_resize: Closure<dyn FnMut()>,
}

impl SizeWatch {
    /// Tells the inner width and height of `element`, now and whenever they change. One that is
    /// hidden keeps its last size.
    pub fn new(element: Element, tell: Callback<(f32, f32)>) -> Option<Self> {
        let measured = element.clone();
        let measure = move || {
            let (width, height) = (measured.client_width(), measured.client_height());
            if width > 0 && height > 0 {
                let scale = page::scale() as f32;
                tell.emit((width as f32 / scale, height as f32 / scale));
            }
        };
        measure();
        let on_resize = Closure::<dyn FnMut()>::new(measure);
        let observer = ResizeObserver::new(on_resize.as_ref().unchecked_ref()).ok()?;
        observer.observe(&element);
        Some(SizeWatch { observer, _on_resize: on_resize })
    }
}

impl Drop for SizeWatch {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

/// Inner width and height of an element, as they are now; `at_first` until it is measured.
#[hook]
pub fn use_size(node: &NodeRef, at_first: (f32, f32)) -> (f32, f32) {
    #[cfg(not(target_arch = "wasm32"))]
    let at_first = use_context::<Room>().map_or(at_first, |Room(size)| size);
    let size = use_state_eq(|| at_first);
    {
        let (node, size) = (node.clone(), size.clone());
        use_effect_with((), move |()| {
            let watch = node.cast::<Element>().and_then(|element| {
                SizeWatch::new(element, Callback::from(move |now| size.set(now)))
            });
            move || drop(watch)
        });
    }
    *size
}

/// A pointer's place from the left upper corner of an element.
pub fn place_in(node: &NodeRef, event: &MouseEvent) -> Option<(f64, f64)> {
    let corner = node.cast::<Element>()?.get_bounding_client_rect();
    let scale = page::scale();
    Some((
        (f64::from(event.client_x()) - corner.left()) / scale,
        (f64::from(event.client_y()) - corner.top()) / scale,
    ))
}
