package io.echofield.swarmkit.tools.it.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Sizes;
import io.echofield.swarmkit.tools.it.harness.InLab;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * People are told once of each silence and each return: by mail and on the phone, from agents that
 * are real processes.
 *
 * <p>Usually two incidents among four agents. At full size all twelve happen among ten agents,
 * which takes 20 minutes.
 */
@Needs.Mosquitto
@Needs.Python
@Campaign
class IncidentsIT extends InLab {
  private static final int INCIDENTS = Sizes.of("alarm.incidents", 2, 12);

  @Test
  void eachIncidentIsReportedOnce() throws Exception {
    try (AlertReceiver post = new AlertReceiver(lab);
        AlertSwarm swarm = new AlertSwarm(lab, post)) {
      StagedIncidents incidents = new StagedIncidents(post, swarm);
      incidents.start(INCIDENTS);
      List<String> table = incidents.run(INCIDENTS);
      System.out.println(String.join("\n", table));
      assertThat(table.stream().filter(line -> line.contains(StagedIncident.FAULT))).isEmpty();
      assertThat(post.messages())
          .extracting(AlertReceiver.Message::text)
          .anyMatch(text ->
              text.matches(
                  "mast-1 has been silent since \\d\\d:\\d\\d, last heard over \\S+ #\\w{4}"))
          .anyMatch(text -> text.matches("mast-1 is back after .* #\\w{4}"));
    }
  }
}
