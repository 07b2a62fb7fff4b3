package io.echofield.swarmkit.tools.doctor;

import io.echofield.swarmkit.api.node.NodeRow;
import java.util.List;

/** Names the consent that a machine which comes and goes lacks, because only a login can add it. */
public final class StationDiagnoses {
  /** A word for {@code config accept}, and what operators cannot do without it. */
  private record Grant(String word, String ability) {
    boolean isIn(List<String> accepted) {
      String kind = word.split("=", 2)[0];
      return accepted.stream().anyMatch(one -> one.split("=", 2)[0].equals(kind));
    }
  }

  private static final List<Grant> GRANTS =
      List.of(
          new Grant("upgrades=KEY", "upgrade it"),
          new Grant("scripts", "run commands or share scripts"),
          new Grant("orders", "restart or reboot it"),
          new Grant("files=/srv/echofield", "move files or share a source"),
          new Grant("nearby", "reach it by van"),
          new Grant("drives", "fill a USB drive without a keyboard"));

  private StationDiagnoses() {}

  /** Returns nothing for a machine that is always online. */
  public static List<Diagnosis> of(NodeRow.Profile profile, boolean comesAndGoes) {
    if (!comesAndGoes || profile.accepts().isEmpty()) {
      return List.of();
    }
    List<Grant> missing =
        GRANTS.stream().filter(grant -> !grant.isIn(profile.accepts().get())).toList();
    if (missing.isEmpty()) {
      return List.of(Diagnosis.ok("consent", "operators can manage it without a login"));
    }
    return missing.stream()
        .map(
            grant ->
                Diagnosis.note(
                    "consent",
                    "without a login, nobody can " + grant.ability(),
                    "if you will need that, accept it before the machine leaves",
                    "sudo echofield config accept " + grant.word()))
        .toList();
  }
}
