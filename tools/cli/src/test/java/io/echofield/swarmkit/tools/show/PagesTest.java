package io.echofield.swarmkit.tools.show;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.api.node.Overview;
import io.echofield.swarmkit.api.task.TaskHistory;
import io.echofield.swarmkit.api.task.TaskShow;
import io.echofield.swarmkit.app.membership.answers.SwarmRecovered;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An agent's answers as people see them. */
class PagesTest {
  private static final Instant NOW = Instant.parse("2026-11-23T08:00:00Z");
  private static final Colours PLAIN = new Colours(false);
  private static final StatusFormatter BRIEF = new StatusFormatter(false);
  private static final StatusFormatter VERBOSE = new StatusFormatter(true);

  @Test
  void statusEndsWithProblemsAndNextSteps() throws IOException {
    AnswerFields status =
        doc(
            """
            {"node":"a","state":"degraded","score":80,"uptime_s":9000,
             "swarm":{"name":"swarm","open":true,"notice":"open swarm","next":"echofield keys init"},
             "ledger":"9f86d081","tasks_open":2,"outbox":3,"data_dir":"/d","peers":[],
             "links":[{"name":"mast","kind":"mqtt","state":"down","reason":"connection refused",
               "next":"is the broker up?","since":"2026-11-23T07:59:30Z","owed":3,
               "address":"mqtt://mast:1883","listeners":[]}],
             "problems":[{"what":"a is busy.","since":"2026-11-23T07:50:00Z",
               "next":"echofield health show"}]}
            """);
    assertThat(VERBOSE.lines(status, PLAIN, NOW))
        .containsExactly(
            "a is degraded, score 80 of 100, up 2 h 30 min",
            "  swarm   swarm, open swarm (close it: echofield keys init)",
            "  ledger  9f86d081, 2 tasks open, 3 entries pending",
            "  folder  /d",
            "",
            "LINK  KIND  STATE  SINCE  PENDING  SENT  RECEIVED  PEERS  ADDRESS",
            "mast  mqtt  down    30 s        3   0 B       0 B  -      mqtt://mast:1883",
            "",
            "mast is down: connection refused; is the broker up?",
            "",
            "Problems",
            "  - a is busy. This has lasted for 10 min (since 2026-11-23 07:50:00Z).",
            "    next: echofield health show");
  }

  @Test
  void theStatusOfARunningNodeEndsWithTheHeadline() throws IOException {
    AnswerFields status =
        doc(
            """
            {"node":"base","running":true,"state":"ok","score":100,"swarm":{"name":"north"},
             "ledger":"9f86d081","data_dir":"/d","outbox":11,"links":[{"owed":41},{"owed":11}]}
            """);
    AnswerFields overview =
        doc(
            """
            {"headline":{"needs":"1 thing needs you;","text":"2 of 3 machines are well."},
             "tasks":{"open":2,"expired":1,"under_way":1},
             "nodes":[{"node":"a","state":"silent","reason":"nothing heard","link":"ridge",
               "age_s":7200},{"node":"b","state":"ok"},{"node":"base","state":"ok","self":true}],
             "links":[{"name":"mast","state":"up","owed":0},
               {"name":"ridge","state":"down","reason":"connection refused","owed":11}],
             "problems":[{"state":"silent","what":"a is silent.","next":"Look at it.",
               "why":"a is hot. Cool it.","why_parts":["","a is hot. Cool it."],
               "command":"echofield why node a","by_itself":false},
              {"state":"degraded","what":"2 nodes are called a."},
              {"state":"degraded","what":"b is hot.","known":"Known until Friday.","by_itself":true,
               "next":"Cool it."},
              {"state":"running","what":"b repairs itself.","by_itself":true}]}
            """);
    assertThat(VERBOSE.lines(status, overview.as(Overview.class), PLAIN, NOW))
        .containsExactly(
            "base is ok, score 100 of 100",
            "  swarm   north, closed, roster version 0",
            "  ledger  9f86d081, 1 task under way, 11 entries pending for peers, 41 on a"
                + " link without peers",
            "  folder  /d",
            "",
            "NODE  STATE   SINCE  HEARD  LINK   REASON",
            "a     silent  -        2 h  ridge  nothing heard",
            "2 machines are ok: echofield node list",
            "",
            "LINK   STATE  SINCE  PENDING  PEERS  REASON",
            "ridge  down   -           11      0  connection refused",
            "1 more link is up with nothing pending: echofield link list",
            "",
            "Needs you",
            "?        a is silent.",
            "         Look at it.",
            "         echofield why node a",
            "         Also: a is hot. Cool it.",
            "!        2 nodes are called a.",
            "",
            "Known",
            "!        b is hot. Known until Friday.",
            "",
            "Recovers automatically",
            ">        b repairs itself.",
            "",
            "?||  1 thing needs you; 2 of 3 machines are well.");
    assertThat(BRIEF.lines(status, overview.as(Overview.class), PLAIN, NOW))
        .startsWith(
            "base is ok",
            "  swarm   north, closed",
            "  ledger  1 task under way, 11 entries pending for peers, 41 on a link without peers")
        .endsWith("", "1 thing needs you; 2 of 3 machines are well.");
  }

