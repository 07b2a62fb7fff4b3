package io.echofield.swarmkit.tools.doctor;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.node.NodeStatus;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.util.List;
import java.util.Map;

/** Reports the functions for which this machine is a single point of failure. */
public final class SoleDiagnoses {
  private static final Map<String, Diagnosis> NOTE_BY_DUTY =
      Map.of(
          "orders",
          Diagnosis.note(
              "orders",
              "only this machine can give orders",
              "make a second machine an operator",
              "echofield swarm operator NODE"),
          "alerts",
          Diagnosis.note(
              "alerts",
              "only this machine sends them, so no alert is sent if it fails",
              "set notices.alive here, or notices.to on a second machine",
              "echofield help notices.alive"),
          "meeting",
          Diagnosis.note(
              "meeting place",
              "members on different networks meet only here",
              "share the address of a standby, or a DNS name that you can move",
              "echofield link share --help"));

  private SoleDiagnoses() {}

  /** Returns a note for each role that only this machine performs, according to {@code status}. */
  public static List<Diagnosis> of(AnswerFields status, AgentCalls agent) {
    return status.as(NodeStatus.Standing.class).onlyHere().orElse(List.of()).stream()
        .filter(duty ->
            NOTE_BY_DUTY.containsKey(duty) && !(duty.equals("meeting") && hasStandby(agent)))
        .map(NOTE_BY_DUTY::get)
        .toList();
  }

  private static boolean hasStandby(AgentCalls agent) {
    return !AnswerFields.of(agent, "link.shared").texts("urls").isEmpty();
  }
}
