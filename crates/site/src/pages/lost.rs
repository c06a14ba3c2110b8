//! What a host shows where there is no page.

use crate::pages::icons;
use crate::pages::page::Page;
use maud::html;

/// The page.
pub fn page() -> Page {
    let body = html! {
        main class="lost" id="main" {
            h1 { "Nothing was ever recorded here." }
            (icons::lost())
            p {
                "The address may be mistyped, or the page may have moved. "
                "Links to runs begin with the address of a lesson."
            }
            a class="btn btn-main" href="./" { "To the path" }
        }
    };
    let page = Page::new("", "Not found", "There is no page at this address.", body);
    Page { file: "404.html".to_owned(), indexed: false, ..page }
}
