//! Makes a node of any script lead: it wins a majority, takes requests, and gets them through.
//!
//! It knows no algorithm, and no name in the script. What the kinds of message are for, it learns from
//! one run without faults.

use super::post::{Letter, Move, Post};
use engine::sim::sorted::sort_by_key;
use engine::sim::{CommandCall, NodeId};

/// A script may count the ticks of one timer, so a timeout can take many.
const TICKS_MAX: usize = 150;
/// A node that comes back may have to learn that it was deposed, and then lose a term that is taken.
const CAMPAIGNS_MAX: usize = 4;
const EXCHANGES_MAX: usize = 14;
/// The timeouts that a leader gets to finish its work.
const TIMEOUTS_MAX: usize = 6;

/// What a script's kinds of message are for.
#[derive(Default)]
pub struct Habits {
    /// The last kind that others reply to before a client is answered: an append, or Paxos's accept.
    deciding: Option<u16>,
    /// The other kinds that they reply to until then, such as a request for votes.
    canvassing: Vec<u16>,
    /// How often timers fired until then.
    ticks: usize,
}

impl Habits {
    /// Watches how node 0 gets this request answered.
    pub fn learn(mut post: Post, call: CommandCall) -> Self {
        let unknown = Habits::default();
        let others = Vec::from_iter((1..post.world.nodes()).map(NodeId));
        let mut leader = Leader::new(&mut post, &unknown, NodeId(0));
        leader.since = 0;
        leader.ask(call);

        let mut ticks = 0;
        for _ in 0..TICKS_MAX {
            if leader.is_answered(0) {
                break;
            }
            if !leader.exchange(&others) {
                let timers = leader.timers();
                let Some(code) = timers.iter().cycle().nth(ticks) else { break };
                leader.fire(*code);
                ticks += 1;
            }
        }

        let deciding = leader.replied_to.pop();
        Habits { deciding, canvassing: leader.replied_to, ticks }
    }

    pub fn is_canvassing(&self, letter: &Letter) -> bool {
        self.canvassing.contains(&letter.kind)
    }

    fn is_deciding(&self, letter: &Letter) -> bool {
        self.deciding == Some(letter.kind)
    }

    /// Whether only a node that leads, or wants to, sends this.
    pub fn is_of_leader(&self, letter: &Letter) -> bool {
        self.is_canvassing(letter) || self.is_deciding(letter)
    }
}

/// A node during its turn. All that was sent before the turn stays on its way.
pub struct Leader<'a> {
    pub post: &'a mut Post,
    pub node: NodeId,
    /// Whether a copy of each reply stays on its way.
    pub copies_replies: bool,
    /// Whether all its messages arrive, and not just the newest of each kind.
    pub loses_nothing: bool,
    habits: &'a Habits,
    /// The first move whose messages the node has yet to get out.
    since: usize,
    /// The kinds of its messages that got a reply, the latest last.
    replied_to: Vec<u16>,
}

impl<'a> Leader<'a> {
    pub fn new(post: &'a mut Post, habits: &'a Habits, node: NodeId) -> Self {
        Leader {
            since: post.now(),
            post,
            node,
            copies_replies: false,
            loses_nothing: false,
            habits,
            replied_to: Vec::new(),
        }
    }

    /// Campaigns until the node has won, and has told nobody yet. Returns whether it has. A node that
    /// no timer moves gets the request.
    pub fn campaign(&mut self, voters: &[NodeId], call: &CommandCall) -> bool {
        let habits = self.habits;
        let mut campaigns = 0;

        for _ in 0..EXCHANGES_MAX {
            let has_canvassed = habits.canvassing.is_empty()
                || habits.canvassing.iter().any(|kind| self.replied_to.contains(kind));
            if has_canvassed && self.is_deciding() {
                return true;
            }
            if self.exchange(voters) {
                continue;
            }

            campaigns += 1;
            if campaigns > CAMPAIGNS_MAX {
                break;
            }
            // Voters may stay true to their last leader until they time out themselves.
            for &voter in voters.iter().filter(|_| campaigns == CAMPAIGNS_MAX - 1) {
                Leader::new(self.post, habits, voter).time_out();
            }
            if !self.time_out() {
                self.ask(call.clone());
            }
        }
        false
    }

    /// Whether it has just sent what only a node that has won sends.
    pub fn is_deciding(&self) -> bool {
        self.has_sent(self.since, &|letter| self.habits.is_deciding(letter))
    }

    /// Exchanges messages with the group until `is_done`, or until that seems out of reach.
    pub fn work(&mut self, group: &[NodeId], is_done: &dyn Fn(&Self) -> bool) {
        let mut requests = self.post.world.operations().iter();
        let is_waited_for = requests.any(|one| one.node == self.node && one.done.is_none());
        let timeouts_max = if is_waited_for { TIMEOUTS_MAX } else { 1 };
        let mut timeouts: usize = 0;

        // A leader may go back through its log entry by entry, and then forward.
        for _ in 0..EXCHANGES_MAX + 2 * self.post.world.operations().len() {
            if is_done(self) || timeouts > timeouts_max {
                return;
            }
            if self.exchange(group) {
                continue;
            }

            timeouts += 1;
            if timeouts.is_multiple_of(2) {
                self.timers().into_iter().for_each(|code| self.fire(code));
            } else {
                self.beat();
            }
        }
    }

