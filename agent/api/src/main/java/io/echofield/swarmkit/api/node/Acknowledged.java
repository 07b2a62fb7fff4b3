package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.problem.ProblemRow;
import java.util.List;
import java.util.Optional;

/**
 * The answer of {@code ack}.
 *
 * @param node the machine, if there is only one; else there are {@code nodes}
 * @param undo the command that withdraws the acknowledgement
 * @param leftOut the other problems of these machines
 */
public record Acknowledged(
    Optional<String> node,
    Optional<List<String>> nodes,
    Optional<String> until,
    Optional<String> undo,
    List<String> leftOut,
    List<ProblemRow> problems) {}
