package io.echofield.swarmkit.tools.show;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.api.task.ActionList;
import io.echofield.swarmkit.api.task.TaskHistory;
import io.echofield.swarmkit.api.task.TaskList;
import io.echofield.swarmkit.api.task.TaskRow;
import io.echofield.swarmkit.api.task.TaskShow;
import io.echofield.swarmkit.api.task.TaskWhy;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Tasks as people read them in a terminal. */
class TaskFormatterTest {
  private static final Colours PLAIN = new Colours(false);
  private static final Instant NOW = Instant.parse("2026-11-23T08:00:00Z");

  @Test
  void aTaskListShowsHowToContinue() throws IOException {
    AnswerFields tasks =
        doc(
            """
            {"tasks":[{"id":"0123456789abcdef0123456789abcdef","action":"notify","status":"failed",
              "target":"b","creator":"a","attempts":1,"created":"2026-11-23T07:59:00Z",
              "reason":"unsupported","proven":false,"double_run":true}],"next":"aaaa"}
            """);
    assertThat(TaskFormatter.list(tasks.as(TaskList.class), PLAIN, NOW))
        .containsExactly(
            "ID        ACTION  STATUS  NODE  FROM   AGE  REMARK",
            "01234567  notify  failed  b     a     60 s  unsupported; not verified, so no node"
                + " acts on it; ran on two nodes",
            "more: repeat the command with --after aaaa; all: -o jsonl");
  }

  @Test
  void aTaskThatAWrongClockDatedHasNoAge() throws IOException {
    AnswerFields tasks =
        doc(
            """
            {"tasks":[{"id":"0123456789abcdef","action":"notify","status":"done","target":"b",
              "creator":"b","created":"2026-07-23T07:59:00Z","age_unknown":true}]}
            """);
    assertThat(TaskFormatter.list(tasks.as(TaskList.class), PLAIN, NOW).get(1)).endsWith(" -");
  }

  @Test
  void tasksWithOneActionDifferByTheirFirstParameter() throws IOException {
    String task =
        """
        {"id":"0123456789abcdef","action":"notify","status":"open","target":"b","creator":"a",
         "parameters":{"text":"%s","to":"x"}}
        """;
    AnswerFields tasks =
        doc(
            "{\"tasks\":[%s,%s]}"
                .formatted(
                    task.formatted("check the pump"),
                    task.formatted("look at the mast, then at the antenna\\u001b on it")));
    assertThat(TaskFormatter.list(tasks.as(TaskList.class), PLAIN, NOW))
        .containsExactly(
            "ID        ACTION                                            STATUS  NODE  FROM  AGE"
                + "  REMARK",
            "01234567  notify  check the pump                            open    b     a       -",
            "01234567  notify  look at the mast, then at the antenna? ~  open    b     a       -");
    assertThat(TaskFormatter.list(tasks.as(TaskList.class), new Colours(false, 60), NOW).get(1))
        .startsWith("01234567  notify  check")
        .hasSizeLessThanOrEqualTo(60);
  }

  @Test
  void tasksThatCannotStartShowAsExpiredOrBlocked() throws IOException {
    String task =
        """
        {"id":"%s","action":"notify","status":"open","target":"b","creator":"a","attempts":0,%s}
        """;
    String expired = task.formatted("0123456789abcdef", "\"proven\":true,\"expired\":true");
    String blocked =
        task.formatted(
            "123456789abcdef0",
            """
            "after":"01234567","blocked":"01234567 was cancelled",
            "why":"It waits for task 01234567, which was cancelled."
            """);
    assertThat(
            TaskFormatter.list(
                doc("{\"tasks\":[" + expired + "," + blocked + "]}").as(TaskList.class),
                PLAIN,
                NOW))
        .containsExactly(
            "ID        ACTION  STATUS   NODE  FROM  AGE  REMARK",
            "01234567  notify  expired  b     a       -",
            "12345678  notify  blocked  b     a       -  It waits for task 01234567, which was cancelled.");
    assertThat(TaskFormatter.show(doc("{\"task\":" + blocked + "}").as(TaskShow.class), PLAIN, NOW))
        .contains(
            "notify is blocked: It waits for task 01234567, which was cancelled.",
            "  after     01234567: 01234567 was cancelled");
  }

  @Test
  void theListSaysWhatATaskWaitsFor() throws IOException {
    AnswerFields tasks =
        doc(
            """
            {"tasks":[{"id":"0123456789abcdef","action":"notify","status":"open","target":"b",
              "creator":"a","code":"target-absent","why":"It waits for b, which is offline."},
             {"id":"123456789abcdef0","action":"notify","status":"done","target":"b",
              "creator":"a","code":"task-done","why":"b completed it."}]}
            """);
    assertThat(TaskFormatter.list(tasks.as(TaskList.class), PLAIN, NOW))
        .endsWith(
            "01234567  notify  open    b     a       -  It waits for b, which is offline.",
            "12345678  notify  done    b     a       -");
  }

  @Test
  void aFinishedTaskHasNoNextStep() throws IOException {
    String done =
        "{\"id\":\"0123456789abcdef\",\"status\":\"done\",\"why\":\"W\",\"next\":\"N\"%s}";
    AnswerFields finished = doc(done.formatted(",\"code\":\"task-done\",\"nothing_to_do\":true"));
    assertThat(TaskFormatter.why(finished.as(TaskWhy.class), PLAIN, NOW)).endsWith("W");
    AnswerFields rehearsed = doc(done.formatted(",\"code\":\"task-rehearsed\""));
    assertThat(TaskFormatter.why(rehearsed.as(TaskWhy.class), PLAIN, NOW)).endsWith("Next: N.");
  }

