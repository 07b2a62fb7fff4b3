package io.echofield.swarmkit.feature.upgrade;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The answer of {@code upgrade.installations}: the machines with a current record of their
 * packages.
 *
 * @param tooOld the version of each member below the oldest supported release, by name
 */
public record InstallationList(List<Installed> machines, Map<String, String> tooOld) {
  public static final String CALL = "upgrade.installations";

  /** The packages of one machine. */
  public record Installed(String node, List<String> packages) {}

  public Optional<List<String>> packagesOf(String node) {
    return machines.stream()
        .filter(one -> one.node.equals(node))
        .map(Installed::packages)
        .findFirst();
  }
}
