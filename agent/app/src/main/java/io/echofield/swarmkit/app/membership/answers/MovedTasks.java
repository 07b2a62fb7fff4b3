package io.echofield.swarmkit.app.membership.answers;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import java.util.List;
import java.util.Optional;

/**
 * What happened to a node's tasks and broker accounts when it entered another swarm.
 *
 * @param archive the archived data folder with the node's earlier tasks, if any
 * @param tasksKept the number of open tasks carried over to the new swarm
 * @param accountsKept the broker accounts that still work; empty after an open swarm
 * @param accountsRemoved the broker accounts that were removed, because a recovery file had them
 */
public record MovedTasks(
    Optional<String> archive,
    int tasksKept,
    List<String> accountsKept,
    List<String> accountsRemoved)
    implements Inlined {}
