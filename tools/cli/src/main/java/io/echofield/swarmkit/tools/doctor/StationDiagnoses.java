package io.echofield.swarmkit.tools.doctor;

import io.echofield.swarmkit.api.node.NodeRow;
import io.echofield.swarmkit.tools.show.AnswerFields;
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

  /**
   * Whether a machine is a station, also before it has announced its {@code presence}. One that has
   * joined offline gets the shared settings only with its first carrier, after it has left.
   *
   * @param settings the answer to {@code config.show}, with the effective settings
   * @param members the answer to {@code swarm.members}
   */
  public static boolean isStation(AnswerFields settings, AnswerFields members) {
    List<AnswerFields> rows = members.docs("members");
    boolean hasNeverHeardAnother =
        rows.stream().anyMatch(row -> row.flag("self") && !row.flag("authority"))
            && rows.size() > 1
            && rows.stream().noneMatch(row -> !row.flag("self") && row.has("heard_ms"));
    return hasNeverHeardAnother
        || settings.docs("settings").stream()
            .anyMatch(one ->
                one.text("setting").equals("presence") && !one.text("value").equals("always"));
  }

  /** Returns nothing for a machine that is always online. */
  public static List<Diagnosis> of(NodeRow.Profile profile, boolean isStation) {
    if (!isStation || profile.accepts().isEmpty()) {
      return List.of();
    }
    List<Grant> missing =
        GRANTS.stream().filter(grant -> !grant.isIn(profile.accepts().get())).toList();
    if (missing.isEmpty()) {
      return List.of(Diagnosis.ok("consent", "operators can manage it without a login"));
    }
    return missing.stream()
        .map(grant ->
            Diagnosis.note(
                "consent",
                "without a login, nobody can " + grant.ability(),
                "if you will need that, accept it before the machine leaves",
                "sudo echofield config accept " + grant.word()))
        .toList();
  }
}
