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
 * their action. The last note gives the reading that ended the repair. Pure.
 *
 * @param condition of the rule, as in the configuration
 * @param steps names of actions
 * @param reading its name
 * @param seen the reading with its value and reason
 */
public record RepairNote(String condition, List<String> steps, String reading, String seen) {
  /** Begins the result of an action that only reported what it would do. */
  public static final String DRY_RUN = "dry run: ";

  /** Begins the note that a task waits until somebody approves its next action. */
  private static final String ASKS = "waits for approval";

  private static final String OF = " of ";

  private static final String CURED = "cured: ";
  private static final String BACK = "came back: ";
  private static final String USELESS = "it did not help: ";

  private static final String RAN = "already ran for this fault: ";

  private static final Pattern TEXT =
      Pattern.compile("rule (.{1,400}) -> ([a-z0-9, -]{1,300}): (([a-z][a-z0-9_]{0,31}) .*)");

  /** A reading as it is stored: its name, and its value or that it has none. */
  private static final Pattern SEEN =
      Pattern.compile(
          "([a-z][a-z0-9_]{0,31}) (?:(-?[0-9]{1,15}(?:\\.[0-9]{1,3})?)|was not read)(?=$|[,;])");

  /** What precedes a reading in a note, or in the reason of a failure. */
  private static final Pattern BEFORE_SEEN =
      Pattern.compile(
          "rule .{1,400}? -> [a-z0-9, -]{1,300}: |"
              + CURED
              + "|"
              + BACK
              + "|(?:[a-z0-9-]{1,32}: )?"
              + USELESS);

  /**
   * Words the reading in a note, or in the reason of a failure, for people. Released nodes read
   * these texts, so they are stored with name and value. Returns any other text unchanged.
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

  /** Returns the reading in a note, if that says that the trouble ended. */
  public static Optional<String> curedIn(String note) {
    return after(CURED, note);
  }

  /** Returns the reading in a note, if that says that the trouble returned. */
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

  /** Returns the result of an action, or the reason why it failed. */
  static String of(ActionName action, String text) {
    return action.text() + ": " + text;
  }

  /** Returns the note on the reading that ended the trouble. */
  static String cured(String seen) {
    return CURED + seen;
  }

  /** Returns the note on a trouble that returned soon after the repair. */
  static String back(String seen) {
    return BACK + seen;
  }

  /** Returns the note that an action ran for an earlier task, whose repair did not hold. */
  static String ranBefore(ActionName action) {
    return RAN + action.text();
  }

  /** Whether an action ran to its end for the fault of a task, also for an earlier task of it. */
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

  /** Returns the action for which the task's node asked last; empty if it never did. */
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

  /** Returns the reading that ended the trouble; empty if it lasts or returned. */
  public static Optional<String> cured(TaskView task) {
    return last(task, CURED);
  }

  /** Whether a note says that a repair helped. */
  public static boolean isCure(Body.Note note) {
    return note.text().startsWith(CURED);
  }

  /** Returns when a repair helped; empty if none did, or if the trouble returned. */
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

  /** Returns the reading when the trouble returned soon after the repair; empty if it did not. */
  public static Optional<String> back(TaskView task) {
    return last(task, BACK);
  }

  /** Returns the last note on the end of the trouble, if it begins like this. */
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

  /** Reads a result, or the reason of a failure. */
  public Outcome outcome(String text) {
    return steps.stream()
        .filter(step -> text.startsWith(step + ": "))
        .findFirst()
        .map(step -> new Outcome(Optional.of(step), text.substring(step.length() + 2)))
        .orElseGet(() -> new Outcome(Optional.empty(), text));
  }
}
