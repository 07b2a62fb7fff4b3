package io.echofield.swarmkit.tools.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * People are told once of each silence and each return: by mail and on the phone, from agents that
 * are real processes.
 *
 * <p>Two incidents among four agents; {@code -Dechofield.alarm.incidents=12} makes all of them
 * happen among ten, which takes 20 minutes.
 */
class AlarmIT extends InLab {
  private static final int INCIDENTS = Integer.getInteger("echofield.alarm.incidents", 2);

  @Test
  void eachIncidentIsReportedOnce() throws Exception {
    try (AlarmPost post = new AlarmPost(lab);
        AlarmSwarm swarm = new AlarmSwarm(lab, post)) {
      AlarmIncidents incidents = new AlarmIncidents(post, swarm);
      incidents.start(INCIDENTS);
      List<String> table = incidents.run(INCIDENTS);
      System.out.println(String.join("\n", table));
      assertThat(table.stream().filter(line -> line.contains(AlarmIncident.FAULT))).isEmpty();
      assertThat(post.messages())
          .extracting(AlarmPost.Message::text)
          .anyMatch(
              text ->
                  text.matches(
                      "mast-1 has been silent since \\d\\d:\\d\\d, last heard over \\S+ #\\w{4}"))
          .anyMatch(text -> text.matches("mast-1 is back after .* #\\w{4}"));
    }
  }
}
