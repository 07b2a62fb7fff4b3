package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.problem.ProblemRow;
import java.util.List;
import java.util.Optional;

/**
 * The answer of {@code ack}.
 *
 * @param node the machine's name; empty if several machines are listed in {@code nodes}
 * @param undo the command that withdraws the acknowledgement; empty if that has ended all the
 *     problems
 * @param leftOut the other problems of these machines
 */
public record Acknowledged(
    Optional<String> node,
    Optional<List<String>> nodes,
    Optional<String> until,
    Optional<String> undo,
    List<String> leftOut,
    List<ProblemRow> problems) {}