  @Test
  void onlyAVerboseStatusHasTheScoresAndHashesOfPeers() throws IOException {
    AnswerFields status =
        doc(
            """
            {"peers":[{"node":"a","state":"ok","score":100,"ledger":"9f86d081","tasks_open":1,
              "version":"0.4.0+1a2b3c4d"},{"node":"b","state":"silent","reason":"never heard"}]}
            """);
    assertThat(BRIEF.lines(status, PLAIN, NOW))
        .containsSequence(
            "NODE  STATE   OPEN  HEARD  SINCE  REASON",
            "a     ok         1      -      -",
            "b     silent     -      -      -  never heard");
    assertThat(VERBOSE.lines(status, PLAIN, NOW))
        .contains("a     ok        100  9f86d081     1      -      -  0.4.0+1a2b3c4d");
  }

  @Test
  void outboxShowsPendingEntriesAndTheReason() throws IOException {
    AnswerFields outbox =
        doc(
            """
            {"link":"mast","pending":25,"bytes":4200,"complete":true,
             "reason":"no other node is heard on this link","peers":[],
             "entries":[{"task":"9f86d081884c7d65","bytes":132,"author":"a","kind":"create",
               "time":"2026-11-23T07:59:30Z","text":"noop on any"}],
             "set_aside":[{"what":"swarm/beacon/a","frames":3,"bytes":900,
               "reason":"the broker does not let a publish swarm/beacon/a","next":"allow it"}]}
            """);
    assertThat(LinkFormatter.outbox(outbox, PLAIN, NOW))
        .containsExactly(
            "25 entries, 4.2 kB, wait for the link mast: no other node is heard on this link",
            "",
            " AGE  BYTES  TASK      KIND    BY  TEXT",
            "30 s    132  9f86d081  create  a   noop on any",
            "and 24 more",
            "",
            "set aside: 3 frames, 900 B: the broker does not let a publish swarm/beacon/a; allow"
                + " it");
  }

  @Test
  void aTruncatedFileShowsItsIntactPart() throws IOException {
    String file =
        """
        {"files":[{"file":"a.bundle","maker":"a","made":"2026-11-23T07:00:00Z","entries":9,
          "good":false,"fault":"it ends too early","fault_byte":123,"good_bytes":%d}]}
        """;
    assertThat(SyncFormatter.formatImport(doc(file.formatted(0)), PLAIN, NOW))
        .endsWith(
            "  At byte 123 it ends too early. Nothing before it can be used.",
            "  Copy the file again.");
    assertThat(SyncFormatter.formatImport(doc(file.formatted(100)), PLAIN, NOW))
        .contains("  At byte 123 it ends too early. The 100 bytes before it are intact.");
  }

  @Test
  void aLinkThatWasNeverUpHasUnknownLimits() throws IOException {
    String link = "{\"link\":{\"name\":\"hub\",\"state\":\"down\"},\"frame_bytes_max\":49000%s}";
    assertThat(LinkFormatter.link(doc(link.formatted(",\"limits_known\":false")), PLAIN, NOW))
        .contains("  carries   not known yet: it has not been up since the node started");
    assertThat(LinkFormatter.link(doc(link.formatted("")), PLAIN, NOW))
        .anyMatch(line -> line.startsWith("  carries   up to "));
  }

