package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.time.WallTime;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The notes in which a node asks a task's creator for the time, and the creator answers (H-5).
 * Their form is wire format. Has no side effects.
 */
public final class ClockNotes {

  private static final Pattern REQUEST =
      Pattern.compile("asks for the time \\(([0-9a-f]{16})\\)(?:: .*)?");
  private static final Pattern ANSWER =
      Pattern.compile("answers \\(([0-9a-f]{16})\\): Unix time ([0-9]{1,15}) ms");

  /** Note by which a node records that a task had already expired when its creator exported it. */
  static final Body.Note EXPORTED_LATE = new Body.Note("expired before it was exported");

  /** The creator's wall-clock time when the request with this nonce arrived. */
  record Answer(Entry entry, String nonce, long wallMillis) {}

  private ClockNotes() {}

  static Body.Note request(String nonce, long wallMillis) {
    String clock =
        WallTime.isPlausible(wallMillis) ? "its clock may be wrong" : "its clock is not set";
    return new Body.Note("asks for the time (" + nonce + "): " + clock);
  }

  static Body.Note answer(String nonce, long wallMillis) {
    return new Body.Note("answers (" + nonce + "): Unix time " + wallMillis + " ms");
  }

  /** Returns the nonce of a time request; empty for any other entry. */
  static Optional<String> nonce(Entry entry) {
    return match(REQUEST, entry).map(found -> found.group(1));
  }

  /** Returns the answers whose author is the task's creator, verified or not. */
  static Stream<Answer> answers(TaskView task) {
    return task.remarks().stream()
        .filter(remark -> remark.author().equals(task.creator()))
        .flatMap(remark -> answerIn(remark).stream());
  }

  static Optional<Answer> answerIn(Entry entry) {
    return match(ANSWER, entry)
        .map(found -> new Answer(entry, found.group(1), Long.parseLong(found.group(2))));
  }

  /** Whether a node has asked for the time because of this task. */
  public static boolean hasAsked(TaskView task, Author node) {
    return nonces(task, node).findAny().isPresent();
  }

  /** Whether a node has an unanswered time request on this task. */
  public static boolean awaitsAnswer(TaskView task, Author node) {
    return countUnanswered(task, node) > 0;
  }

  static long countUnanswered(TaskView task, Author node) {
    List<String> answered = answers(task).map(Answer::nonce).toList();
    return nonces(task, node).filter(nonce -> !answered.contains(nonce)).count();
  }

  /** Returns the request to which an answer belongs, if this node wrote it. */
  static Optional<Entry> requestOf(Answer answer, TaskView task, Author node) {
    return task.remarks().stream()
        .filter(remark ->
            remark.author().equals(node) && nonce(remark).equals(Optional.of(answer.nonce())))
        .findFirst();
  }

  private static Stream<String> nonces(TaskView task, Author node) {
    return task.remarks().stream()
        .filter(remark -> remark.author().equals(node))
        .flatMap(remark -> nonce(remark).stream());
  }

  private static Optional<Matcher> match(Pattern pattern, Entry entry) {
    return entry.body() instanceof Body.Note note
        ? Optional.of(pattern.matcher(note.text())).filter(Matcher::matches)
        : Optional.empty();
  }
}
