//! The names of fields and columns that hold no key, value, or outcome.

/// What Jepsen, its tests, loggers, and data frames add.
const SUBJECTS: &str = "index idx row line seq sequence unnamed id uuid trace span error errors err \
    exception node host hostname server replica endpoint address addr ip port region zone dc \
    datacenter client thread worker pid latency duration elapsed took rtt attempt attempts retry \
    retries run test seed debug level message msg note notes comment comments remark remarks \
    description";
/// Words that are harmless only beside one of [`SUBJECTS`], as in `latency_ms` and `request id`.
const QUALIFIERS: &str = "s sec secs seconds ms millis us µs micros ns nanos time name no nr num \
    number count code text op operation request req log stack total";

/// Whether a field or column of this name can be dropped without changing a verdict.
pub fn is_harmless(name: &str) -> bool {
    let is_in = |list: &str, word: &str| list.split(' ').any(|one| one.eq_ignore_ascii_case(word));
    let mut has_subject = false;
    for word in words(name) {
        if is_in(SUBJECTS, word) {
            has_subject = true;
        } else if !is_in(QUALIFIERS, word) {
            return false;
        }
    }
    has_subject
}

/// The runs of letters, split again where a capital follows a small letter.
pub fn words(mut rest: &str) -> impl Iterator<Item = &str> {
    std::iter::from_fn(move || {
        rest = rest.trim_start_matches(|c: char| !c.is_alphabetic());
        let mut follows_small = false;
        let end = rest.find(|c: char| {
            let starts_word = follows_small && c.is_uppercase();
            follows_small = c.is_lowercase();
            starts_word || !c.is_alphabetic()
        });
        let (word, after) = rest.split_at(end.unwrap_or(rest.len()));
        rest = after;
        (!word.is_empty()).then_some(word)
    })
}
