//! Which panels the reader can open as tools, and opening and closing them.

use crate::action::{Side, Tab};
use crate::controller::{Controller, Effect, PageKind, Session};

impl Controller {
    /// The panels in one of [`Tab::GROUPS`] that can be opened now, with their titles. The lesson's
    /// own come first.
    pub fn tools_in(&self, group: &str) -> Vec<(Tab, &'static str)> {
        let split = self.session.comparison.split(&self.session.run);
        let other = split.as_ref().filter(|split| split.shown == Side::Other);
        let titles = other.map_or(&self.session.run.exhibits, |split| &split.exhibits);
        let is_useful = |tab| match tab {
            Tab::Timeline if self.session.panels.is_lab && split.is_none() => false,
            // Searches apply only to the reader's own run.
            Tab::Explore if other.is_some() => false,
            Tab::Explore if self.session.has_customers() => false,
            _ => split.is_some() || !self.session.panels.has_place_for(tab),
        };

        let first = &self.session.panels.first;
        let exhibits = (0u8..).take(titles.len()).map(Tab::Exhibit);
        let all = exhibits.chain(Tab::TOOLS.iter().map(|(tab, ..)| *tab));
        let mut tools = Vec::new();
        for tab in first.iter().copied().chain(all.filter(|tab| !first.contains(tab))) {
            if tab.group() == Some(group) && self.offers(tab) && is_useful(tab) {
                tools.extend(tab.title(titles).map(|title| (tab, title)));
            }
        }
        tools
    }

    /// Whether this run has a panel at all.
    pub fn offers(&self, tab: Tab) -> bool {
        match (tab, &self.page) {
            (Tab::Steps, _) => self.session.story().is_some(),
            (Tab::Card, _) => self.session.attempt().is_some(),
            (_, PageKind::Puzzle(_, puzzle)) => puzzle.offers(tab),
            (_, PageKind::External(external)) => !external.lacks.contains(&tab),
            (_, PageKind::Lesson | PageKind::Outage) => true,
        }
    }

    pub(crate) fn open_tab(&mut self, tab: Tab) {
        // Settings apply only to the reader's own run.
        if tab == Tab::Settings {
            self.session.comparison.show(Side::Mine);
        }
        // A review takes the whole panel.
        self.session.panels.is_tool_tall |= tab == Tab::Compare && self.session.has_customers();
        // Two runs side by side leave no place for the lesson's panels.
        if self.session.comparison.difference().is_some() || !self.session.panels.has_place_for(tab)
        {
            self.session.show_tool(tab);
            self.effects.push(Effect::Focus(tab.id()));
        }
    }

    /// The card's settings cover the caption and the task, which tell what comes of a change.
    pub(crate) fn close_card(&mut self) {
        if self.session.panels.tool() == Some(Tab::Card) {
            self.close_tool();
        }
    }

    /// The focus returns to the button that has opened the tool.
    pub(crate) fn close_tool(&mut self) {
        let opener = match self.session.view_state.tab {
            Tab::Share => "share",
            Tab::Settings => "settings",
            Tab::Card => "open-card",
            _ => "tools",
        };
        self.session.view_state.tab = self.session.panels.close();
        // The calm view has Settings in the menu, whose button then keeps the focus.
        self.effects.extend(["tools", opener].map(|id| Effect::Focus(id.to_owned())));
    }
}

impl Session {
    /// The panel that is open as a tool. The lab always has one.
    pub fn open_tool(&self) -> Option<Tab> {
        self.panels.tool().or(self.panels.is_lab.then_some(self.view_state.tab))
    }
}