  private static final String TWO_LINKS =
      """
      {"links":[
        {"name":"lte","kind":"mqtt","state":"up","since":"2026-11-23T07:59:30Z","owed":0,
         "sent_bytes":81000,"received_bytes":412000,"address":"mqtts://broker.example.org:8883",
         "listeners":["base"],"traffic":{"today":1234567,"month":24100000,
         "month_at_this_pace":48200000,"metered":true,"budget":50000000,"left":25900000,
         "slower":2}},
        {"name":"mast","kind":"mqtt","state":"up","since":"2026-11-23T07:59:30Z","owed":0,
         "address":"mqtt://mast:1883","listeners":["base"],
         "traffic":{"today":9000,"month":9000,"metered":false}}]}
      """;

  @Test
  void theListOfLinksShowsWhatEachOneMovedOnTheWire() throws IOException {
    assertThat(Lists.links(doc(TWO_LINKS), PLAIN, NOW))
        .endsWith(
            "",
            "ON WIRE   TODAY  THIS MONTH  AT THIS PACE  BUDGET     LEFT  PAUSES",
            "lte      1.2 MB     24.1 MB       48.2 MB   50 MB  25.9 MB  twice as long",
            "mast     9.0 kB      9.0 kB             -       -        -  as usual");
  }

  @Test
  void aLinkShowsItsBudgetAndThatTheNodeSavesBytes() throws IOException {
    String shown = "{\"link\":%s,\"frame_bytes_max\":49000}";
    List<AnswerFields> links = doc(TWO_LINKS).docs("links");
    assertThat(LinkFormatter.link(doc(shown.formatted(json(links.get(0)))), PLAIN, NOW))
        .contains(
            "  on wire   about 1.2 MB today, 24.1 MB this month; at this pace 48.2 MB a month",
            "  budget    50 MB a month, 25.9 MB left: to save bytes the node waits twice as long"
                + " between reports; tasks go out as always");
    assertThat(LinkFormatter.link(doc(shown.formatted(json(links.get(1)))), PLAIN, NOW))
        .contains(
            "  on wire   about 9.0 kB today, 9.0 kB this month; a monthly estimate needs a"
                + " few hours of data")
        .noneMatch(line -> line.contains("budget"));
  }

  private static String json(AnswerFields doc) throws IOException {
    return JSON.std.asString(doc.fields());
  }

  @Test
  void onlyAFullDriveHasAllThatFits() throws IOException {
    String inbox =
        """
        {"links":[{"name":"usb","state":"up","since":"2026-11-23T07:59:30Z","reason":"x","full":%s}]}
        """;
    assertThat(SyncFormatter.inboxes(doc(inbox.formatted(true)), PLAIN, NOW))
        .contains("usb: the drive has all that fits; you can unmount it");
    assertThat(SyncFormatter.inboxes(doc(inbox.formatted(false)), PLAIN, NOW))
        .contains("usb: everything fitted onto the drive; you can unmount it");
  }

  @Test
  void anIncompleteDiskMustStayMounted() throws IOException {
    String inbox =
        """
        {"links":[{"name":"stick","state":"%s","since":"2026-11-23T07:59:30Z","owed":3,
          "address":"/media/stick","reason":"%s","next":"%s","full":true}]}
        """;
    assertThat(
            SyncFormatter.inboxes(
                doc(
                    inbox.formatted(
                        "connecting", "writing to /media/stick", "do not remove the drive")),
                PLAIN,
                NOW))
        .endsWith(
            "stick: writing to /media/stick; do not remove the drive",
            "To wait for it: echofield sync inbox --wait")
        .noneMatch(line -> line.contains("unmount"));
    assertThat(SyncFormatter.inboxes(doc(inbox.formatted("up", "b is damaged", "x")), PLAIN, NOW))
        .endsWith(
            "stick: the drive has all that fits; you can unmount it", "stick: b is damaged; x");
    assertThat(SyncFormatter.inboxes(doc(inbox.formatted("up", "", "")), PLAIN, NOW))
        .endsWith("stick: the drive has everything from this node; you can unmount it");
    String full =
        inbox.formatted(
            "up",
            "the drive has no room for 1.2 GB of /srv/echofield/maps.tar (to station-1)",
            "deliver the drive and bring it back for the rest, or use a larger one");
    assertThat(SyncFormatter.inboxes(doc(full), new Colours(false, 80), NOW))
        .allMatch(line -> line.length() <= 80)
        .anyMatch(line -> line.contains("no room for 1.2 GB"));
  }

