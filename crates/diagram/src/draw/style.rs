//! The names that the style sheet knows shapes by.
//!
//! In a shape a name is one byte; only who writes the shape out needs the text.

macro_rules! styles {
    ($($style:ident = $name:literal;)*) => {
        /// A name that a shape has for the style sheet.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum Style {
            /// No name: it is left out.
            None,
            $($style,)*
        }

        const NAMES: &[&str] = &["", $($name,)*];
    };
}

styles! {
    Alarm = "alarm";
    Answer = "answer";
    Ask = "ask";
    Asked = "asked";
    Axis = "axis";
    AxisPart = "axis-part";
    Bold = "b";
    Box = "box";
    Broker = "broker";
    Cell = "cell";
    Client = "client";
    Consumer = "consumer";
    Crown = "crown";
    Cut = "cut";
    CutLink = "cut-link";
    CutMark = "cut-mark";
    CutsPart = "cuts-part";
    Digits = "m";
    Differs = "differs";
    Disk = "disk";
    Dock = "dock";
    Dotted = "dotted";
    Down = "down";
    E0 = "e0";
    E1 = "e1";
    E2 = "e2";
    E3 = "e3";
    Elr = "elr";
    Epoch = "epoch";
    EpochText = "epoch-text";
    Epochs = "epochs";
    Flag = "flag";
    FlagHw = "flag-hw";
    FlagLeo = "flag-leo";
    FlagText = "flag-text";
    Fly = "fly";
    Fresh = "fresh";
    Ghost = "ghost";
    Glyph = "glyph";
    Good = "good";
    Guide = "guide";
    GuidePart = "guide-part";
    Hatched = "hatched";
    Head = "head";
    Hit = "hit";
    Hw = "hw";
    IsDown = "is-down";
    Isr = "isr";
    Lane = "lane";
    Legend = "legend";
    Leo = "leo";
    Lost = "lost";
    Map = "map";
    Changed = "changed";
    MapWindow = "map-window";
    Metadata = "metadata";
    Moved = "moved";
    Msg = "msg";
    Name = "name";
    Open = "open";
    Outside = "outside";
    Pill = "pill";
    PillText = "pill-text";
    Pills = "pills";
    Record = "c";
    Plain = "plain";
    Producer = "producer";
    Refusal = "refusal";
    Refused = "refused";
    Role = "role";
    Scar = "scar";
    Small = "s";
    Solid = "solid";
    Standing = "standing";
    Strike = "strike";
    Text = "t";
    Touch = "touch";
    Track = "track";
    TrackLine = "track-line";
    Tracks = "tracks";
    Trail = "trail";
    Wait = "wait";
    Waiting = "waiting";
    WaitingPart = "waiting-part";
    WaitingText = "waiting-text";
    Weave = "weave";
    // The prefix keeps the diagram's classes apart from those of the page around it.
    Diagram = "diagram";
    Bad = "d-bad";
    Badge = "d-badge";
    BadgeIcon = "d-badge-icon";
    Card = "d-card";
    Committed = "d-committed";
    Corner = "d-corner";
    Eligible = "d-eligible";
    Fold = "d-fold";
    Healthy = "d-healthy";
    Knob = "d-knob";
    Leader = "d-leader";
    Link = "d-link";
    Menu = "d-menu";
    Note = "d-note";
    Off = "d-off";
    Packet = "d-packet";
    Peer = "d-peer";
    Pointer = "d-pointer";
    Power = "d-power";
    PowerIcon = "d-power-icon";
    Quorum = "d-quorum";
    Frozen = "d-frozen";
    Region = "d-region";
    Row = "d-row";
    Slash = "d-slash";
    Slide = "d-slide";
    Strong = "d-strong";
    Tile = "d-tile";
    Title = "d-title";
    Truncated = "d-truncated";
    Uncommitted = "d-uncommitted";
    Watermark = "d-watermark";
    Arrow = "d-arrow";
    Chevron = "d-chevron";
    Rack = "d-rack";
    Segment = "d-segment";
    Stalled = "d-stalled";
    Tombstone = "d-tombstone";
    Bar = "d-bar";
    BarTrack = "d-bar-track";
    Gauge = "d-gauge";
    Aborted = "d-aborted";
    Marker = "d-marker";
    Application = "d-application";
    Cluster = "d-cluster";
    Icon = "d-icon";
    Ring = "d-ring";
}

impl Style {
    /// The name as the style sheet has it.
    #[must_use]
    pub fn name(self) -> &'static str {
        NAMES[self as usize]
    }
}
