//! The view model: what there is to see, without saying where.

use std::rc::Rc;

use highwater_engine::Node;
use highwater_messages::Label;
use highwater_messages::caption::MessageWord;
use highwater_protocol::Generation;
use highwater_protocol::produce::Acks;

/// Everything there is to see at one moment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Scene {
    /// Simulated ms.
    pub at: u64,
    /// The rules in force.
    pub generation: Generation,
    /// Partitions as the controller has them.
    pub partitions: Vec<Rc<PartitionView>>,
    /// Brokers, ascending.
    pub brokers: Vec<Rc<BrokerView>>,
    /// Messages under way, oldest first.
    pub messages: Vec<Rc<MessageView>>,
    /// Links that are cut.
    pub cuts: Vec<(Node, Node)>,
    /// The producer.
    pub producer: Rc<ProducerView>,
    /// The consumer.
    pub consumer: Rc<ConsumerView>,
    /// The consumer group.
    pub group: Option<Rc<GroupView>>,
    /// The controllers, if there are several.
    pub controllers: Vec<ControllerView>,
    /// The offsets that any log may reach in this run, so that the axis needs no change.
    pub span: Span,
    /// The offsets around which something ends at any time in this run.
    pub focus: Vec<Span>,
    /// The offsets around which something ends at this moment.
    pub near: Vec<Span>,
    /// The first offset that the reader wants to see, if it was chosen.
    pub pan: Option<u32>,
}

/// One of several controllers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ControllerView {
    /// Its id.
    pub id: u8,
    /// Whether its process runs.
    pub is_up: bool,
    /// Whether it is the active one.
    pub is_active: bool,
    /// Whether it has a vote.
    pub votes: bool,
}

/// Offsets `[from, to)`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Span {
    /// The first.
    pub from: u32,
    /// The exclusive end.
    pub to: u32,
}

impl Span {
    /// How many offsets.
    #[must_use]
    pub fn len(self) -> u32 {
        self.to.saturating_sub(self.from)
    }

    /// Whether there are none.
    #[must_use]
    pub fn is_empty(self) -> bool {
        self.len() == 0
    }
}

/// A partition as the controller has it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PartitionView {
    /// Its index.
    pub id: u16,
    /// Its name, `orders-0`.
    pub name: Rc<str>,
    /// The leader.
    pub leader: Option<u8>,
    /// The leader epoch.
    pub epoch: u32,
    /// The ISR.
    pub isr: Vec<u8>,
    /// The ELR.
    pub elr: Vec<u8>,
    /// Every replica.
    pub replicas: Vec<u8>,
    /// `min.insync.replicas`
    pub min_isr: u8,
    /// The epoch that gets the first hue.
    pub first_epoch: u32,
    /// Where logs part or records are missing.
    pub guide: Option<Guide>,
}

/// A line at an offset that runs through all lanes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Guide {
    /// The first offset concerned.
    pub offset: u32,
    /// What is wrong from there on.
    pub kind: GuideKind,
}

/// What is wrong from an offset on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum GuideKind {
    /// Acknowledged records are lost.
    Lost,
    /// Two logs hold different records.
    Differs,
}

/// A broker.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct BrokerView {
    /// Its id.
    pub id: u8,
    /// Its process.
    pub process: ProcessView,
    /// What the controller calls it where it doesn't count on it.
    pub fenced: Option<Label>,
    /// Extra ms each way.
    pub slow: u64,
    /// Its copies, by partition.
    pub lanes: Vec<Rc<LaneView>>,
}

/// The state of a process.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ProcessView {
    /// It runs.
    Running,
    /// It starts.
    Starting,
    /// It is about to stop.
    ShuttingDown,
    /// It was stopped in order.
    Stopped,
    /// It was killed.
    Crashed,
    /// Its machine has no power.
    NoPower,
    /// It is suspended.
    Frozen,
    /// It is down, with a full disk.
    DiskFull,
    /// It is down, with a failed disk.
    DiskFailed,
}

impl ProcessView {
    /// Whether there is no process.
    #[must_use]
    pub fn is_down(self) -> bool {
        matches!(
            self,
            ProcessView::Stopped
                | ProcessView::Crashed
                | ProcessView::NoPower
                | ProcessView::DiskFull
                | ProcessView::DiskFailed
        )
    }
}

/// What a copy is at the moment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RoleView {
    /// Its broker is down.
    Down,
    /// It leads.
    Leader,
    /// The controller chose it, and it does not know yet.
    Elected,
    /// It believes that it leads; the controller has somebody else.
    StaleLeader,
    /// It follows this broker.
    Follower(Option<u8>),
    /// It asks where to cut before it follows.
    Asking(u8),
    /// It follows this leader, and the consumer reads from it.
    ReadReplica(u8),
    /// It catches up with this leader at so many records per minute.
    Throttled(u8, u32),
    /// Its log directory has failed.
    Offline,
    /// It was fenced and waits for metadata.
    Failed,
    /// No metadata has reached it.
    Idle,
}

/// Where a copy stands in the controller's sets.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MembershipView {
    /// In the ISR.
    Isr,
    /// In the ELR.
    Elr,
    /// In neither.
    Outside,
}

