//! The labels of the playground: its outcome, picture, controls and menus.

macro_rules! playground_labels {
    ($next:ident $($rest:ident)*; $($before:tt)*) => { $next! { $($rest)*; $($before)*

    /// The page's subtitle.
    Tagline;
    /// Names the language switch.
    Language;

    /// The heading of an outcome.
    OutcomeTitle;
    /// A remark on it: ended early.
    RemarkEndedEarly;
    /// A remark on it: steps skipped.
    RemarkDeviated;
    /// A remark on it: replicas diverged.
    RemarkDiverged;
    /// A remark on it: offset commits lost.
    RemarkLostCommits;
    /// A remark on it: stays offline.
    RemarkStaysOffline;
    /// Its count of acknowledged records.
    OutcomeAcknowledged;
    /// Of lost ones.
    OutcomeLost;
    /// Of rejected ones.
    OutcomeRejected;
    /// Of those with an unknown result.
    OutcomeUnknown;
    /// Of duplicated ones.
    OutcomeDuplicated;
    /// Its time without writes.
    OutcomeWithoutWrites;
    /// Its time without a leader.
    OutcomeWithoutLeader;
    /// Stands for settings that are not named.
    TheseSettings;
    /// In place of an all-clear, where the script ended early.
    NoVerdictEndedEarly;
    /// The same, where it went differently.
    NoVerdictDeviated;
    /// The same, where no leader is there to check.
    NoVerdictOffline;
    /// A line about a follower did nothing.
    SkippedNoFollower;
    /// A line about the leader did nothing.
    SkippedNoLeader;

    /// Names the scenario picker.
    Scenario;
    /// A run without a script.
    FreePlay;
    /// The titles of the library, in its order, with ` | ` between them.
    LibraryTitles;
    /// Title of a scenario without one.
    Untitled;

    /// The controller strip.
    Controller;
    /// Leader of the partition.
    Leader;
    /// Follower.
    Follower;
    /// Nobody.
    Nobody;
    /// Leader epoch.
    Epoch;
    /// Offset.
    Offset;
    /// In the ISR.
    InIsr;
    /// In the ELR.
    InElr;
    /// In neither.
    OutOfIsr;
    /// No copy of the partition.
    NoCopy;
    /// Chosen as leader, and not aware of it.
    ElectedLeader;
    /// Believes that it leads.
    StaleLeader;
    /// A follower without a leader.
    NoLeaderToFollow;
    /// A replica without metadata, or a consumer without a partition.
    Idle;
    /// A process that was stopped in order.
    Stopped;
    /// A process that was killed.
    Crashed;
    /// A machine without power.
    NoPower;
    /// A process that starts.
    Starting;
    /// A process that shuts down.
    ShuttingDown;
    /// Fenced by the controller.
    Fenced;
    /// Without a session with ZooKeeper.
    NoSession;
    /// Slow.
    Slow;
    /// A link that is cut.
    LinkCut;
    /// A follower that waits for metadata after an error.
    FetchFailed;
    /// A follower that asks where to cut.
    Asking;

    /// The producer.
    Producer;
    /// The consumer.
    Consumer;
    /// The next offset that a group reads.
    ReadingAt;
    /// The offset that a group has committed.
    CommittedAt;
    /// Nothing produced yet.
    NothingSent;
    /// The consumer isn't there.
    NotReading;
    /// Acknowledged.
    Acked;
    /// Unknown outcome.
    Unknown;
    /// No answer yet.
    Pending;
    /// Acknowledged and lost.
    LostTag;

    /// Legend: committed.
    Committed;
    /// Legend: not committed.
    Uncommitted;
    /// Legend: cut or lost.
    LostRecord;
    /// Legend: cut, and nothing was promised.
    CutRecord;
    /// Legend: on disk.
    OnDisk;
    /// Legend: in the page cache only.
    InPageCache;
    /// Legend: colours.
    HueIsEpoch;
    /// Legend: LEO.
    LeoLegend;
    /// Legend: HW.
    HwLegend;
    /// Legend: a message from or to the controller.
    ControlMessage;
    /// Guide at lost records.
    LostFromHere;
    /// Guide at diverging logs.
    DifferFromHere;

    /// Heading of the now line for screen readers.
    Now;
    /// Nothing has happened.
    NothingYet;
    /// A step in which nothing was noted.
    TimePassed;
    /// What that means.
    TimePassedWhy;
    /// What to do first.
    PressStep;

    /// Transport: step back.
    StepBack;
    /// Transport: play.
    Play;
    /// Transport: pause.
    Pause;
    /// Transport: step.
    Step;
    /// Transport: which steps.
    StepBy;
    /// Meaningful events.
    ByMeaning;
    /// Single events.
    ByEvent;
    /// Fetch rounds.
    ByRound;
    /// Speed.
    Speed;
    /// Scrubber.
    Timeline;

    /// Verdict, nothing broken.
    AllPromisesKept;
    /// Verdict that has not come yet.
    VerdictAhead;
    /// Names the verdict.
    Verdict;
    /// Nothing broken yet.
    SoFarKept;
    /// Names the picture.
    StageTitle;
    /// Jump to it.
    GoThere;

    /// Settings heading.
    Settings;
    /// Number of brokers.
    Brokers;
    /// acks of the produce button.
    AcksForAll;
    /// As the script has it.
    AsScripted;
    /// Back to the scenario's own settings.
    ResetSettings;
    /// Heading of what came out differently.
    Difference;
    /// Nothing.
    NoDifference;

    /// Produce button.
    Produce;
    /// Consumer button.
    StartConsumer;
    /// Heading of actions.
    Act;

    /// Menu: clean stop.
    StopClean;
    /// Menu: crash.
    StopCrash;
    /// Menu: power cut.
    StopPower;
    /// Menu: start.
    Start;
    /// Menu: restart.
    Restart;
    /// Menu: slow.
    MakeSlow;
    /// Menu: fast again.
    MakeFast;
    /// Menu: flush.
    Flush;
    /// Menu: unclean election.
    ElectUnclean;
    /// Menu: close.
    Close;

    /// Branches heading.
    Branches;
    /// The first branch.
    Original;
    /// Undo.
    Undo;

    /// Table view.
    TableView;
    /// Column.
    Broker;
    /// Column.
    Partition;
    /// Column.
    Role;
    /// Column.
    Membership;
    /// Column.
    Log;
    /// Column.
    EpochTable;
    /// Messages under way.
    Messages;
    /// None.
    NoMessages;

    /// Editor heading.
    EditorTitle;
    /// Editor: fine.
    TextIsFine;
    /// Unmet expectations.
    UnmetExpectations;

    } };
}
