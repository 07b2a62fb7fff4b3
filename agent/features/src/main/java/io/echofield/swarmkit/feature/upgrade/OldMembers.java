package io.echofield.swarmkit.feature.upgrade;

import io.echofield.swarmkit.core.health.OldestRelease;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.text.NaturalOrder;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.feature.FeatureContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The other members that may run a release below {@link OldestRelease#VERSION}.
 *
 * <p>A member's reported version is missing if only drives reach it, and outdated if only a radio
 * has since its upgrade. The version that it has signed in the ledger then applies.
 */
record OldMembers(List<Candidate> candidates) {
  /**
   * A member whose reported version is too old or empty.
   *
   * @param isCurrent whether the member is sending that version now
   */
  record Candidate(Author author, String name, String reported, boolean isCurrent) {}

  /** Returns the version of each member that is too old. Do not call on the driver thread. */
  static SortedMap<String, String> find(FeatureContext node) {
    OldMembers members = node.client().query(OldMembers::of);
    Map<Author, String> signed = new HashMap<>();
    // The status must not wait while the ledger is being indexed.
    if (members.candidates.stream().anyMatch(one -> !one.isCurrent())
        && node.client().query(core -> core.ledger().index().advanceAll())) {
      node.records()
          .current(Installations.TYPE)
          .forEach(one -> signed.put(one.author(), one.value().getVersion()));
    }
    return members.versionByName(signed);
  }

  /** Collects what the members have last reported. Call on the driver thread. */
  static OldMembers of(SwarmNode core) {
    Stream<Author> members =
        core.roster().isOpen()
            ? core.board().peers().stream().map(Peer::author)
            : core.roster().members().stream().map(member -> member.author());
    return new OldMembers(
        members
            .filter(member -> !member.equals(core.self()))
            .flatMap(member -> candidate(core, member).stream())
            .toList());
  }

  private static Optional<Candidate> candidate(SwarmNode core, Author member) {
    String reported = core.board().peer(member).map(Peer::version).orElse("");
    if (!reported.isEmpty() && !OldestRelease.isBelow(reported)) {
      return Optional.empty();
    }
    boolean isCurrent =
        !reported.isEmpty() && core.hopTo(member, link -> !core.isRadio(link)).isPresent();
    return Optional.of(new Candidate(member, core.nameOf(member), reported, isCurrent));
  }

  SortedMap<String, String> versionByName(Map<Author, String> signedVersions) {
    SortedMap<String, String> versionByName = new TreeMap<>(NaturalOrder.NAMES);
    for (Candidate one : candidates) {
      String version =
          one.isCurrent()
              ? one.reported()
              : signedVersions.getOrDefault(one.author(), one.reported());
      if (OldestRelease.isBelow(version)) {
        versionByName.put(one.name(), version);
      }
    }
    return versionByName;
  }

  /** Returns one problem for all these members; empty if there is none. */
  static Optional<Reason> problem(SortedMap<String, String> versionByName) {
    if (versionByName.isEmpty()) {
      return Optional.empty();
    }
    List<String> names = List.copyOf(versionByName.keySet());
    List<String> machines =
        names.stream().map(name -> name + " (" + versionByName.get(name) + ")").toList();
    return Optional.of(
        UpgradeProblem.RELEASE_TOO_OLD.reason().with("members", names).with("machines", machines));
  }
}