/// One copy of a partition.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LaneView {
    /// Whose.
    pub broker: u8,
    /// Of which partition.
    pub partition: u16,
    /// Its partition's name.
    pub name: Rc<str>,
    /// Its role.
    pub role: RoleView,
    /// Its membership.
    pub membership: MembershipView,
    /// The leader epoch it knows.
    pub epoch: u32,
    /// The epoch that gets the first hue.
    pub first_epoch: u32,
    /// The first offset.
    pub start: u32,
    /// Log end offset.
    pub leo: u32,
    /// High watermark as this copy knows it.
    pub hw: u32,
    /// Offsets below it are on disk.
    pub disk: u32,
    /// Where LEO was before the last step, if it moved.
    pub leo_before: Option<u32>,
    /// Where the high watermark was before the last step, if it moved.
    pub hw_before: Option<u32>,
    /// The log as runs.
    pub runs: Vec<CellRun>,
    /// The records that are looked at one by one, ghosts included.
    pub cells: Vec<Cell>,
    /// What is left of removed records behind the log's end.
    pub ghosts: Vec<Ghosts>,
    /// The epoch cache; `None` where the rules know none.
    pub epochs: Option<Vec<EpochRow>>,
    /// Fetches that wait at this leader, by follower, with their offsets.
    pub parked: Vec<(u8, u32)>,
}

/// Neighbouring records that look the same.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CellRun {
    /// Which offsets.
    pub span: Span,
    /// Their epoch.
    pub epoch: u32,
    /// Whether they are committed, even if this copy does not know it yet.
    pub committed: bool,
}

/// What became of a record in one copy.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fate {
    /// It is there.
    Here,
    /// It was cut or taken by a power cut, and no promise was broken by that (yet).
    Cut,
    /// It is gone although it was acknowledged.
    Lost,
}

/// Neighbouring ghosts of one fate.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Ghosts {
    /// Which offsets.
    pub span: Span,
    /// What became of their records.
    pub fate: Fate,
}

/// One record, or what is left of it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Cell {
    /// Its offset.
    pub offset: u32,
    /// Its name.
    pub name: Rc<str>,
    /// Its epoch.
    pub epoch: u32,
    /// Whether it is committed, even if this copy does not know it yet.
    pub committed: bool,
    /// Whether it is known to be on disk.
    pub on_disk: bool,
    /// What became of it.
    pub fate: Fate,
    /// Whether an acknowledged record was lost here before this one came.
    pub scar: bool,
    /// Whether it came or went in the last step.
    pub fresh: bool,
}

/// One line of the epoch cache.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct EpochRow {
    /// The epoch.
    pub epoch: u32,
    /// Its offsets in this log; may be empty.
    pub span: Span,
}

/// A message under way.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MessageView {
    /// Its number.
    pub id: u32,
    /// Who sent it.
    pub from: Node,
    /// Whom it is for.
    pub to: Node,
    /// When it was sent.
    pub sent: u64,
    /// When it arrives.
    pub due: u64,
    /// Whether it answers another one.
    pub shape: MessageShape,
    /// What it says.
    pub word: MessageWord,
    /// The epoch of its records, for the hue.
    pub epoch: Option<u32>,
}

/// What a message looks like.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MessageShape {
    /// It asks.
    Request,
    /// It answers.
    Answer,
    /// It answers with an error.
    Refusal,
    /// It carries metadata.
    Metadata,
}

/// What became of a batch, as the producer knows it, and whether that was true.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum BatchState {
    /// No answer yet.
    Pending,
    /// Acknowledged.
    Acked,
    /// Nothing was appended.
    Refused(&'static str),
    /// It may or may not exist.
    Unknown(&'static str),
    /// Acknowledged and lost.
    Lost,
}

/// A produced batch.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct BatchView {
    /// Its name.
    pub name: Rc<str>,
    /// How many records.
    pub count: u32,
    /// `acks=…`
    pub acks: Acks,
    /// What became of it.
    pub state: BatchState,
}

/// The producer.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ProducerView {
    /// What it produced last, newest first; at most three.
    pub batches: Vec<BatchView>,
    /// How many lost batches there are in all.
    pub lost: u32,
}

/// The consumer.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ConsumerView {
    /// The next offset it asks for; `None` before it starts.
    pub position: Option<u32>,
    /// The names of what it read last, oldest first; at most four.
    pub read: Vec<Rc<str>>,
}

/// The consumer group.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct GroupView {
    /// Its consumers that run.
    pub running: Vec<u8>,
    /// How far it is in each partition that somebody leads.
    pub lanes: Vec<GroupLane>,
}

/// How far the group is in a partition.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct GroupLane {
    /// Which partition.
    pub partition: u16,
    /// Who reads it.
    pub reader: Option<u8>,
    /// The next offset that is read.
    pub position: u32,
    /// Where the group would begin again.
    pub committed: Option<u32>,
    /// Everything before it was done outside.
    pub effect: u32,
    /// What was done with the records that are looked at one by one.
    pub work: Vec<WorkCell>,
}

/// What was done with one record outside.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct WorkCell {
    /// Its offset.
    pub offset: u32,
    /// What was done.
    pub state: WorkView,
}

/// What a group did outside with a record that it has read.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WorkView {
    /// Somebody is at it, or will be.
    InHand,
    /// The work was done so many times.
    Done(u32),
    /// It was committed and nobody will do it.
    Never,
}
