package io.echofield.swarmkit.tools.it.membership;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The base shows what a machine accepts, and the line that gives the consent which it lacks. */
@Needs.Time
@Tag("words")
class MissingConsentIT {
  private static final String ACCEPT = "sudo echofield config accept ";

  @TempDir Path folder;

  @Test
  void aRuleThatIsLeftOutAndARefusedOrderNameTheLineToType() throws Exception {
    try (OrderedFleet fleet = new OrderedFleet(folder, 1, "")) {
      fleet.join(
          "van",
          "accept: {logs: [web]}\nremediation: {actions: {reboot: {handler: reboot, program: /bin/true}}}\n");
      fleet.awaitAll();
      Path shared =
          Files.writeString(
              folder.resolve("fleet.yaml"),
              """
              health: {checks: {service: {ef_gps: "http://127.0.0.1:%s/"}}}
              remediation: {rules: [{when: ef_gps down, do: {restart: ef-gps}}]}
              """
                  .formatted(FreePort.find()));
      assertThat(fleet.type("config share " + shared + " --on van").exit()).isZero();
      String order = fleet.add("task add restart --on van --param service=web --unchecked");

      await("both problems have a command", OrderedFleet.TIMEOUT)
          .untilAsserted(() ->
              assertThat(fleet.ask("overview", Map.of()).docs("problems"))
                  .extracting(one ->
                      one.text("code") + " " + one.text("type_on") + ": " + one.text("command"))
                  .contains(
                      "service-down van: " + ACCEPT + "repairs=ef-gps",
                      "task-failed van: " + ACCEPT + "orders repairs=web"));
      await("the van has answered", OrderedFleet.TIMEOUT)
          .untilAsserted(() ->
              assertThat(fleet.type("config shared").out().replaceAll("\\s+", " "))
                  .contains(
                      "it restarts ef-gps; its owner can allow that with "
                          + ACCEPT
                          + "repairs=ef-gps"));
      assertThat(fleet.type("config shared").out().lines())
          .last()
          .isEqualTo("  " + ACCEPT + "repairs=ef-gps");
      assertThat(fleet.type("why node van").out().lines())
          .contains("It accepts from operators: logs=web", "  " + ACCEPT + "repairs=ef-gps");
      assertThat(fleet.type("why task " + order).out())
          .contains("config accept orders repairs=web");
      assertThat(fleet.type("task add restart --on van --param service=web").err())
          .contains(ACCEPT + "orders repairs=web");

      fleet.stop("van");
      Files.writeString(fleet.file("van", "data/accept.yaml"), "accept: {orders: true}");
      fleet.start("van");
      await("the base knows the new consent", OrderedFleet.TIMEOUT)
          .untilAsserted(() ->
              assertThat(fleet.type("why node van").out())
                  .contains("It accepts from operators: orders logs=web")
                  .doesNotContain(ACCEPT + "orders"));
    }
  }

  @Test
  void eachRefusalHasItsOwnLineUnlessTheUnitIsDangerous() throws Exception {
    try (OrderedFleet fleet = new OrderedFleet(folder, 1, "")) {
      fleet.join(
          "van",
          "accept: {orders: true}\nremediation: {actions: {reboot: {handler: reboot, program: /bin/true}}}\n");
      fleet.awaitAll();
      Files.writeString(folder.resolve("survey.sh"), "#!/bin/sh\n");
      Path shared = Files.writeString(folder.resolve("fleet.yaml"), "scripts: [survey.sh]\n");
      assertThat(fleet.type("config share " + shared + " --on van").exit()).isZero();
      List<String> orders =
          Stream.of("ef-a", "ef-b", "ef-c", "echofield-none")
              .map(unit ->
                  fleet.add("task add restart --on van --unchecked --param service=" + unit))
              .toList();

      await("each problem has its command", OrderedFleet.TIMEOUT)
          .untilAsserted(() ->
              assertThat(fleet.ask("overview", Map.of()).docs("problems"))
                  .filteredOn(one -> one.text("code").equals("task-failed"))
                  .extracting(one -> one.text("command").replaceFirst("why task .*", "why task"))
                  .containsExactlyInAnyOrder(
                      ACCEPT + "repairs=ef-a",
                      ACCEPT + "repairs=ef-b",
                      ACCEPT + "repairs=ef-c",
                      "echofield why task"));
      assertThat(fleet.type("why task " + orders.get(3)).out()).doesNotContain("config accept");
      await("the base knows what the script lacks", OrderedFleet.TIMEOUT)
          .until(() -> fleet.type("why node van").out().contains(ACCEPT + "scripts"));
      await("the script is refused at once", OrderedFleet.TIMEOUT)
          .untilAsserted(() ->
              assertThat(fleet.type("task add survey --on van").err().replaceAll("\\s+", " "))
                  .contains("does not accept shared scripts", ACCEPT + "scripts"));
    }
  }
}
