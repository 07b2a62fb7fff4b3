package io.echofield.swarmkit.api.record;

import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.text.NaturalOrder;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An operator's poll on whether members support a feature. Questions and answers are stored in the
 * ledger, so they travel over any link and reach absent machines later. Confined to the driver
 * thread.
 */
public final class MemberPoll {
  /**
   * Maximum number of recent questions that are read. Each side of a partition may have asked its
   * own.
   */
  public static final int QUESTIONS_MAX = 16;

  private static final int ENTRIES_MAX = 32_768;

  private final SwarmNode node;
  private final String answer;
  private final List<TaskKey> questions;

  /**
   * Loads the recent poll questions from the ledger. {@code TaskIndex.recentNext} must have
   * returned true.
   *
   * @param question the record type of the questions
   * @param answer the text of an answering note
   */
  public MemberPoll(SwarmNode node, RecordType<?> question, String answer) {
    this.node = node;
    this.answer = answer;
    this.questions = question.recent(node, QUESTIONS_MAX).stream().map(StoredRecord::key).toList();
  }

  public List<TaskKey> questions() {
    return questions;
  }

  public boolean isAsked() {
    return !questions.isEmpty();
  }

  /**
   * Returns the command that writes this node's answer, if there is a question and no earlier
   * answer can be verified. An answer may never be verified if its log ended with a restore, or if
   * a clone used the same sequence number.
   */
  public Optional<Command> dueAnswer() {
    LogId own = new LogId(node.self(), (int) node.epoch());
    boolean due =
        isAsked()
            && node.ledger().mayWrite(node.self())
            && answers()
                .noneMatch(given -> given.log().equals(own) && !node.ledger().isForked(given));
    return due ? Optional.of(new Command.AddNote(questions.getFirst(), answer)) : Optional.empty();
  }

  /** Returns the other members that have not sent a verified answer. */
  public List<Author> membersWithoutAnswer() {
    Set<Author> responders =
        answers()
            .filter(node.ledger()::isVerified)
            .map(Entry::author)
            .collect(Collectors.toCollection(TreeSet::new));
    return node.roster().members().stream()
        .map(member -> member.author())
        .filter(member -> !member.equals(node.self()) && !responders.contains(member))
        .toList();
  }

  /**
   * Returns the {@link #membersWithoutAnswer} as a phrase: {@code van-1 and van-2: no answer yet}.
   * Empty if all have answered.
   */
  public Optional<String> describeUnanswered() {
    List<Author> members = membersWithoutAnswer();
    if (members.isEmpty()) {
      return Optional.empty();
    }
    List<String> names = members.stream().map(node::nameOf).sorted(NaturalOrder.NAMES).toList();
    return Optional.of(MessageCatalog.joinNames(names) + ": no answer yet");
  }

  /**
   * Returns the answers from the tasks' histories, because a task's state has only the newest
   * notes.
   */
  private Stream<Entry> answers() {
    return questions.stream()
        .flatMap(key -> node.ledger().reader().history(key, 0, ENTRIES_MAX).stream())
        .map(StoredEntry::entry)
        .filter(entry -> entry.noteText().equals(answer));
  }
}
