package io.echofield.swarmkit.app.membership.answers;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import java.util.Optional;

/**
 * What happened to a node's tasks when it entered another swarm.
 *
 * @param archive the archived data folder with the node's earlier tasks, if any
 * @param tasksKept the number of open tasks carried over to the new swarm
 */
public record MovedTasks(Optional<String> archive, int tasksKept) implements Inlined {}
