package io.echofield.swarmkit.feature.upgrade;

import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import java.util.List;

/**
 * Shows {@link OldMembers} as a problem. It only warns, because a van can relay a false version.
 */
final class OldMembersFeature implements Feature {
  private final FeatureContext node;

  OldMembersFeature(FeatureContext node) {
    this.node = node;
  }

  @Override
  public List<Reason> problems() {
    return node.isLive() ? OldMembers.problem(OldMembers.find(node)).stream().toList() : List.of();
  }
}
