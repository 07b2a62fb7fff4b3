package io.echofield.swarmkit.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.api.Exit;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands about messages to people and expected absences, with a scripted agent. */
class AlertCommandsTest {
  private static final String LIST =
      """
      {"schema":"echofield.notices.list/1","node":"base","running":true,"speakers":[%s],
       "destinations":[%s]}
      """;
  private static final String GOOD =
      "{\"to\":\"ntfy at n.example.org\",\"waiting\":0,\"refuses\":false}";
  private static final String BAD =
      """
      {"to":"mail at m.example.org","waiting":2,"refuses":true,
       "fault":"mail at m.example.org refuses user or password: 535",
       "next":"correct notices.to"}\
      """;

  private final ScriptedAgent agent = new ScriptedAgent();

  @ParameterizedTest
  @ValueSource(strings = {"notices", "notices list"})
  void listsDestinationsAndTheirDeliveryFaults(String words) throws IOException {
    agent.answers("notices.list", LIST.formatted("", GOOD + "," + BAD));
    assertThat(agent.run(words.split(" "))).isZero();
    assertThat(agent.out().lines())
        .containsExactly(
            "ALERTS GO TO           WAITING  STATE",
            "ntfy at n.example.org        0  ok",
            "mail at m.example.org        2  refused",
            "",
            "mail at m.example.org refuses user or password: 535",
            "  next: correct notices.to");
    agent.run((words + " -o jsonl").split(" "));
    assertThat(agent.out().lines()).hasSize(2).first().asString().contains("ntfy at n.example.org");
  }

  @ParameterizedTest
  @CsvSource({
    "'', No alert is sent when a machine falls silent.",
    "'\"mast-1\"', mast-1 sends alerts when a machine falls silent.",
    "'\"mast-1\",\"ship\"', mast-1 and ship send alerts when a machine falls silent."
  })
  void saysHowToAddADestination(String speakers, String told) throws IOException {
    agent.answers("notices.list", LIST.formatted(speakers, ""));
    assertThat(agent.run("notices")).isZero();
    assertThat(agent.out())
        .startsWith(told)
        .contains("the configuration of base and restart it:")
        .endsWith("\n  notices: {to: \"ntfy://HOST/TOPIC\"}\n");
  }

  @Test
  void aSenderThatIsNotReachableStillCounts() throws IOException {
    agent.answers(
        "notices.list",
        """
        {"schema":"echofield.notices.list/1","node":"van","running":true,"destinations":[],
         "speakers":[],"speakers_unreachable":["base"]}
        """);
    assertThat(agent.run("notices")).isZero();
    assertThat(agent.out()).startsWith("base sends alerts").doesNotContain("Nobody");
  }

  @ParameterizedTest
  @CsvSource({"true, 0", "false, 1"})
  void aTestSucceedsOnlyIfAllAcceptedIt(boolean accepted, int exit) throws IOException {
    agent.answers(
        "notices.test",
        """
        {"schema":"echofield.notices.test/1","node":"base","accepted":%s,"destinations":[
          {"to":"ntfy at n.example.org","accepted":true,"answer":"answered 200"},
          {"to":"mail at m.example.org","accepted":%s,"answer":"mail at m.example.org is busy"}]}
        """
            .formatted(accepted, accepted));
    assertThat(agent.run("notices", "test")).isEqualTo(exit);
    assertThat(agent.out())
        .contains("sent    ntfy at n.example.org answered 200\n")
        .contains((accepted ? "sent    mail at m.example.org " : "failed  ") + "mail at");
    assertThat(agent.run("notices", "test", "--dry-run")).isZero();
    assertThat(agent.out()).contains("would send a test alert to each destination");
    assertThat(agent.asked).hasSize(1);
  }

