package io.echofield.swarmkit.tools.doctor;

import io.echofield.swarmkit.tools.show.AnswerFields;
import java.util.List;
import java.util.Map;

/** Names what would stop if this machine were lost. */
public final class SoleDiagnoses {
  private static final Map<String, Diagnosis> NOTES =
      Map.of(
          "orders",
          Diagnosis.note(
              "orders",
              "only this machine can give them",
              "make a second machine an operator",
              "echofield swarm operator NODE"),
          "alerts",
          Diagnosis.note(
              "alerts",
              "only this machine sends them, so none reports its loss",
              "set notices.alive here, or notices.to on a second machine",
              "echofield help notices.alive"),
          "meeting",
          Diagnosis.note(
              "meeting place",
              "the members meet only on this machine",
              "let them find each other on site, or share a second address",
              "echofield link share --help"));

  private SoleDiagnoses() {}

  /** Returns a note for each duty that the answer of {@code status} lists. */
  public static List<Diagnosis> of(AnswerFields status) {
    return status.texts("only_here").stream().filter(NOTES::containsKey).map(NOTES::get).toList();
  }
}