  @Test
  void showsTheHolderAndDoubleRuns() throws IOException {
    AnswerFields task =
        doc(
            """
            {"task":{"id":"0123456789abcdef0123456789abcdef","action":"notify","status":"done",
              "why":"b did it.","target":"any","labels":["role=a","site=north"],"holder":"b","creator":"a",
              "created":"2026-11-23T07:59:00Z","updated":"2026-11-23T07:59:30Z","priority":4,
              "exclusive":true,"after":"ffff","attempts":2,"attempts_max":1,"proven":true,
              "starters":["a","b"],"double_run":true,"lease_until":"2026-11-23T08:01:00Z",
              "remarks":[
               {"time":"2026-11-23T07:59:20Z","author":"a","kind":"result","text":"one"},
               {"time":"2026-11-23T07:59:30Z","author":"b","kind":"result","text":"two"}]}}
            """);
    assertThat(TaskFormatter.show(task.as(TaskShow.class), PLAIN, NOW))
        .contains(
            "notify is done: b did it.",
            "  for       any node with role=a and site=north",
            "  added by  a",
            "  done by   b, lease until 2026-11-23 08:01:00Z",
            "  after     ffff",
            "  exclusive: never repeated automatically once started",
            "  attempts  2 of 1, ran on a and b")
        .anyMatch(line -> line.contains("a       result  one"))
        .anyMatch(line -> line.contains("b       result  two"));
  }

  @Test
  void whyAnswersInSentences() throws IOException {
    AnswerFields why =
        doc(
            """
            {"id":"0123456789abcdef","status":"open","why":"It is for b, which is silent since 2026-11-23T07:30:19.099Z: gone.",
             "since":"2026-11-23T07:59:00Z","next":"echofield node list",
             "added":"a added it for b."}
            """);
    assertThat(TaskFormatter.why(why.as(TaskWhy.class), PLAIN, NOW))
        .containsExactly(
            "Task 01234567 has been open for 60 s (since 2026-11-23 07:59:00Z).",
            "It is for b, which is silent since 2026-11-23 07:30:19Z: gone.",
            "a added it for b.",
            "Next: echofield node list.");
  }

  @Test
  void anExpiredTaskIsNotOpen() throws IOException {
    AnswerFields why =
        doc(
            """
            {"id":"0123456789abcdef","status":"open","expired":true,"since":"2026-11-23T07:00:00Z",
             "why":"It expired at 2026-11-23T07:59:00Z, so nobody begins it any more."}
            """);
    assertThat(TaskFormatter.why(why.as(TaskWhy.class), PLAIN, NOW))
        .containsExactly(
            "Task 01234567 is expired.",
            "It expired at 2026-11-23 07:59:00Z, so nobody begins it any more.");
  }

  @Test
  void historyConsistsOfSentences() throws IOException {
    AnswerFields history =
        doc(
            """
            {"entries":[
             {"time":"2026-11-23T07:59:00Z","author":"a","kind":"create","text":"notify on b",
              "sentence":"a added it for b.","proven":true},
             {"time":"2026-11-23T07:59:09Z","author":"b","kind":"running","text":"gen 0 term 1",
              "proven":false}]}
            """);
    assertThat(TaskFormatter.history(history.as(TaskHistory.class), PLAIN))
        .containsExactly(
            "TIME                  WHAT HAPPENED",
            "2026-11-23 07:59:00Z  a added it for b.",
            "2026-11-23 07:59:09Z  b running: gen 0 term 1 (not verified yet)");
  }

  @Test
  void actionsIncludeAnExampleToCopy() throws IOException {
    AnswerFields actions =
        doc(
            """
            {"node":"van-2","remediation":"dry-run","complete":false,"actions":[
             {"action":"reset","help":"runs reset\\u001b[2J","operators":true,
              "parameters":[{"name":"port","allowed":"a or b","needed":false,"default":"a","help":""},
               {"name":"text","allowed":"text","needed":true,"help":"what to say"}],
              "example":"echofield task add reset --on van-2 --param port=a --param text=hello"}]}
            """);
    assertThat(ActionFormatter.lines(actions.as(ActionList.class), PLAIN))
        .containsExactly(
            "van-2 can run these actions; its remediation.mode is dry-run, so repairs only"
                + " report what they"
                + " would do, but orders and repairs with consent run:",
            "",
            "reset: runs reset?[2J; for operators only",
            "  port  a or b, default a",
            "  text  text, required: what to say",
            "  echofield task add reset --on van-2 --param port=a --param text=hello",
            "",
            "For the full list, run echofield task actions on van-2.");
  }

  private static AnswerFields doc(String json) throws IOException {
    return new AnswerFields(JSON.std.mapFrom(json));
  }

  @Test
  void aGroupShowsAsRunningOnlyWhileATaskRuns() throws IOException {
    String group = "{\"status\":\"running\",\"counts\":{\"%s\":1,\"waiting\":2}}";

    assertThat(TaskFormatter.status(doc(group.replace("%s", "done")).as(TaskRow.class)))
        .isEqualTo("waiting");
    assertThat(TaskFormatter.status(doc(group.replace("%s", "running")).as(TaskRow.class)))
        .isEqualTo("running");
  }
}