  @Test
  void brokerTestEndsWithAConclusion() throws IOException {
    AnswerFields test =
        doc(
            """
            {"broker":"mqtt://b:1883","link":"mqtt://b?topic_prefix=x","usable":true,"findings":[
              {"what":"connection","found":"MQTT 5, in 12 ms","verdict":"good","next":""},
              {"what":"message size","found":"at most 893 bytes","verdict":"limited",
               "next":"works"}]}
            """);
    assertThat(LinkFormatter.broker(test, PLAIN, NOW))
        .containsExactly(
            "connection         ok       MQTT 5, in 12 ms",
            "message size       limited  at most 893 bytes",
            "",
            "message size: works",
            "",
            "Nodes can use it: --link 'mqtt://b?topic_prefix=x'");
  }

  @Test
  void aClosedSwarmShowsItsTitleAndNextSteps() throws IOException {
    AnswerFields status =
        doc(
            """
            {"node":"base","state":"ok","title":"North Sea","closed":true,
             "swarm":{"name":"swarm","open":false,"roster_version":3},
             "next_steps":[{"what":"if base dies, nobody can invite machines any more",
               "type":"echofield swarm backup FILE"}]}
            """);
    assertThat(VERBOSE.lines(status, PLAIN, NOW))
        .contains("  swarm   \"North Sea\", closed, roster version 3")
        .endsWith(
            "",
            "Next steps",
            "  - if base dies, nobody can invite machines any more",
            "    type: echofield swarm backup FILE");
  }

  @Test
  void versionsGetAColumnOnlyIfTheyDiffer() throws IOException {
    AnswerFields nodes =
        doc(
            """
            {"nodes":[{"node":"a","state":"ok","version":"0.2.0","reason":"this node","self":true},
             {"node":"b","state":"ok","reason":"says so itself","self":false}]}
            """);
    assertThat(Lists.nodes(nodes, PLAIN, NOW))
        .containsExactly(
            "NODE  STATE  SCORE  LEDGER  OPEN  HEARD  SINCE  VERSION  REASON",
            "a     ok         -  -          -      -      -  0.2.0    this node",
            "b     ok         -  -          -      -      -  -");
    assertThat(
            Lists.nodes(
                doc(
                    """
                    {"nodes":[{"node":"a","state":"ok","version":"0.2.0","self":true},
                     {"node":"b","state":"critical","reason":"disk_pct 99","via":"a","version":"0.2.0"}]}
                    """),
                PLAIN,
                NOW))
        .containsExactly(
            "NODE  STATE     SCORE  LEDGER  OPEN  HEARD  SINCE  REASON",
            "a     ok            -  -          -      -      -",
            "b     critical      -  -          -      -      -  disk_pct 99 (reported by a)",
            "",
            "Version of all nodes: 0.2.0");
  }

  @Test
  void theRelayOfAnAbsentStationIsNotCalledItsReporter() throws IOException {
    String nodes = "{\"nodes\":[{\"node\":\"b\",\"state\":\"offline\",\"via\":\"a\"}]}";

    assertThat(Lists.nodes(doc(nodes), PLAIN, NOW).get(1)).endsWith("last report relayed by a");
  }

  @Test
  void differentBuildsFitEightyColumns() throws IOException {
    AnswerFields nodes =
        doc(
            """
            {"nodes":[{"node":"a","state":"degraded","version":"0.2.0-dev+1a2b3c4d","ledger":"0885a8f9"},
             {"node":"old-van-north-12","state":"ok","version":"0.1.0"}]}
            """);
    assertThat(Lists.nodes(nodes, new Colours(false, 80), NOW))
        .containsExactly(
            "NODE              STATE     HEARD  VERSION             REASON",
            "a                 degraded      -  0.2.0-dev+1a2b3c4d",
            "old-van-north-12  ok            -  0.1.0");
  }

  @Test
  void statusShowsTheStateOfTheFolder() throws IOException {
    String text =
        """
        {"node":"a","state":"ok","swarm":{"name":"swarm"},"ledger":"9f86d081","tasks_open":0,
         "outbox":0,"data_dir":"/d","continuity":{"state":"%s"},"peers":[],"links":[],"problems":[]}
        """;
    assertThat(VERBOSE.lines(doc(text.formatted("whole")), PLAIN, NOW)).contains("  folder  /d");
    assertThat(VERBOSE.lines(doc(text.formatted("elsewhere")), PLAIN, NOW))
        .contains("  folder  /d, elsewhere");
  }

