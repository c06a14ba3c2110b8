//! Base64url without padding (RFC 4648, section 5), which survives email, chat, and address bars.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

/// Encodes every three bytes as four characters.
pub fn encode(bytes: &[u8]) -> String {
    URL_SAFE_NO_PAD.encode(bytes)
}

/// Decodes `text`. Returns `None` for an invalid character, or an ending that [`encode`] never
/// produces.
pub fn decode(text: &str) -> Option<Vec<u8>> {
    URL_SAFE_NO_PAD.decode(text).ok()
}
