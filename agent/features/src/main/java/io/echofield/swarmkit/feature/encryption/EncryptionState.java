package io.echofield.swarmkit.feature.encryption;

import io.echofield.swarmkit.api.node.PolledMember;
import java.util.List;

/**
 * The answer of {@code swarm.encrypt}.
 *
 * @param waitingFor the members that have not answered
 */
public record EncryptionState(boolean encrypted, List<PolledMember> waitingFor) {}
