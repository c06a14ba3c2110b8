//! The pieces and the words of a scene, whichever drawing they are in.

use super::Names;
use super::scene::{Ballots, Drawing, Grip, Knob, Lines, Piece, Plot, Scene, Slots};

impl Scene {
    /// Visits the pieces of its drawings and of its strip.
    pub fn for_each_piece(&mut self, visit: &mut dyn FnMut(&mut Piece)) {
        self.visit(&mut Visitor { piece: visit, words: &mut |_| {} });
    }

    /// Visits every text of its drawings, its tags, and its headline.
    pub fn for_each_text(&mut self, visit: &dyn Fn(&mut String)) {
        let piece = &mut |piece: &mut Piece| {
            for words in [&mut piece.text, &mut piece.under, &mut piece.name] {
                visit(words);
            }
        };
        self.legend.iter_mut().for_each(&mut *piece);
        self.visit(&mut Visitor { piece, words: &mut |words| visit(words) });
    }

    /// Substitutes display names in all of its texts.
    pub(crate) fn put_names(&mut self, names: Names) {
        self.for_each_text(&|words| names.put(words));
        if let Some(documents) = &mut self.documents {
            documents.put_names(names);
        }
    }

    fn visit(&mut self, visitor: &mut Visitor<'_>) {
        self.drawings.iter_mut().for_each(|(_, drawing)| visitor.drawing(drawing));
        self.headline.iter_mut().for_each(|headline| visitor.words(&mut headline.says));
        self.regions.iter_mut().for_each(|region| visitor.words(&mut region.label));
        self.arrows.iter_mut().for_each(|arrow| visitor.words(&mut arrow.label));
        self.harms.iter_mut().for_each(|(_, words)| visitor.words(words));
        self.knobs.iter_mut().for_each(|knob| visitor.knob(knob));

        if let Some((heading, drawing)) = &mut self.strip {
            visitor.words(heading);
            visitor.drawing(drawing);
        }
    }
}

/// What is done to each piece, and to each text outside the pieces.
struct Visitor<'a> {
    piece: &'a mut dyn FnMut(&mut Piece),
    words: &'a mut dyn FnMut(&mut String),
}

