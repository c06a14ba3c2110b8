//! What search engines read: `robots.txt` and `sitemap.xml`.

use crate::pages::page::Page;
use maud::html;

const XML_DECLARATION: &str = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";

/// `site` is the address at which the site will be served, if that is known.
pub fn robots(site: Option<&str>) -> String {
    let map = site.map_or(String::new(), |site| format!("Sitemap: {site}sitemap.xml\n"));
    format!("User-agent: *\nAllow: /\n{map}")
}

/// The whole address of each page that is indexed.
pub fn sitemap(site: &str, pages: &[Page]) -> String {
    let addresses = html! {
        urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9" {
            "\n"
            @for page in pages.iter().filter(|page| page.indexed) {
                url { loc { (site) (page.address()) } } "\n"
            }
        }
        "\n"
    };
    XML_DECLARATION.to_owned() + &addresses.into_string()
}
