package io.echofield.swarmkit.core.node.claim;

import io.echofield.swarmkit.core.id.Author;

/**
 * A claim on an any-node task, as this node sees it.
 *
 * @param own whether this process holds the claim
 * @param lost whether this node's claim expired or was superseded. Its action runs to the end, and
 *     another node may run the task, too.
 * @param untilWallMillis when the claim expires unless renewed, by this node's wall clock; for
 *     display only
 */
public record LeaseView(Author holder, boolean own, boolean lost, long untilWallMillis) {}