  @Test
  void showsWhyTheDeadMansSwitchFails() throws IOException {
    agent.answers(
        "notices.list",
        """
        {"node":"base","running":true,"destinations":[%s],
         "alive":{"fault":"webhook at u answered 404","next":"correct notices.alive"}}
        """
            .formatted(GOOD));
    assertThat(agent.run("notices")).isZero();
    assertThat(agent.out().lines())
        .endsWith(
            "The dead man's switch fails: webhook at u answered 404",
            "  next: correct notices.alive");

    agent.answers(
        "notices.test",
        """
        {"node":"base","accepted":false,"destinations":[],
         "alive":{"to":"webhook at u","accepted":false,"answer":"webhook at u answered 404"}}
        """);
    assertThat(agent.run("notices", "test")).isEqualTo(1);
    assertThat(agent.out()).contains("failed  dead man's switch: webhook at u answered 404");
  }

  @Test
  void anAbsenceLastsSevenDaysByDefault() throws IOException {
    Instant week = Instant.now().plus(Duration.ofDays(7));
    agent.answers("node.away", "{\"node\":\"van-2\",\"until\":\"%s\"}".formatted(week));
    assertThat(agent.run("node", "away", "van-2")).isZero();
    assertThat(agent.out())
        .startsWith("van-2 is away until ")
        .containsPattern("[A-Z][a-z]{2} \\d+ [A-Z][a-z]{2} \\d{4}, \\d\\d:\\d\\d \\(in 6 d 23 h\\)")
        .contains("echofield node back van-2");
    String until = agent.asked.get(0).replaceFirst(".*until=([^}]*)}", "$1");
    assertThat(Instant.parse(until))
        .isBetween(week.minusSeconds(1), Instant.now().plus(Duration.ofDays(7)).plusSeconds(1));

    assertThat(agent.run("node", "away", "van-2", "--until", "2d", "--dry-run")).isZero();
    assertThat(agent.out()).startsWith("would declare van-2 away until ");
    assertThat(agent.asked).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "soon | \"soon\" is not a time; write monday, 18:00,",
        "2020-01-01 | Wed 1 Jan 2020, 23:59 is in the past; give a later time; if van-2 is"
            + " back: echo",
        "9999-01-01 | is more than 10 years away; if van-2 is gone for good: echofield node forget"
      })
  void refusesATimeWithTheNextStep(String until, String why) {
    assertThat(agent.run("node", "away", "van-2", "--until", until)).isEqualTo(Exit.USAGE);
    assertThat(agent.err()).startsWith("echofield: --until: ").contains(why);
    assertThat(agent.asked).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "true, van-2 is no longer away; its silence raises an alert again",
    "false, van-2 was not away"
  })
  void theBackCommandEndsAnAbsence(boolean changed, String told) throws IOException {
    agent.answers("node.back", "{\"node\":\"van-2\",\"changed\":%s}".formatted(changed));
    assertThat(agent.run("node", "back", "van-2")).isZero();
    assertThat(agent.out()).isEqualTo(told + "\n");
    assertThat(agent.asked).containsExactly("node.back {node=van-2}");
  }

  @Test
  void listsAndReasonsNameExpectedAbsences() throws IOException {
    String row =
        "{\"node\":\"%s\",\"state\":\"silent\",\"reason\":\"no news\",%s}"
            .formatted("van-2", "\"away_until\":\"2999-12-24T18:00:00Z\"");
    String habit = "{\"node\":\"ship\",\"state\":\"ok\",\"reason\":\"\",\"comes_and_goes\":true}";
    agent.answers("node.list", "{\"nodes\":[" + row + "," + habit + "]}");
    assertThat(agent.run("node", "list")).isZero();
    assertThat(agent.out())
        .containsPattern("van-2 .* no news; away until 2\\d Dec 2999\n")
        .containsPattern("ship .* comes and goes\n");

    agent.answers("overview", "{\"nodes\":[" + row + "," + habit + "]}");
    agent.answers("health.show", row);
    assertThat(agent.run("why", "node", "van-2")).isZero();
    assertThat(agent.out()).containsPattern("\nvan-2 is away until 2\\d Dec 2999\\.\n");
    agent.answers("health.show", habit);
    assertThat(agent.run("why", "node", "ship", "-o", "json")).isZero();
    assertThat(JSON.std.mapFrom(agent.out())).containsEntry("comes_and_goes", true);
  }
}
