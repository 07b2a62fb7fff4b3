package io.echofield.swarmkit.core.node.claim;

import io.echofield.swarmkit.core.id.Author;

/**
 * A claim on an any-node task, as this node sees it.
 *
 * @param own whether this process holds it
 * @param lost whether an own claim was not renewed in time or was overtaken. Its action runs to the
 *     end, and another node may run the task, too.
 * @param untilWallMillis until when it is valid without a renewal, by this node's wall clock, for
 *     display
 */
public record LeaseView(Author holder, boolean own, boolean lost, long untilWallMillis) {}
