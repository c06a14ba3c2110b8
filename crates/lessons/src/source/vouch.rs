//! An exhausted search is evidence for a rule only if it finds a run once that rule is off.

use super::fields::Value;
use super::mistake::{Mistake, unknown};
use super::script::Script;
use super::search_for;
use crate::SearchGoal;
use scenario::Scenario;

/// An author's claim that a search would notice if a rule were missing.
#[derive(Clone, Debug)]
pub struct Vouch {
    rule: String,
    /// The search with the rule off.
    without: SearchGoal,
    scenario: Scenario,
    place: Mistake,
}

impl Vouch {
    /// Reads the `vouches` of a search that starts from `script`.
    pub(super) fn read(
        value: Value<'_>,
        goal: &SearchGoal,
        script: &Script,
    ) -> Result<Vec<Vouch>, Mistake> {
        let place = value.mistake("");
        let fail = |says: String| Mistake { says, ..place.clone() };
        if goal.finds {
            return Err(fail("only an exhausted search vouches for rules.".to_owned()));
        }
        let specs = (0u16..).zip(script.entry.algorithm.params());
        let rules: Vec<_> = specs.filter(|(_, spec)| spec.protects().is_some()).collect();
        let scenario = script.play(script.seed())?;
        let vouch = |(rule, _): (String, _)| {
            let Some((index, _)) = rules.iter().find(|(_, spec)| spec.name == rule) else {
                let known: Vec<&str> = rules.iter().map(|(_, spec)| spec.name).collect();
                return Err(fail(unknown("rule", &rule, &known)));
            };
            let mut without = SearchGoal { finds: true, ..goal.clone() };
            without.params.retain(|(other, _)| other != index);
            without.params.push((*index, 0));
            Ok(Vouch { rule, without, scenario: scenario.clone(), place: place.clone() })
        };
        value.texts("the names of rules")?.into_iter().map(vouch).collect()
    }

    /// Runs the search with the rule off. It is a mistake if that finds no run.
    pub fn check(&self) -> Result<(), Mistake> {
        search_for(&self.without, &self.scenario).map(drop).map_err(|why| Mistake {
            says: format!("with `{}` off, this search must find a run. Widen it. {why}", self.rule),
            ..self.place.clone()
        })
    }
}

#[cfg(test)]
mod tests {
    use crate::source::fields::Fields;
    use crate::source::mistake::{Mistakes, Source};
    use crate::source::{script, search};

    /// What is wrong with a search of Paxos, without crashes, that vouches for a rule.
    fn mistake(verdict: &str, rule: &str) -> Option<String> {
        let mut mistakes = Mistakes::default();
        let scenario = "title = \"A\"\nnote = \"B\"\nalgorithm = \"synod\"\n".to_owned();
        let files = [("a".to_owned(), "a.toml".to_owned(), scenario)];
        let scripts = script::read_all(topics::topic(7).unwrap(), &files, &mut mistakes);
        let text = &format!(
            "property = \"any\"\nverdict = \"{verdict}\"\ntimeouts = 0\nvouches = [\"{rule}\"]"
        );
        let fields = Fields::parse(Source { file: "a.md", text }, text, 0, "a search").unwrap();
        let read = search::read(fields, &scripts["a"], &mut mistakes);
        read.and_then(|(_, vouches)| vouches[0].check()).err().map(|mistake| mistake.says)
    }

    #[test]
    fn a_search_vouches_only_for_rules_that_it_would_miss() {
        assert_eq!(mistake("exhausted", "keep_promises"), None);
        assert!(mistake("exhausted", "persist").unwrap().contains("with `persist` off"));
        assert!(mistake("exhausted", "patience_ms").unwrap().contains("keep_promises"));
        assert!(mistake("found", "persist").unwrap().contains("only an exhausted search"));
    }
}
