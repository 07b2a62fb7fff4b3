package io.echofield.swarmkit.app.membership.answers;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import java.util.List;

/**
 * The machines that tried to log in as members, but were not in this node's roster. The names are
 * their own claims; the HTTP port knows only their keys.
 *
 * @param rejected those that were rejected recently, and are still out of reach
 * @param cameIn those that were admitted because of {@code swarm recover}
 */
public record UnknownMachines(List<String> rejected, List<String> cameIn) implements Inlined {}
