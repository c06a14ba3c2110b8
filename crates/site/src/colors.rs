//! Gives browsers without `light-dark()` the light colors.

const FUNCTION: &str = "light-dark(";

/// Adds to a minified style sheet a rule that sets each color to its light half, for those browsers.
/// Each use of the function must be the whole value of a custom property of `:root`.
pub fn with_light_fallback(css: &str) -> Result<String, String> {
    let mut light = String::new();
    for (at, _) in css.match_indices(FUNCTION) {
        let (before, after) = (&css[..at], &css[at + FUNCTION.len()..]);
        let start = before.rsplit(['{', ';', '}']).next().unwrap_or_default().trim();
        if start.starts_with("@supports") {
            continue;
        }
        let is_token = start.starts_with("--") && start.ends_with(':');
        match after.split_once(',') {
            Some((color, _)) if is_token && color.starts_with('#') => {
                light.extend([start, color, ";"]);
            }
            _ => {
                return Err(format!(
                    "The style sheets use light-dark() after “{start}”. Define the color on :root, \
                     as in --name: light-dark(#fff, #000), so that older browsers get it too."
                ));
            }
        }
    }
    Ok(format!(
        "{css}@supports not (color:light-dark(red,red)){{:root{{{light}color-scheme:only light}}}}"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_color_falls_back_to_its_light_half() {
        let css = ":root{--a: light-dark(#fff, #000);--b:red;--c:light-dark(#1234,#567)}\
                   @supports not (color:light-dark(red,red)){p{a:b}}";
        let fallback = "@supports not (color:light-dark(red,red)){:root{--a:#fff;--c:#1234;color-scheme:only light}}";
        assert_eq!(with_light_fallback(css), Ok(format!("{css}{fallback}")));
    }

    #[test]
    fn a_color_that_would_have_no_fallback_is_refused() {
        let why = with_light_fallback("p{box-shadow:0 0 light-dark(#fff,#000)}").unwrap_err();
        assert!(why.contains("after “box-shadow:0 0”"), "{why}");
    }
}
