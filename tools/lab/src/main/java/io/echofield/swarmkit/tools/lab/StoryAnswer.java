package io.echofield.swarmkit.tools.lab;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.tools.sim.ScenarioCampaign;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Formats the result of {@code sim run healing} and the other specialised simulations.
 *
 * @param name the name of the simulation
 * @param actions what {@link ScenarioCampaign.Summary#actions} counts, in words
 */
record StoryAnswer(String name, String actions, ScenarioCampaign.Summary summary) {
  ApiAnswer document() {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("schema", "echofield.sim." + name + "/1");
    document.put("schedules", summary.schedules());
    document.put(actions.replace(' ', '_'), summary.actions());
    document.put("failed", summary.failed());
    document.put(
        "failures",
        summary.failures().stream()
            .map(one -> Map.of("seed", one.seed(), "violations", one.violations()))
            .toList());
    return new ApiAnswer(summary.failed() == 0 ? Exit.OK : Exit.FAILED, document);
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(
        Texts.format(
            "%d schedules, %d %s, %d failed",
            summary.schedules(), summary.actions(), actions, summary.failed()));
    for (ScenarioCampaign.Result failure : summary.failures()) {
      lines.add("seed " + failure.seed() + ": " + String.join("; ", failure.violations()));
    }
    return lines;
  }
}
