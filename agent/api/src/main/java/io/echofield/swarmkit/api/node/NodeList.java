package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.problem.ProblemRow;
import java.util.List;
import java.util.Optional;

/**
 * The answer of {@code node.list}.
 *
 * @param nodes this node, then its peers
 * @param problems the names that several nodes share, if there are any
 */
public record NodeList(List<NodeRow> nodes, Optional<List<ProblemRow.WithCommand>> problems) {}
