package io.echofield.swarmkit.app.membership.answers;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import java.util.Optional;

/**
 * What happened to a node's tasks when it entered another swarm.
 *
 * @param archive the data folder with its earlier tasks, if it had any
 * @param tasksKept the number of open tasks that moved with it
 */
public record MovedTasks(Optional<String> archive, int tasksKept) implements Inlined {}
