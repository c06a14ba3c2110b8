//! What a host shows where there is no page.

use crate::bundle::named;
use crate::pages::icons;
use crate::pages::offline::digest;
use crate::pages::page::Page;
use maud::html;
use std::path::Path;

/// Leads from an address that mail has damaged to the page that was meant.
const MENDER: &str = include_str!("../../../../assets/address.js");
/// How many folders deep a page can lie: `lessons/<lesson>/<deep dive>/`.
const DEPTH_MAX: usize = 3;

/// The page. A host shows it at any depth, so unless the address of the `site` is known, it looks
/// for the mender in each folder above. That script is then written into `folder`.
pub fn page(site: Option<&str>, folder: &Path) -> Result<Page, String> {
    let mender = site.is_none().then(|| named("address", ".js", MENDER.as_bytes(), folder));
    let mender = mender.transpose()?;
    // A folder above the site may be somebody else's.
    let integrity = digest(MENDER.as_bytes());

    let body = html! {
        main class="lost" id="main" {
            h1 { "Nothing was ever recorded here." }
            (icons::lost())
            p {
                "The address may be mistyped, or the page may have moved. "
                "Links to runs begin with the address of a lesson."
            }
            a class="btn btn-main" href="./" { "To the path" }
            @if let Some(file) = &mender {
                @for depth in 1..=DEPTH_MAX {
                    script src=(file.replacen("./", &"../".repeat(depth), 1)) integrity=(integrity) defer {}
                }
            }
        }
    };
    let page = Page::new("", "Not found", "There is no page at this address.", body);
    Ok(Page { file: "404.html".to_owned(), indexed: false, ..page })
}
