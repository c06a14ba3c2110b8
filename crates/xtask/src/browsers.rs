//! Finds or installs the browsers of the tests, and their drivers.

use crate::project::{Project, variable};
use crate::system::Package;
use crate::{Result, tools};
use std::path::{Path, PathBuf};

const CHROMIUM: Package = Package {
    what: "Chromium or its chromedriver",
    apt: "chromium chromium-driver",
    dnf: "chromium chromedriver",
    pacman: "chromium",
    brew: "--cask google-chrome chromedriver",
    winget: "Google.Chrome Chromium.ChromeDriver",
};
const HEADLESS_SHELL: Package = Package {
    what: "Chromium's headless shell",
    apt: "chromium-headless-shell",
    dnf: "",
    pacman: "",
    brew: "",
    winget: "",
};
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

/// The environment variables by which the tests find a browser and its driver.
pub type Browser = [(&'static str, PathBuf); 2];

pub fn chromium(project: &Project) -> Result<Browser> {
    let browsers = [
        "chromium",
        "chromium-browser",
        "google-chrome",
        "google-chrome-stable",
        "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
        r"C:\Program Files\Google\Chrome\Application\chrome.exe",
    ];
    let (browser, driver) = CHROMIUM.need(project, || {
        let driver =
            find(project, "CHROMEDRIVER", &["chromedriver", "/usr/lib/chromium/chromedriver"]);
        let driver = driver.or_else(|| in_folder(project, "CHROMEWEBDRIVER", "chromedriver"));
        find(project, "CHROMIUM", &browsers).zip(driver)
    })?;
    if browser == Path::new("/usr/bin/chromium")
        && let Err(why) =
            HEADLESS_SHELL.need(project, || project.program("chromium-headless-shell"))
    {
        println!("{why} The tests are slower without it.");
    }
    Ok([("CHROMIUM", browser), ("CHROMEDRIVER", driver)])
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
    Ok([("FIREFOX", browser), ("GECKODRIVER", driver)])
}

/// It brings a whole desktop's libraries, so it is never installed unasked.
pub fn need_webkit(project: &Project) -> Result {
    project.program("WebKitWebDriver").map(drop).ok_or_else(|| WEBKIT.missing(project))
}

/// The program that the variable `chosen` names, or else the first of the `usual` ones.
fn find(project: &Project, chosen: &str, usual: &[&str]) -> Option<PathBuf> {
    let names = variable(chosen).into_iter().chain(usual.iter().map(Into::into));
    names.into_iter().find_map(|name| project.program(name))
}

/// GitHub's machines name their drivers' folders in variables.
fn in_folder(project: &Project, folder: &str, name: &str) -> Option<PathBuf> {
    project.program(Path::new(&variable(folder)?).join(name))
}
