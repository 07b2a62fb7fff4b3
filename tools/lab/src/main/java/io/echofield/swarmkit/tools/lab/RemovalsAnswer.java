package io.echofield.swarmkit.tools.lab;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.tools.show.Plural;
import io.echofield.swarmkit.tools.sim.RemovalsRun;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Formats the result of {@code sim run removals}. */
record RemovalsAnswer(RemovalsRun.Options options, RemovalsRun.Result result) {
  ApiAnswer document() {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("schema", "echofield.sim.removals/1");
    document.put("members", options.members());
    document.put("nodes", options.nodes());
    document.put("removals", options.removals());
    document.put("roster_entries", result.entries());
    document.put("converged", result.converged());
    document.put("first_removal", row(result.first()));
    document.put("last_removal", row(result.last()));
    document.put("restart", row(result.restart()));
    document.put("late_member", row(result.lateMember()));
    return new ApiAnswer(result.converged() ? Exit.OK : Exit.FAILED, document);
  }

  private static Map<String, Object> row(RemovalsRun.Cost cost) {
    Map<String, Object> row = new LinkedHashMap<>();
    if (cost.millis() >= 0) {
      row.put("converged_ms", cost.millis());
    }
    row.put("bytes", cost.bytes());
    row.put("cpu_ms_per_node", cost.cpuMillis());
    return row;
  }

  List<String> lines() {
    return List.of(
        Texts.format(
            "%d members, %d running, %s: %d roster entries, %s",
            options.members(),
            options.nodes(),
            Plural.of(options.removals(), "removal"),
            result.entries(),
            result.converged() ? "converged" : "NOT converged"),
        line("first removal", result.first()),
        line("last removal", result.last()),
        line("restart", result.restart()),
        line("late member", result.lateMember()));
  }

  private static String line(String step, RemovalsRun.Cost cost) {
    return Texts.format(
        "%-13s  %s, %d kB sent, %d ms CPU per node",
        step,
        cost.millis() < 0
            ? "not converged within 1 h"
            : Texts.format("converged after %.2f s", cost.millis() / 1_000.0),
        cost.bytes() / 1_000,
        cost.cpuMillis());
  }
}