impl Visitor<'_> {
    fn piece(&mut self, piece: &mut Piece) {
        (self.piece)(piece);
    }

    fn pieces(&mut self, pieces: &mut [Piece]) {
        pieces.iter_mut().for_each(|piece| self.piece(piece));
    }

    fn words(&mut self, words: &mut String) {
        (self.words)(words);
    }

    fn drawing(&mut self, drawing: &mut Drawing) {
        match drawing {
            Drawing::Ballots(ballots) => self.ballots(ballots),
            Drawing::Bins(bins) => {
                self.words(&mut bins.label);
                for bin in &mut bins.bins {
                    self.pieces(&mut bin.pieces);
                    bin.press.iter_mut().for_each(|press| self.words(&mut press.label));
                }
            }
            Drawing::Bits(bits) => {
                self.words(&mut bits.says);
                bits.keys
                    .iter_mut()
                    .chain(&mut bits.asked)
                    .for_each(|key| self.piece(&mut key.piece));
            }
            Drawing::Dial(dial) => {
                self.words(&mut dial.label);
                self.grips(dial.grip.as_mut_slice());
            }
            Drawing::Lanes(lanes) => {
                lanes.names.iter_mut().for_each(|name| self.words(name));
                lanes.pins.iter_mut().for_each(|pin| self.piece(&mut pin.piece));
                lanes.bands.iter_mut().for_each(|band| self.words(&mut band.label));
                self.grips(&mut lanes.grips);
            }
            Drawing::Level(level) => {
                self.words(&mut level.label);
                self.words(&mut level.says);
            }
            Drawing::Lines(lines) => self.lines(lines),
            Drawing::Log(log) => {
                self.words(&mut log.note);
                self.pieces(&mut log.pieces);
            }
            Drawing::Pile(pile) => self.words(&mut pile.label),
            Drawing::Plot(plot) => self.plot(plot),
            Drawing::Ribbons(ribbons) => {
                ribbons.ribbons.iter_mut().for_each(|ribbon| self.pieces(&mut ribbon.threads));
                ribbons.feet.iter_mut().for_each(|foot| self.drawing(foot));
            }
            Drawing::Ring(ring) => {
                self.words(&mut ring.note);
                ring.pieces.iter_mut().for_each(|(_, piece)| self.piece(piece));
                self.grips(&mut ring.grips);
            }
            Drawing::Rounds(rounds) => {
                for round in &mut rounds.rounds {
                    self.words(&mut round.group);
                    self.words(&mut round.purpose);
                    round.cells.iter_mut().for_each(|cell| self.slots(cell));
                }
            }
            Drawing::Sheet(sheet) => {
                self.words(&mut sheet.title);
                for (label, value) in sheet.rows.iter_mut().chain([&mut sheet.total]) {
                    self.words(label);
                    self.words(value);
                }
            }
            Drawing::Slots(slots) => self.slots(slots),
            Drawing::Switch(switch) => self.words(&mut switch.label),
            Drawing::Tape(tape) => {
                self.words(&mut tape.name);
                self.words(&mut tape.cursor_label);
                self.words(&mut tape.note);
                self.pieces(&mut tape.pieces);
                tape.brackets.iter_mut().for_each(|bracket| self.words(&mut bracket.label));
                tape.copies.iter_mut().for_each(|(_, piece)| self.piece(piece));
            }
            Drawing::Windows(windows) => {
                let requests = windows.above.iter_mut().chain(&mut windows.below);
                requests.for_each(|(_, piece)| self.piece(piece));
            }
            Drawing::Table(table) => self.words(&mut table.line_label),
            Drawing::Row(parts) => parts.iter_mut().for_each(|(_, part)| self.drawing(part)),
            Drawing::Blank => {}
        }
    }

    fn ballots(&mut self, ballots: &mut Ballots) {
        self.pieces(&mut ballots.outcomes);

        for voter in &mut ballots.voters {
            self.words(&mut voter.note);
            self.piece(&mut voter.value);
            voter.tallies.iter_mut().for_each(|tally| self.slots(tally));
            voter.letters.iter_mut().for_each(|letter| self.piece(&mut letter.piece));
        }
    }

    fn slots(&mut self, slots: &mut Slots) {
        self.words(&mut slots.label);
        self.pieces(&mut slots.pieces);
    }

    fn plot(&mut self, plot: &mut Plot) {
        self.words(&mut plot.title);
        self.words(&mut plot.says);
        plot.markers.iter_mut().for_each(|marker| self.words(&mut marker.label));
        plot.reference.iter_mut().for_each(|(_, label)| self.words(label));
        plot.outages.iter_mut().for_each(|outage| self.words(&mut outage.label));
    }

    fn lines(&mut self, lines: &mut Lines) {
        lines.plots.iter_mut().for_each(|plot| self.plot(plot));
        self.words(&mut lines.note);
        lines.sources.iter_mut().for_each(|(_, words)| self.words(words));
        lines.legend.iter_mut().for_each(|(_, words)| self.words(words));
        lines.shared.iter_mut().for_each(|pieces| self.pieces(pieces));

        let (turned_away, why) = &mut lines.turned_away;
        self.pieces(turned_away);
        self.words(why);

        for line in &mut lines.lines {
            self.words(&mut line.note);
            self.pieces(line.served.as_mut_slice());
            self.pieces(&mut line.waiting);
        }
    }

    fn grips(&mut self, grips: &mut [Grip]) {
        for grip in grips {
            self.words(&mut grip.label);
            grip.stops.iter_mut().for_each(|stop| self.words(&mut stop.says));
        }
    }

    fn knob(&mut self, knob: &mut Knob) {
        match knob {
            Knob::Press(press) => self.words(&mut press.label),
            Knob::Deed(label, _) => self.words(label),
            Knob::Slider(slider) => self.words(&mut slider.says),
            Knob::Typing(typing) => {
                typing.presses.iter_mut().for_each(|press| self.words(&mut press.label));
            }
        }
    }
}
