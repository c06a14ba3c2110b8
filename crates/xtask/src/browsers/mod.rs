//! Finds or installs the browsers of the tests, and their drivers.

mod chromium;
mod for_testing;
mod probe;
#[cfg(test)]
#[cfg(unix)]
mod tests;

use crate::project::{Project, variable};
use crate::system::Package;
use crate::{Result, files, tools};
use chromium::{Pair, Search};
use serde_json::{Value, json};
use std::path::{Path, PathBuf};

/// Names the file that wasm-bindgen's runner reads in place of `webdriver.json`.
const SETTINGS: &str = "WASM_BINDGEN_TEST_WEBDRIVER_JSON";

const FIREFOX: Package = Package {
    what: "Firefox",
    apt: "firefox-esr",
    dnf: "firefox",
    pacman: "firefox",
    brew: "--cask firefox",
    winget: "Mozilla.Firefox",
};
const WEBKIT: Package = Package {
    what: "WebKitGTK's driver",
    apt: "webkit2gtk-driver xvfb xauth",
    dnf: "webkitgtk6.0 xorg-x11-server-Xvfb",
    pacman: "webkitgtk-6.0 xorg-server-xvfb",
    brew: "",
    winget: "",
};

/// The environment variables by which the tests find a browser, its driver, and their settings.
pub type Browser = [(&'static str, PathBuf); 3];

/// For Playwright and Lighthouse, which need no driver.
pub fn chromium(project: &Project) -> Result<PathBuf> {
    Search::new(project).browser()
}

pub fn chromium_with_driver(project: &Project) -> Result<Browser> {
    let Pair { browser, driver } = Search::new(project).pair()?;
    let ours = project.target.join("chromium.json");
    files::write(&ours, &webdriver_settings(project, &browser)?.to_string())?;
    let settings = variable(SETTINGS).map_or(ours, PathBuf::from);
    Ok([("CHROMIUM", browser), ("CHROMEDRIVER", driver), (SETTINGS, settings)])
}

/// Without a `binary`, the driver would look for a browser by itself.
fn webdriver_settings(project: &Project, browser: &Path) -> Result<Value> {
    let text = files::read(&project.root.join("webdriver.json"))?;
    let mut settings: Value =
        serde_json::from_str(&text).map_err(|error| format!("webdriver.json: {error}"))?;
    settings["goog:chromeOptions"]["binary"] = browser.to_string_lossy().into();
    Ok(settings)
}

pub fn firefox(project: &Project) -> Result<Browser> {
    let browsers = [
        "firefox-esr",
        "firefox",
        "/Applications/Firefox.app/Contents/MacOS/firefox",
        r"C:\Program Files\Mozilla Firefox\firefox.exe",
    ];
    let browser = FIREFOX.need(project, || find(project, "FIREFOX", &browsers))?;
    let find_driver = || {
        find(project, "GECKODRIVER", &["geckodriver"])
            .or_else(|| in_folder(project, "GECKOWEBDRIVER", "geckodriver"))
    };
    if find_driver().is_none() {
        // Debian has no package of it.
        tools::need_geckodriver(project)?;
    }
    let driver = find_driver().ok_or("geckodriver is still not on PATH after installing it.")?;

    let settings = project.target.join("firefox.json");
    let options = json!({
        "timeouts": { "script": 600_000 },
        "moz:firefoxOptions": { "binary": browser.to_string_lossy() },
    });
    files::write(&settings, &options.to_string())?;
    Ok([("FIREFOX", browser), ("GECKODRIVER", driver), (SETTINGS, settings)])
}

/// It brings a whole desktop's libraries, so it is never installed unasked.
pub fn need_webkit(project: &Project) -> Result {
    project.program("WebKitWebDriver").map(drop).ok_or_else(|| WEBKIT.missing(project))
}

/// The program that the variable `chosen` names, or else the first of the `usual` ones.
fn find(project: &Project, chosen: &str, usual: &[&str]) -> Option<PathBuf> {
    let mut usual = usual.iter().filter_map(|name| project.program(name));
    let chosen = variable(chosen).and_then(|name| project.program(name));
    chosen.or_else(|| usual.find(|path| !is_snap(path)))
}

/// Whether it is a snap, or Ubuntu's script that starts one. A snap does not run in a container, and
/// elsewhere it cannot see the tests' temporary files.
fn is_snap(program: &Path) -> bool {
    const SCRIPT_BYTES_MAX: u64 = 20_000;
    let is_small = program.metadata().is_ok_and(|file| file.len() <= SCRIPT_BYTES_MAX);
    program.canonicalize().is_ok_and(|target| target.ends_with("snap"))
        || (is_small && files::read(program).is_ok_and(|script| script.contains("/snap/bin/")))
}

/// GitHub's machines name their drivers' folders in variables.
fn in_folder(project: &Project, folder: &str, name: &str) -> Option<PathBuf> {
    project.program(Path::new(&variable(folder)?).join(name))
}
