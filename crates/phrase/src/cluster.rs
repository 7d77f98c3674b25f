//! The controls of before.html.

use crate::compose::messages;

messages! {
    title() = ClusterTitle;
    intro() = ClusterIntro;
    input() = ClusterInput;
    check() = ClusterCheck;
    example() = ClusterExample;
    undo_example() = ClusterUndoExample;
    other_examples() = ClusterOtherExamples;
    open_files() = ClusterOpenFiles;
    pasted() = ClusterPasted;
    remove(name) = ClusterRemove;
    too_large(name, megabytes) = ClusterTooLarge;
    unreadable(name) = ClusterUnreadable;
    change() = ClusterChange;
    no_change() = ClusterNoChange;
    reassign() = ClusterReassign;
    set_minimum() = ClusterSetMinimum;
    plan() = ClusterPlan;
    new_value() = ClusterNewValue;
    version() = ClusterVersion;
    racks() = ClusterRacks;
    more_options() = ClusterMoreOptions;
    inherited(setting) = ClusterInherited;
    controllers() = ClusterControllers;
    separate() = ClusterSeparate;
    now() = ClusterNow;
    faults() = ClusterFaults;
    not_given() = ClusterNotGiven;
    input_required() = ClusterInputRequired;
    plan_required() = ClusterPlanRequired;
    minimum_required() = ClusterMinimumRequired;
    node_required() = ClusterNodeRequired;
    until_then(request) = ClusterUntilThen;
    invalid_minimum() = ClusterInvalidMinimum;
    invalid_controllers(found) = ClusterInvalidControllers;
    in_input(error) = ClusterInInput;
    in_plan(error) = ClusterInPlan;
    working() = ClusterWorking;
    done() = ClusterDone;
    cancel() = ClusterCancel;
    cancelled() = ClusterCancelled;
    failed(reason) = ClusterFailed;
    guide_topics() = ClusterGuideTopics;
    guide_answers() = ClusterGuideAnswers;
    guide_others() = ClusterGuideOthers;
    guide_files() = ClusterGuideFiles;
    picture() = ClusterPicture;
    if_fails() = ClusterIfFails;
    if_restarted() = ClusterIfRestarted;
    press_hint() = ClusterPressHint;
    before_change() = ClusterBeforeChange;
    start_all() = ClusterStartAll;
    broker(id) = ClusterBroker;
    rack(name) = ClusterRack;
    rack_controllers(ids) = ClusterRackControllers;
    no_rack() = ClusterNoRack;
    replicas(count) = ClusterReplicas;
    risk_safe() = ClusterRiskSafe;
    risk_unknown() = ClusterRiskUnknown;
    risk_outage() = ClusterRiskOutage;
    risk_loss() = ClusterRiskLoss;
    lagging() = ClusterLagging;
    down() = ClusterDown;
    taken_down() = ClusterTakenDown;
    open_finding() = ClusterOpenFinding;
    open_main_finding() = ClusterOpenMainFinding;
    no_scenario() = ClusterNoScenario;
    partitions() = ClusterPartitions;
    show_more(count) = ClusterShowMore;
    commands() = ClusterCommands;
    copy() = ClusterCopy;
    copy_markdown() = ClusterCopyMarkdown;
    copied() = ClusterCopied;
    not_copied() = ClusterNotCopied;
    download(name) = ClusterDownload;
    check_plan() = ClusterCheckPlan;
    add_output() = ClusterAddOutput;

    // Snapshots and logs
    #[doc(hidden)]
    guide_snapshot() = ClusterGuideSnapshot;
    #[doc(hidden)]
    guide_logs() = ClusterGuideLogs;
}
