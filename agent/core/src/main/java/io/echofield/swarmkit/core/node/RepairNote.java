package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.health.ReadingText;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.time.HybridTime;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes and reads the texts about a repair in the ledger.
 *
 * <p>The first note gives the rule and its reason ({@code rule web down for 3 cycles ->
 * restart-web, reboot: web_up 0, no process}). Results and failure reasons begin with the name of
 * their action. The last note gives the reading that ended the repair. Has no side effects.
 *
 * @param condition the rule's condition, as configured
 * @param steps the names of the rule's actions
 * @param reading the name of the reading that triggered the rule
 * @param seen the reading with its value and reason
 */
public record RepairNote(String condition, List<String> steps, String reading, String seen) {
  /** Prefix of the result of a dry run. */
  public static final String DRY_RUN = "dry run: ";

  /** Prefix of the note that says that a task's next action needs approval. */
  private static final String ASKS = "waits for approval";

  private static final String OF = " of ";

  private static final String CURED = "cured: ";
  private static final String BACK = "came back: ";
  private static final String USELESS = "it did not help: ";

  private static final String RAN = "already ran for this fault: ";

  private static final Pattern TEXT =
      Pattern.compile("rule (.{1,400}) -> ([a-z0-9, -]{1,300}): (([a-z][a-z0-9_]{0,31}) .*)");

  /** Matches a stored reading: its name, followed by its value or "was not read". */
  private static final Pattern SEEN =
      Pattern.compile(
          "([a-z][a-z0-9_]{0,31}) (?:(-?[0-9]{1,15}(?:\\.[0-9]{1,3})?)|was not read)(?=$|[,;])");

  /** Matches the text before a reading in a note or a failure reason. */
  private static final Pattern BEFORE_SEEN =
      Pattern.compile(
          "rule .{1,400}? -> [a-z0-9, -]{1,300}: |"
              + CURED
              + "|"
              + BACK
              + "|(?:[a-z0-9-]{1,32}: )?"
              + USELESS);

  /**
   * Rewrites the reading in a note or failure reason for display. The stored form keeps the raw
   * name and value, because released nodes parse it. Returns any other text unchanged.
   */
  public static String plain(String stored) {
    Matcher before = BEFORE_SEEN.matcher(stored);
    return before.lookingAt() ? before.group() + plainSeen(stored.substring(before.end())) : stored;
  }

  /** Whether a text, stored or {@link #plain}, reports the reading before or after a repair. */
  public static boolean isAboutReading(String text) {
    return BEFORE_SEEN.matcher(text).lookingAt();
  }

  /** Like {@link #plain}, for a text that begins with the reading, such as {@link #seen}. */
  public static String plainSeen(String seen) {
    Matcher reading = SEEN.matcher(seen);
    if (!reading.lookingAt()) {
      return seen;
    }
    String name = reading.group(1);
    String worded =
        reading.group(2) == null
            ? ReadingText.subject(name) + " was not read"
            : ReadingText.of(name, new BigDecimal(reading.group(2)).movePointRight(3).longValue());
    return worded + seen.substring(reading.end());
  }

  /** Returns a reading that has no value, as it is stored. */
  static String unread(String name) {
    return name + " was not read";
  }

  /** Returns the reason why an attempt failed although its action ran. */
  static String useless(String seen) {
    return USELESS + seen;
  }

  /** Returns whether a note says why a rule fired. */
  public static boolean isFired(String note) {
    return TEXT.matcher(note).matches();
  }

  /** Returns the reading from a note that reports a successful repair; empty for other notes. */
  public static Optional<String> curedIn(String note) {
    return after(CURED, note);
  }

  /** Returns the reading from a note that reports a recurring fault; empty for other notes. */
  public static Optional<String> backIn(String note) {
    return after(BACK, note);
  }

  /** Returns what an action would have done, if this is the result of a dry run. */
  public static Optional<String> dryRunIn(String result) {
    return after(DRY_RUN, result);
  }

  /** Whether a note asks for an approval. */
  public static boolean isAsking(String note) {
    return note.startsWith(ASKS);
  }

  private static Optional<String> after(String begin, String note) {
    return note.startsWith(begin) ? Optional.of(note.substring(begin.length())) : Optional.empty();
  }

  /** Returns the note on why a rule fired. */
  static String fired(Rule rule, String seen) {
    return "rule " + rule.text() + ": " + seen;
  }

  /** Formats an action's result or failure reason, prefixed with the action's name. */
  static String of(ActionName action, String text) {
    return action.text() + ": " + text;
  }

  /** Returns the note that reports a successful repair, with the reading that shows it. */
  static String cured(String seen) {
    return CURED + seen;
  }

  /** Returns the note that reports that a fault recurred soon after its repair. */
  static String back(String seen) {
    return BACK + seen;
  }