  @Test
  void nodeListShowsReasons() throws IOException {
    AnswerFields nodes =
        doc(
            """
            {"nodes":[{"node":"a","state":"ok","score":100,"ledger":"9f86d081","tasks_open":1,
              "reason":"this node","age_s":0,"self":true},
             {"node":"b","state":"silent","reason":"expected, never heard",
              "since":"2026-11-23T07:00:00Z","self":false}]}
            """);
    assertThat(Lists.nodes(nodes, PLAIN, NOW))
        .containsExactly(
            "NODE  STATE   SCORE  LEDGER    OPEN  HEARD   SINCE  REASON",
            "a     ok        100  9f86d081     1      -       -  this node",
            "b     silent      -  -            -      -  60 min  expected, never heard");
  }

  @Test
  void statusCountsDoubleRuns() throws IOException {
    String status = "{\"ledger\":\"9f86d081\",\"tasks_open\":1,\"outbox\":0,\"double_runs\":%d}";
    assertThat(VERBOSE.lines(doc(status.formatted(2)), PLAIN, NOW))
        .contains("  ledger  9f86d081, 1 task open, 0 entries pending, 2 tasks ran on two nodes");
    assertThat(VERBOSE.lines(doc(status.formatted(0)), PLAIN, NOW))
        .contains("  ledger  9f86d081, 1 task open, 0 entries pending");
  }

  @Test
  void statusNamesForks() throws IOException {
    String status = "{\"forks\":[{\"node\":\"base\",\"log\":\"0a1b2c3d4e5f/7\",\"entries\":2}]}";
    assertThat(VERBOSE.lines(doc(status), PLAIN, NOW))
        .contains(
            "  fork    log 0a1b2c3d4e5f/7 of base is forked: 2 entries share a sequence number with"
                + " others; all are kept");
    assertThat(BRIEF.lines(doc(status), PLAIN, NOW))
        .anyMatch(line -> line.startsWith("  fork    a log of base is forked: 2 entries"));
  }

  @Test
  void healthHistoryShowsProblemsWithTimeAndReason() throws IOException {
    AnswerFields periods =
        doc(
            """
            {"since_s":86400,"left_out":3,"periods":[
              {"from":"2026-11-23T08:00:05Z","seconds":420,"lasting":true,"reading":"web_up",
               "state":"critical","value":0,"why":"no process"},
              {"from":"2026-11-23T07:00:05Z","seconds":3600,"lasting":false,"state":"absent"}]}
            """);
    assertThat(HistoryFormatter.lines(periods, PLAIN))
        .containsExactly(
            "SINCE                    FOR  READING  STATE     WHY",
            "2026-11-23 08:00:05Z   7 min  web_up   critical  no process, ongoing",
            "2026-11-23 07:00:05Z  60 min  -        absent    the node was not running",
            "and 3 earlier; choose a shorter period with --since");
    AnswerFields points =
        doc(
            """
            {"reading":"disk_pct","points":[
              {"low":10,"mean":15,"high":20,"state":"ok"},
              {"from":"2026-11-23T07:00:05Z","low":20,"mean":30,"high":36,"state":"ok"}]}
            """);
    assertThat(HistoryFormatter.lines(points, PLAIN))
        .containsExactly(
            "SINCE                 LOW  MEAN  HIGH  STATE",
            "clock not set          10    15    20  ok     ---#--",
            "2026-11-23 07:00:05Z   20    30    36  ok          -----#---");
  }

  @Test
  void incompleteAnswersOfOtherVersionsAreShown() throws IOException {
    assertThat(VERBOSE.lines(doc("{}"), PLAIN, NOW)).isNotEmpty();
    assertThat(HealthFormatter.lines(doc("{\"readings\":7}"), PLAIN, NOW)).hasSize(1);
    assertThat(TaskFormatter.show(doc("{\"task\":[]}").as(TaskShow.class), PLAIN, NOW))
        .isNotEmpty();
    assertThat(TaskFormatter.history(doc("{}").as(TaskHistory.class), PLAIN)).hasSize(1);
    assertThat(Lists.outbox(doc("{}"), PLAIN)).hasSize(1);
  }

