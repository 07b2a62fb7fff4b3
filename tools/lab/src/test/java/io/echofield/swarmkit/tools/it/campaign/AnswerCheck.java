package io.echofield.swarmkit.tools.it.campaign;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** Only the operator changes an outcome: forgetting, restarts and new keys do not. */
final class AnswerCheck implements Check {
  private record Seen(Answer answer, int retries, boolean isCancelled) {}

  private final Map<String, Seen> seen = new HashMap<>();

  @Override
  public void always(SeedTrial trial) {
    for (Work work : trial.work()) {
      Answer now = trial.operator.show(work.id);
      Seen before = seen.put(work.id, new Seen(now, work.retries, work.isCancelled));
      Predicate<Answer.Part> ofMember =
          part -> trial.fleet.all().stream().anyMatch(one -> one.name.equals(part.machine()));
      if (before != null && !follows(work, before, now, part -> true)) {
        FaultKind fault =
            follows(work, before, now, ofMember)
                ? FaultKind.RESULT_LOST_BY_REMOVAL
                : FaultKind.ANSWER_CHANGED;
        trial.findings.add(fault, before.answer() + ", and now " + now);
      }
      if (now.is("done") && !now.parts().stream().allMatch(part -> part.is("done"))) {
        trial.findings.add(FaultKind.DONE_WITHOUT_RUN, now.toString());
      }
    }
  }

  private static boolean follows(
      Work work, Seen before, Answer now, Predicate<Answer.Part> compared) {
    if (!now.task().text("action").equals(work.action)
        || now.parts().size() != before.answer().parts().size()) {
      return false;
    }
    boolean mayRunElsewhere = work instanceof Order order && order.kind == Order.Kind.ANY;
    boolean failureStays =
        before.retries() == work.retries
            && before.isCancelled() == work.isCancelled
            && !mayRunElsewhere;
    for (Answer.Part part : before.answer().parts()) {
      String allowed =
          switch (part.status()) {
            case "done" -> "done";
            case "failed" -> failureStays ? "failed" : ".*";
            case "cancelled" -> "cancelled|done"; // it may have finished before it knew
            default -> ".*";
          };
      if (compared.test(part)
          && !part.id().isEmpty()
          && now.parts().stream()
              .noneMatch(same -> same.id().equals(part.id()) && same.is(allowed))) {
        return false;
      }
    }
    return true;
  }
}
