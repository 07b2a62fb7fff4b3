package io.echofield.swarmkit.tools.it.campaign;

import io.echofield.swarmkit.tools.show.AnswerFields;
import java.util.List;

/** What {@code task show} says of a task or a group. */
record Answer(AnswerFields document) {
  /**
   * The share of one machine.
   *
   * @param id empty while a roll has not given it a task
   * @param text its result and the reason for its status
   */
  record Part(String machine, String id, String status, String text) {
    boolean is(String statuses) {
      return status.matches(statuses);
    }

    boolean isUnderWay() {
      return !id.isEmpty() && is("open|waiting|claimed|running");
    }
  }

  AnswerFields task() {
    return document.doc("task");
  }

  /** Whether the status is one of these, which are separated by bars. */
  boolean is(String statuses) {
    return status().matches(statuses);
  }

  private String status() {
    // A retried task stays "failed" until its next attempt begins.
    String status = task().text("code").equals("task-retries") ? "open" : task().text("status");
    if (status.equals("open") && task().flag("expired")) {
      return "expired";
    }
    return status.equals("open") && task().has("blocked_by") ? "blocked" : status;
  }

  boolean isCancelling() {
    return task().flag("cancelling");
  }

  List<Part> parts() {
    if (document.has("machines")) {
      return document.docs("machines").stream()
          .map(row ->
              new Part(
                  row.text("node"),
                  row.text("id"),
                  row.text("status"),
                  row.text("text") + " " + row.text("result")))
          .toList();
    }
    String machine = task().text(task().has("holder") ? "holder" : "target");
    List<String> remarks = task().docs("remarks").stream().map(row -> row.text("text")).toList();
    return List.of(
        new Part(machine, task().text("id"), status(), task().text("why") + " " + remarks));
  }

  @Override
  public String toString() {
    return "%s %s is %s %s".formatted(task().text("action"), task().text("id"), status(), parts());
  }
}
