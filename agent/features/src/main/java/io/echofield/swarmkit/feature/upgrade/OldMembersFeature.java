package io.echofield.swarmkit.feature.upgrade;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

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
    if (!node.isLive()) {
      return List.of();
    }
    OldMembers members = node.client().query(OldMembers::of);
    Map<Author, String> signed = members.needsSignedVersions() ? signedVersions() : Map.of();
    return members.problem(signed).stream().toList();
  }

  /** Returns none while the ledger is being indexed, because the status must not wait for that. */
  private Map<Author, String> signedVersions() {
    Map<Author, String> versions = new HashMap<>();
    if (node.client().query(core -> core.ledger().index().advanceAll())) {
      node.records()
          .current(Installations.TYPE)
          .forEach(one -> versions.put(one.author(), one.value().getVersion()));
    }
    return versions;
  }
}
