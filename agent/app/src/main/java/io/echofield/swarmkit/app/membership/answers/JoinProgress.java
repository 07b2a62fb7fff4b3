package io.echofield.swarmkit.app.membership.answers;

import java.util.List;

/** The answer of {@code join.progress}: the links that a running {@code join} tries. */
public record JoinProgress(List<Attempt> links) {
  /** The state of one link. */
  public record Attempt(String address, String state, String reason, boolean slow) {}
}
