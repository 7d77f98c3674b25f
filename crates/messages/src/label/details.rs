//! The labels of the detailed view and of the answers about a run.

macro_rules! details_labels {
    ($next:ident $($rest:ident)*; $($before:tt)*) => { $next! { $($rest)*; $($before)*

    /// About heading.
    AboutRun;
    /// Digest.
    Digest;
    /// This scenario was played on a real cluster; Kafka's version follows.
    PlayedOnKafka;
    /// Keys heading.
    Keys;
    /// What the space bar does.
    KeyPlay;
    /// What the arrows to the sides do.
    KeyStep;
    /// What the same arrows do with Shift.
    KeyEvent;
    /// What Home and End do.
    KeyEnds;
    /// What the arrows up and down do.
    KeyBrokers;
    /// What Enter does on a broker.
    KeyMenu;
    /// What letters do to the chosen broker.
    KeyActs;
    /// What the signs for more and less do.
    KeySpeed;
    /// What Escape does.
    KeyClose;
    /// Key help: goes to a broker.
    KeyBroker;
    /// A scenario's text did not arrive.
    NotFetched;
    /// Of a link: it is not as it was made.
    LinkDamaged;
    /// Of a part of a link: nothing stands in its place.
    LeftOut;
    /// Heading of the search for the least that must go wrong.
    BreakIt;
    /// What that is.
    BreakItHint;
    /// Names the choice of what shall not happen.
    WhatBreaks;
    /// Names the choice of the budget.
    HowManyFaults;
    /// Starts it.
    Search;
    /// Ends it.
    CancelSearch;
    /// Plays what was found.
    PlaySchedule;
    /// Heading of the assumptions.
    TakenForGranted;
    /// Heading of the map of settings.
    SafetyMap;
    /// What its figures are.
    MapHint;
    /// Heading of the protocol's guards.
    Lab;
    /// What can be done with them.
    LabHint;
    /// Searches with a guard in force.
    WithGuard;
    /// Searches with it off.
    WithoutGuard;
    /// Heading of line numbers.
    LineNumber;
    /// Heading of what was expected.
    Expected;
    /// Heading of what was found.
    FoundInstead;
    /// Heading of what a guard says.
    Guard;
    /// Heading of where it comes from.
    Origin;

    /// Heading of Kafka's metrics.
    Metrics;
    /// What is compared there, and what is left out.
    MetricsHint;
    /// Heading of their names.
    Metric;
    /// Heading of where they are read.
    ReadAt;
    /// Heading of their values a step ago.
    Was;
    /// Heading of their values.
    IsNow;
    /// Heading of the difference.
    Change;
    /// Name of a plot: for how long the oldest record is under way in a group's application.
    OldestInFlight;
    /// Name of a plot: for how long the oldest write has had no answer.
    OldestUnanswered;

    /// Heading of what can be asked.
    Ask;
    /// Asks why something happened.
    AskWhy;
    /// Asks which single fault would lose a record.
    AskDanger;
    /// Asks what became of each record.
    AskRecords;
    /// Asks what brokers are and know.
    AskInspect;
    /// Asks for the same script under other rules.
    AskCompare;
    /// Asks what each guard of the protocol is there for.
    AskGuards;
    /// Heading of an answer.
    Answer;
    /// An answer is on its way.
    AnswerComes;
    /// There is no answer.
    NoAnswer;
    /// There is none because the run could not be made again.
    RunLost;

    /// Heading of a question to the reader.
    Predict;
    /// The reader's answer was right.
    PredictedRight;
    /// The reader wants no question.
    PredictSkip;
    /// Gives the answer that is set.
    PredictThis;
    /// An answer: it is lost.
    IsLost;
    /// An answer: it is not lost.
    IsNotLost;
    /// The answer comes later.
    PredictWait;

    // Signs of the picture.
    /// Legend: the row with the epoch cache.
    EpochRowLegend;
    /// Legend: records that share few pixels.
    GapLegend;
    /// Legend: where a flag came from.
    MovedLegend;
    /// Legend: lines of requests and answers.
    TrackLegend;
    /// The slider that moves along a long log.
    LookAt;
    /// The button that looks at the ends again.
    LookAtEnds;
    /// Heading of what one fault would cost.
    Danger;
    /// Heading of faults.
    DangerFault;
    /// Heading of what a fault breaks.
    DangerLost;
    /// Heading of whether writes are taken after a fault.
    DangerWrites;
    /// Heading of when one fault would have been enough.
    DangerWindows;
    /// Where a window begins.
    WindowFrom;
    /// Where a window ends.
    WindowTo;
    /// Heading of faults that open a window.
    WindowFault;
    /// Asks about everything.
    WholeCluster;
    /// Names the table of faults.
    DangerTable;

    /// Heading of runs side by side.
    Compare;
    /// Names the table of what differs.
    CompareTable;
    /// At this moment all columns are alike.
    NothingDiffers;
    /// Heading of what is compared.
    CompareRow;

    /// A process that runs.
    Running;
    /// Heading of a process.
    Process;
    /// Unfenced, as the controller has it.
    Active;
    /// A controller that has no vote.
    Observer;
    /// A broker epoch.
    BrokerEpoch;
    /// A leader epoch.
    LeaderEpoch;
    /// A partition epoch.
    PartitionEpoch;
    /// How far the metadata was applied.
    MetadataOffset;
    /// When the controller last heard a broker.
    LastHeard;
    /// Heading of what the controller has.
    AtController;
    /// Heading of what the leader has.
    AtLeader;
    /// The checkpointed high watermark.
    HwOnDisk;
    /// Up to where the log is on disk.
    FlushedUpTo;
    /// Where the log begins.
    LogStart;
    /// Names the table of what a leader knows.
    FollowersSeen;
    /// Heading of log ends that a leader knows.
    KnownLeo;
    /// Heading of log ends as they are.
    RealLeo;
    /// Heading of when a follower was last caught up.
    CaughtUp;
    /// Not once.
    Never;
    /// Names the table of what waits.
    Waiting;
    /// Heading of how long it waits.
    WaitsUntil;
    /// Asks why a high watermark is where it is.
    AskWhyHw;
    /// Names the table of copies.
    Copies;
    /// Names the picture of what signs mean.
    Signs;
    /// Names the text of a run.
    RunAsText;
    /// A run that has no such text.
    RunNoText;

    } };
}
