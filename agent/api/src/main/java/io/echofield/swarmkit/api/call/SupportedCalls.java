package io.echofield.swarmkit.api.call;

import io.echofield.swarmkit.api.call.CallSignature.Argument;
import io.echofield.swarmkit.api.call.CallSignature.JsonType;
import java.util.List;

/** The calls for other programs. docs/reference/http.md is made from them. */
public final class SupportedCalls {
  /** Each word of a search is compared with the name of every node. */
  private static final int SEARCH_CHARACTERS_MAX = 1_024;

  private static final Argument ID =
      text("id", "of the task; its first 4 or more digits are enough");
  private static final Argument LIMIT = number("limit", "most rows, 1 to 1000 (default)");

  private static final Argument[] OF_HISTORY = {
    text("node", "default: this one"),
    text("reading", "name of one reading"),
    number("since_s", "seconds to look back (default: a day)"),
    number("points", "most points of the reading, 1 to 1000").onlyWith("reading"),
    number("wait_s", "longest wait for the other node's answer")
  };

  static final CallSignature TASK_ADD =
      call(
              "task.add",
              "`id` of the task, which is on this node's disk; perhaps a notice. For several nodes it is the ID of their group",
              text("action", "what to run; required"),
              Argument.of(
                  "params", JsonType.TEXTS, "the action's parameters, like {\"text\": \"hello\"}"),
              text(
                  "on",
                  "the node that runs it (default: this one); several like \"van-1,van-2\" or \"van-*\""),
              flag("all", "every member runs it; with `labels`, every member that has them"),
              number(
                  "batch",
                  "of several nodes, so many run it at a time; the first failure stops the rest"),
              flag("any", "any one node runs it"),
              Argument.of(
                  "labels",
                  JsonType.TEXTS,
                  "any one node with these labels runs it, like {\"site\": \"north\"}"),
              number("priority", "0 to 9, the highest first (default: 4)"),
              number("attempts", "how often it may be tried (default: 1)"),
              number("expires_s", "seconds after which it no longer starts"),
              text("after", "ID of a task that must be done first"),
              flag("exclusive", "never repeated once started"),
              flag(
                  "risked",
                  "permits `exclusive` for any node, although two may run it in a partition, and a reboot of several"),
              flag("check", "also refuse it if its node would not run it for this one"),
              flag(
                  "unchecked",
                  "add it even if its node lacks the action or a parameter, or an argument looks wrong"),
              text("request", "32 random hex digits; calls with the same ones add one task"),
              flag("repeated", "an earlier call with this `request` got no answer")
                  .onlyWith("request"))
          .changing("add the task");

  public static final List<CallSignature> ALL =
      List.of(
          TASK_ADD,
          call(
              "task.actions",
              "`actions` of a node, each with its parameters",
              text("node", "default: this one")),
          call(
              "task.show",
              "`task` with status, reason, holder, parameters and remarks, among them its result; for a group also its machines",
              ID),
          call(
              "task.list",
              "`counts` by status, and `tasks`: open ones first, then the newest",
              text("status", "open, claimed, running, failed, done or cancelled"),
              text("node", "only tasks of this node"),
              text("action", "only tasks with this action"),
              text(
                      "search",
                      "words in the action, parameters or names of nodes; up to 1024 characters")
                  .upTo(SEARCH_CHARACTERS_MAX),
              flag(
                  "hide_internal",
                  "leave internal tasks out of the list and the counts; without a filter, a group has one row"),
              flag("archived", "the archive of the base instead, without `counts`"),
              LIMIT,
              text("after", "`next` of an answer that was not complete")),
          call(
              "task.history",
              "`entries`, one for each change",
              ID,
              LIMIT,
              number("after", "`next` of an answer that was not complete")),
          call("why.task", "`code` and `why` of its state, and what to do `next`", ID),
          call("task.approve", "`id`; the task may run", ID).changing("approve the task"),
          call("task.cancel", "`id`", ID, text("reason", "for its history"))
              .changing("cancel the task"),
          call("task.reopen", "`id`; a finished task runs again", ID).changing("reopen the task"),
          call("task.retry", "`id`; a failed task gets one more attempt", ID)
              .changing("retry the task"),
          call(
              "health.show",
              "`state`, `score` and `readings`, each with name, value and state",
              text("node", "default: this one")),
          call(
              "health.history",
              "`periods` with a fault, newest first; for a reading its points over time; for another node"
                  + " also which times are missing",
              OF_HISTORY),
          call(
                  "health.fetch",
                  "`periods` and the rest as above, of a node that you name; also asks over metered links",
                  OF_HISTORY)
              .changing("fetch the history, also over metered links"),
          call(
              "overview",
              "`headline`, `problems`, `nodes` and `links` of the swarm, as this node sees it",
              flag("quick", "answer sooner; the counts of tasks may be missing")),
          call(
              "status",
              "`state`, `peers`, `links` and `problems` of this node",
              flag("removed_links", "also list removed links with pending entries")),
          call("node.list", "`nodes`, each with node, state and reason"),
          call(
              "link.list",
              "`links`, each with name, state, reason and the number of pending entries"),
          call("ledger.hash", "`ledger`, equal on all nodes with the same `tasks`"));

  private SupportedCalls() {}

  private static CallSignature call(String name, String answer, Argument... arguments) {
    return new CallSignature(name, List.of(arguments), answer, "");
  }

  private static Argument text(String name, String help) {
    return Argument.of(name, JsonType.TEXT, help);
  }

  private static Argument number(String name, String help) {
    return Argument.of(name, JsonType.NUMBER, help);
  }

  private static Argument flag(String name, String help) {
    return Argument.of(name, JsonType.FLAG, help);
  }
}
