package io.echofield.swarmkit.api.task;

import static io.echofield.swarmkit.api.call.CallSignature.Argument.flag;
import static io.echofield.swarmkit.api.call.CallSignature.Argument.number;
import static io.echofield.swarmkit.api.call.CallSignature.Argument.text;
import static io.echofield.swarmkit.api.call.CallSignature.Argument.texts;

import io.echofield.swarmkit.api.call.CallSignature;
import io.echofield.swarmkit.api.call.CallSignature.Argument;

/** The signatures of the calls that {@link TaskCalls} answers. */
final class TaskSignatures {
  /**
   * Maximum length of a search. It is limited because each word is compared with every node's name.
   */
  private static final int SEARCH_CHARACTERS_MAX = 1_024;

  private static final Argument ID =
      text("id").meaning("the task's ID; its first 4 or more digits are enough");
  private static final Argument LIMIT =
      number("limit").meaning("maximum number of rows, 1 to 1000 (default)");
  private static final String NEXT = "`next` from the previous page";

  private static final Argument[] OF_NEW_TASK = {
    text("action").meaning("what to run; required"),
    texts("params").meaning("the action's parameters, like {\"text\": \"hello\"}"),
    text("on")
        .meaning(
            "the node that runs it (default: this one); several like \"van-1,van-2\" or \"van-*\""),
    flag("all").meaning("every member runs it; with `labels`, every member that has them"),
    number("batch").meaning("how many nodes run it at a time; the first failure stops the rest"),
    flag("any").meaning("any one node runs it"),
    texts("labels").meaning("any one node with these labels runs it, like {\"site\": \"north\"}"),
    number("priority").meaning("0 to 9, the highest first (default: 4)"),
    number("attempts").meaning("maximum number of attempts (default: 1)"),
    number("expires_s").meaning("seconds after which it no longer starts"),
    text("after").meaning("ID of a task that must be done first"),
    flag("exclusive").meaning("never repeated once started"),
    flag("risked")
        .meaning(
            "permits `exclusive` for any node, although two may run it in a partition, and a reboot of several"),
    flag("check").meaning("fail if the target would refuse the task from this node"),
    flag("unchecked")
        .meaning(
            "add it even if its node lacks the action or a parameter, or an argument looks wrong"),
    text("request").meaning("32 random hex digits; calls with the same value add only one task"),
    flag("repeated")
        .meaning("an earlier call with this `request` got no answer")
        .onlyWith("request")
  };

  static final CallSignature ADD =
      CallSignature.of("task.add", OF_NEW_TASK)
          .changing("add the task")
          .supported(
              "`id` of the task, which is on this node's disk; perhaps a notice. For several nodes it is the ID of their group")
          .forLogins();
  static final CallSignature CHECK = CallSignature.of("task.check", OF_NEW_TASK).forLogins();
  static final CallSignature ACTIONS =
      CallSignature.of("task.actions", text("node").meaning("default: this one"))
          .supported("`actions` of a node, each with its parameters")
          .forLogins();
  static final CallSignature SHOW =
      CallSignature.of("task.show", ID)
          .supported(
              "`task` with status, reason, holder, parameters and remarks, among them its result; for a group also its machines")
          .forReaders();
  static final CallSignature LIST =
      CallSignature.of(
              "task.list",
              text("status").meaning("open, claimed, running, failed, done or cancelled"),
              text("node").meaning("only tasks of this node"),
              text("action").meaning("only tasks with this action"),
              text("search")
                  .meaning(
                      "words in the action, parameters or names of nodes; up to 1024 characters")
                  .upTo(SEARCH_CHARACTERS_MAX),
              flag("hide_internal")
                  .meaning(
                      "leave internal tasks out of the list and the counts; without a filter, a group has one row"),
              flag("archived").meaning("list the archive of the base instead, without `counts`"),
              LIMIT,
              text("after").meaning(NEXT))
          .supported("`counts` by status, and `tasks`: open ones first, then the newest")
          .forReaders();
  static final CallSignature HISTORY =
      CallSignature.of("task.history", ID, LIMIT, number("after").meaning(NEXT))
          .supported("`entries`, one for each change")
          .forReaders();
  static final CallSignature WHY =
      CallSignature.of("why.task", ID)
          .supported("`code` and `why` of its state, and what to do `next`")
          .forReaders();
  static final CallSignature APPROVE =
      CallSignature.of("task.approve", ID)
          .changing("approve the task")
          .supported("`id`; the task may run")
          .forLogins();
  static final CallSignature CANCEL =
      CallSignature.of("task.cancel", ID, text("reason").meaning("recorded in the task's history"))
          .changing("cancel the task")
          .supported("`id`")
          .forLogins();
  static final CallSignature REOPEN =
      CallSignature.of("task.reopen", ID)
          .changing("reopen the task")
          .supported("`id`; a finished task runs again");
  static final CallSignature RETRY =
      CallSignature.of("task.retry", ID)
          .changing("retry the task")
          .supported("`id`; a failed task gets one more attempt")
          .forLogins();

  private TaskSignatures() {}
}