  /** Returns the note that an action already ran in an earlier task for the same fault. */
  static String ranBefore(ActionName action) {
    return RAN + action.text();
  }

  /** Whether an action has completed for a task's fault, in this task or an earlier one. */
  static boolean hasRun(TaskView task, ActionName action) {
    return notes(task).anyMatch(ranBefore(action)::equals)
        || task.results()
            .map(Body.Result::text)
            .anyMatch(
                text -> text.startsWith(of(action, "")) && !text.startsWith(of(action, DRY_RUN)));
  }

  /** Reads why a task's rule fired; empty if no rule created the task. */
  public static Optional<RepairNote> of(TaskView task) {
    return notes(task)
        .map(TEXT::matcher)
        .filter(Matcher::matches)
        .findFirst()
        .map(
            note ->
                new RepairNote(
                    note.group(1),
                    List.of(note.group(2).split(", ")),
                    note.group(4),
                    note.group(3)));
  }

  private static Stream<String> notes(TaskView task) {
    return notes(task, task.creator());
  }

  private static Stream<String> notes(TaskView task, Author author) {
    return task.remarks().stream()
        .filter(remark -> remark.author().equals(author))
        .flatMap(remark -> remark.body() instanceof Body.Note note ? Stream.of(note) : Stream.of())
        .map(Body.Note::text);
  }

  /** Returns the note that an action needs an approval. */
  static String asks(ActionName action) {
    return ASKS + OF + action.text();
  }

  /**
   * Returns the action for which the task's node last requested approval; empty if it never did.
   */
  static Optional<String> asked(TaskView task) {
    return task.target().stream()
        .flatMap(target -> notes(task, target))
        .filter(text -> text.startsWith(ASKS + OF))
        .reduce((first, second) -> second)
        .map(text -> text.substring(ASKS.length() + OF.length()));
  }

  /** Whether the task's node has asked for an approval and has none for the next attempt. */
  public static boolean isWaiting(TaskView task) {
    return !task.approved()
        && !task.settled()
        && task.status() != TaskStatus.RUNNING
        && asked(task).isPresent();
  }

  /**
   * Returns the reading that showed the repair's success; empty if the fault persists or has
   * recurred.
   */
  public static Optional<String> cured(TaskView task) {
    return last(task, CURED);
  }

  /** Whether a note says that a repair helped. */
  public static boolean isCure(Body.Note note) {
    return note.text().startsWith(CURED);
  }

  /** Returns when a repair succeeded; empty if it did not, or if the fault recurred. */
  public static Optional<HybridTime> curedAt(TaskView task) {
    return task.remarks().stream()
        .filter(remark -> remark.author().equals(task.creator()))
        .filter(remark -> remark.body() instanceof Body.Note note && isCure(note))
        .map(Entry::hlc)
        .findFirst()
        .filter(at -> cured(task).isPresent());
  }

  /** Returns the first term of the condition, without how long it must hold: {@code web down}. */
  public String fault() {
    return condition.split(" for | and ", 2)[0];
  }

  /** Returns the action of the task's last attempt; empty if the ledger does not name it. */
  public Optional<String> lastAction(TaskView task) {
    return steps.size() == 1
        ? Optional.of(steps.get(0))
        : task.results()
            .filter(result -> result.gen() == task.gen() && result.term() == task.term())
            .flatMap(result -> outcome(result.text()).action().stream())
            .findFirst();
  }

  /**
   * Returns the reading with which the fault recurred soon after the repair; empty if it did not.
   */
  public static Optional<String> back(TaskView task) {
    return last(task, BACK);
  }

  /**
   * Returns the rest of the last "cured" or "came back" note, if that note has the given prefix.
   */
  private static Optional<String> last(TaskView task, String begin) {
    return notes(task)
        .filter(text -> text.startsWith(CURED) || text.startsWith(BACK))
        .reduce((first, second) -> second)
        .flatMap(text -> after(begin, text));
  }

  /** Returns what the action would have done, if it was a dry run. */
  public static Optional<String> wouldDo(TaskView task) {
    return task.results()
        .map(Body.Result::text)
        .reduce((first, second) -> second)
        .flatMap(RepairNote::dryRunIn);
  }

  /**
   * The result of an action.
   *
   * @param action empty if the text does not name it
   */
  public record Outcome(Optional<String> action, String text) {}

  /** Splits a result or failure reason into the action's name and the remaining text. */
  public Outcome outcome(String text) {
    return steps.stream()
        .filter(step -> text.startsWith(step + ": "))
        .findFirst()
        .map(step -> new Outcome(Optional.of(step), text.substring(step.length() + 2)))
        .orElseGet(() -> new Outcome(Optional.empty(), text));
  }
}
