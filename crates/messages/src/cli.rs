//! The output of `highwater run` and `highwater explore`, and the errors about output files.

use crate::compose::messages;

messages! {
    // A run
    generation(name, releases) = CliGeneration;
    verdict(text) = CliVerdict;
    failed(source, line, reason) = CliFailed;
    expectations(held, failed, unreached, others) = CliExpectations;
    end(time, digest) = CliEnd;
    progress(done, count) = CliProgress;

    // Files
    output_is_input(file) = CliOutputIsInput;
    folder_exists(folder) = CliFolderExists;

    // A search
    question() = CliQuestion;
    settings() = CliSettings;
    bounds() = CliBounds;
    model() = CliModel;
    disabled_guard() = CliDisabledGuard;
    earlier_search(bounds, states) = CliEarlierSearch;
    violated() = CliViolated;
    exhausted() = CliExhausted;
    limit_hit(limit) = CliLimitHit;
    assumptions() = CliAssumptions;
    fault_tag() = CliFaultTag;
    operation_tag() = CliOperationTag;
    statistics(distinct, generated, depth) = CliStatistics;
    map_legend(faults, records) = CliMapLegend;

    // Counts
    no_fault() = CliNoFault;
    one_fault() = CliOneFault;
    faults(count) = CliFaults;
    one_operation() = CliOneOperation;
    operations(count) = CliOperations;
    one_step() = CliOneStep;
    steps(count) = CliSteps;
    one_state() = CliOneState;
    states(count) = CliStates;

    // The controller quorum
    controller_fails(id) = CliControllerFails;
    controller_times_out(id) = CliControllerTimesOut;
    controller_receives(id) = CliControllerReceives;
    quorum_tolerates(count, tolerated) = CliQuorumTolerates;
    quorum_lost(count, steps) = CliQuorumLost;
    quorum_colocated(count) = CliQuorumColocated;
    quorum_states(count) = CliQuorumStates;
}
