package io.echofield.swarmkit.tools.cli.transfer;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.health.ReadingText;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.core.time.HybridClock;
import io.echofield.swarmkit.feature.transfer.answers.TaskOutput;
import io.echofield.swarmkit.feature.transfer.answers.TransferRow;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.HintPrinter;
import io.echofield.swarmkit.tools.doctor.AgentDiagnoses;
import io.echofield.swarmkit.tools.doctor.Diagnosis;
import io.echofield.swarmkit.tools.doctor.RootCauses;
import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.DoctorFormatter;
import io.echofield.swarmkit.tools.show.TimeText;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Diagnoses another machine from its agent's answers, as {@code doctor} does locally. */
public final class RemoteDoctor {
  private RemoteDoctor() {}

  /** Fetches and prints the diagnosis of a node, and returns the exit code. */
  public static int run(Globals globals, String node) {
    try (Fetch fetch = new Fetch(globals, new TransferOptions())) {
      // The task needs at least one parameter to count as a transfer.
      return fetch.run(
          TransferKind.DOCTOR, node, Map.of("format", "json"), output -> print(globals, output));
    }
  }

  static int print(Globals globals, TaskOutput output) {
    String node = output.node().orElse("");
    AnswerFields report;
    try {
      report = new AnswerFields(JSON.std.mapFrom(output.text()));
    } catch (IOException e) {
      throw new Failure(Exit.FAILED, "the report of " + node + " is damaged", "", e);
    }
    Map<String, AnswerFields> answers = new TreeMap<>();
    report.fields().keySet().forEach(call -> answers.put(call, report.doc(call)));
    Instant asked = TimeText.parse(output.transfer().map(TransferRow::created).orElse(""));
    long requestMillis = asked == null ? 0 : asked.toEpochMilli();
    List<Diagnosis> diagnoses =
        RootCauses.demoteConsequences(
            AgentDiagnoses.of(answers, report.number("time")).stream()
                .map(diagnosis ->
                    checkClock(
                        diagnosis,
                        report.number("time"),
                        requestMillis,
                        System.currentTimeMillis()))
                .toList());
    Row document = Documents.of("doctor").with("node", node).with("running", true);
    if (diagnoses.stream().anyMatch(diagnosis -> !diagnosis.command().isEmpty())) {
      HintPrinter.print(globals, List.of("The commands below are for " + node + "."));
    }
    ApiAnswer answer = Diagnosis.answer(document, diagnoses);
    return AnswerPrinter.print(globals, answer, "exams", DoctorFormatter::lines);
  }

  /**
   * Corrects the clock diagnosis using the report's timestamp. A machine with only one peer cannot
   * detect that its clock is off.
   */
  static Diagnosis checkClock(
      Diagnosis diagnosis, long reportMillis, long requestMillis, long nowMillis) {
    long aheadMillis = reportMillis - Math.min(nowMillis, Math.max(requestMillis, reportMillis));
    return diagnosis.what().equals("clock")
            && diagnosis.verdict() == Diagnosis.Verdict.OK
            && Math.abs(aheadMillis) > HybridClock.AHEAD_MAX_MILLIS
        ? Diagnosis.fix(
            diagnosis.what(),
            "is " + ReadingText.clockOffset(aheadMillis) + ", compared with this machine",
            "correct whichever clock is wrong",
            "sudo timedatectl set-ntp true")
        : diagnosis;
  }
}