    /// A client asks the node, which works with the group until it has answered.
    pub fn serve(&mut self, group: &[NodeId], call: CommandCall) {
        let place = self.post.world.operations().len();
        self.ask(call);
        self.work(group, &|leader| leader.is_answered(place));
    }

    /// A client asks the node.
    pub fn ask(&mut self, call: CommandCall) {
        let asked = self.post.now();
        self.post.make(Move::Ask(self.node, call));

        // Many scripts forward all open requests with each new one. Those repeats stay on their way.
        let forwarded = self.post.now();
        for letter in self.waiting(self.node, self.node, asked) {
            let is_new = self.post.note(&letter);
            if is_new || letter.followers == 0 {
                self.post.make(Move::Deliver(letter));
            }
        }
        self.hear_itself(forwarded);
    }

    /// Whether the request at this place of the history has ended.
    fn is_answered(&self, place: usize) -> bool {
        self.post.world.operations().get(place).is_none_or(|one| one.done.is_some())
    }

    /// Its new messages reach the group, and the replies come back. Returns whether there were any.
    pub fn exchange(&mut self, group: &[NodeId]) -> bool {
        let began = self.post.now();
        self.tell(group);
        self.since = began;

        for &peer in group {
            self.hear_from(peer, began);
        }
        self.post.now() > began
    }

    /// Its new messages reach the group, whose replies stay on their way.
    pub fn tell(&mut self, group: &[NodeId]) {
        for &peer in group {
            let letters = self.waiting(self.node, peer, self.since);
            for (place, letter) in letters.iter().enumerate() {
                let is_newest = letters[place + 1..].iter().all(|later| later.kind != letter.kind);
                if is_newest || (self.loses_nothing && self.habits.is_of_leader(letter)) {
                    self.deliver(*letter);
                }
            }
        }
    }

    /// What a peer has sent since that move reaches the node.
    pub fn hear_from(&mut self, peer: NodeId, since: usize) {
        for letter in self.waiting(peer, self.node, since) {
            self.hear(letter);
        }
    }

    /// A message reaches the node.
    pub fn hear(&mut self, letter: Letter) {
        let began = self.post.now();
        let arrival = if self.copies_replies { Move::DeliverCopy } else { Move::Deliver };
        self.post.make(arrival(letter));
        self.hear_itself(began);
    }

    /// Fires its timers, the shortest first, until it sends what a leader sends.
    pub fn beat(&mut self) {
        self.fire_in_turn(&self.timers());
    }

    /// The same with the longest first. Returns whether it has sent anything.
    pub fn time_out(&mut self) -> bool {
        let mut timers = self.timers();
        timers.reverse();
        self.fire_in_turn(&timers)
    }

    /// What waits on a link, and was sent by the move `since` or a later one.
    pub fn waiting(&self, from: NodeId, to: NodeId, since: usize) -> Vec<Letter> {
        self.post.waiting(from, to, since).to_vec()
    }

    fn deliver(&mut self, letter: Letter) {
        let began = self.post.now();
        self.post.make(Move::Deliver(letter));

        if !self.post.waiting(letter.id.to, self.node, began).is_empty() {
            self.replied_to.retain(|kind| *kind != letter.kind);
            self.replied_to.push(letter.kind);
        }
    }

    fn hear_itself(&mut self, mut since: usize) {
        for _ in 0..EXCHANGES_MAX {
            let letters = self.waiting(self.node, self.node, since);
            if letters.is_empty() {
                return;
            }
            since = self.post.now();
            letters.into_iter().for_each(|letter| self.post.make(Move::Deliver(letter)));
        }
    }

    fn has_sent(&self, since: usize, counts: &dyn Fn(&Letter) -> bool) -> bool {
        let mut peers = (0..self.post.world.nodes()).map(NodeId).filter(|one| *one != self.node);
        peers.any(|peer| self.post.waiting(self.node, peer, since).iter().any(counts))
    }

    /// The codes of its timers, the shortest first.
    fn timers(&self) -> Vec<u32> {
        let armed = self.post.world.slot(self.node).into_iter().flat_map(|slot| slot.timers());
        let mut timers = Vec::from_iter(armed.map(|timer| (timer.between_us.1, timer.code)));
        sort_by_key(&mut timers, |timer| *timer);
        timers.into_iter().map(|(_, code)| code).collect()
    }

    fn fire(&mut self, code: u32) {
        let began = self.post.now();
        self.post.make(Move::Fire(self.node, code));
        self.hear_itself(began);
    }

    fn fire_in_turn(&mut self, timers: &[u32]) -> bool {
        let began = self.post.now();
        for &code in timers.iter().cycle().take(2 * self.habits.ticks + timers.len()) {
            self.fire(code);
            if self.has_sent(began, &|letter| self.habits.is_of_leader(letter)) {
                break;
            }
        }
        self.has_sent(began, &|_| true)
    }
}