  @Test
  void aFailedCheckIsListedOnce() throws IOException {
    String reading =
        "{\"name\":\"clock_check_failed\",\"value\":1,\"state\":\"degraded\","
            + "\"reason\":\"cannot look: no answer\"}";
    String faults = "\"faults\":[\"check clock: cannot look: no answer\"]";
    AnswerFields health = doc("{\"node\":\"a\",\"readings\":[" + reading + "]," + faults + "}");
    AnswerFields why = doc("{\"node\":\"a\",\"troubles\":[" + reading + "]," + faults + "}");
    for (List<String> lines :
        List.of(
            HealthFormatter.lines(health, PLAIN, NOW), WhyHealthFormatter.lines(why, PLAIN, NOW))) {
      assertThat(lines).filteredOn(line -> line.contains("no answer")).hasSize(1);
    }
    assertThat(HealthFormatter.lines(doc("{" + faults + "}"), PLAIN, NOW))
        .contains("a check failed: check clock: cannot look: no answer");
  }

  @Test
  void joinShowsWhichLinksWork() throws IOException {
    AnswerFields joined =
        doc(
            """
            {"node":"v4","title":"North Sea","invited_by":"base","member_already":true,
             "links":["mqtt://far:1883","mqtts://base:8883?pin=x"],
             "link_states":[
               {"link":"mqtt://far:1883","reached":false,"reason":"nothing listens on far:1883"},
               {"link":"mqtts://base:8883?pin=x","reached":true}]}
            """);
    assertThat(SwarmFormatter.formatJoined(joined, PLAIN, Optional.empty()))
        .startsWith(
            "v4 stays a member of \"North Sea\", invited by base.",
            "It keeps the link mqtt://far:1883 (not reached yet: nothing listens on far:1883).",
            "It keeps the link mqtts://base:8883.");
  }

  @Test
  void inboxShowsTheNextStep() throws IOException {
    AnswerFields kept = doc("{\"folder\":\"/media/usb\",\"new\":true}");
    assertThat(SyncFormatter.inbox(kept, Optional.of("echofield agent run -n base")))
        .containsExactly(
            "USB drives that are mounted at /media/usb are used while this node runs.",
            "Start this node: echofield agent run -n base");
    assertThat(SyncFormatter.inbox(kept, Optional.empty()))
        .last()
        .isEqualTo("To see when you can unplug one: echofield sync inbox");
  }

  @Test
  void noLineIsWiderThanTheTerminal() throws IOException {
    String reason = "no answer from the time server within ten seconds, so nothing is known of it";
    AnswerFields health =
        doc(
            """
            {"node":"a","state":"degraded","readings":[
             {"name":"clock_check_failed","value":1,"state":"degraded","reason":"%s"}]}
            """
                .formatted(reason));
    assertThat(HealthFormatter.lines(health, new Colours(false, 80), NOW))
        .containsExactly(
            "a is degraded",
            "",
            "READING             VALUE  STATE     REASON",
            "clock_check_failed      1  degraded  no answer from the time server within ten",
            " ".repeat(37) + "seconds, so nothing is known of it");
    assertThat(HealthFormatter.lines(health, PLAIN, NOW)).last().asString().endsWith(reason);
  }

  private static AnswerFields doc(String json) throws IOException {
    return new AnswerFields(JSON.std.mapFrom(json));
  }

  @Test
  void doctorGivesNoAllClearBelowANote() {
    Map<String, Object> exam = Map.of("what", "health", "verdict", "note", "found", "degraded");
    AnswerFields answer = new AnswerFields(Map.of("exams", List.of(exam)));

    assertThat(DoctorFormatter.lines(answer, new Colours(false), Instant.EPOCH))
        .endsWith("No errors, but see the notes.");
  }

  @Test
  void aTakeoverWithoutABrokerPromisesNoReconnects() {
    AnswerFields answer =
        new AnswerFields(Map.of("addresses", List.of("base:8883"), "broker_problem", "missing"));

    assertThat(
            String.join(
                " ",
                RecoveryFormatter.formatRecovered(
                    answer.as(SwarmRecovered.class), Optional.empty())))
        .contains("Correct that before you remove")
        .doesNotContain("reconnect");
  }

  @Test
  void aTakeoverThatAdmitsNobodyNewSaysHowToLetAMemberIn() {
    AnswerFields answer = new AnswerFields(Map.of("admits_unknown", false));

    assertThat(
            String.join(
                " ",
                RecoveryFormatter.formatRecovered(
                    answer.as(SwarmRecovered.class), Optional.empty())))
        .contains("admits only the members that it knows", "repeat this command")
        .doesNotContain("admits any machine");
  }
}
