package io.echofield.swarmkit.feature.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.feature.group.GroupMember.Contact;
import io.echofield.swarmkit.feature.group.GroupMember.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollTest {
  /**
   * Reads machines such as {@code done waiting:away due}: a state, or {@code due} without a task;
   * then perhaps {@code away}, {@code indirect}, {@code carried} and {@code skipped}.
   */
  private static Roll roll(int batch, int present, String machines) {
    List<GroupMember> members = new ArrayList<>();
    Set<Integer> skipped = new TreeSet<>();
    for (String word : machines.split(" ", -1)) {
      int index = members.size();
      String state = word.replaceFirst(":.*", "");
      Contact contact =
          word.contains("carried")
              ? Contact.CARRIED
              : word.contains("away")
                  ? Contact.AWAY
                  : word.contains("indirect") ? Contact.INDIRECT : Contact.REACHABLE;
      members.add(
          new GroupMember(
              index,
              new Author(Bytes.ofHex(Texts.format("%012x", index))),
              state.equals("due") ? State.WAITING : State.valueOf(state.toUpperCase(Locale.ROOT)),
              !state.equals("due") && !state.equals("receiving"),
              contact));
      if (word.contains("skipped")) {
        skipped.add(index);
      }
    }
    return new Roll(batch, present, members, skipped);
  }

  private static String indexes(List<GroupMember> members) {
    return members.stream()
        .map(one -> String.valueOf(one.index()))
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a machine keeps its turn while it gets packages, 1, 2, receiving due, '', ''",
    "and its batch waits for it, 2, 2, due receiving, '', ''",
    "but not one that is later, 1, 2, due receiving, 0, ''",
    "nor one that loses its link, 1, 2, receiving:away due, 1, ''",
    "which keeps nobody from leaving, 1, 2, receiving:away done:away, '', ''",
    "nor one that was absent, 1, 0, receiving due, 1, ''",
    "another build releases nothing, 1, 2, contradicted due, '', ''",
    "until a retry passes it, 1, 2, contradicted:skipped due, 1, ''",
    "without a batch all get it, 0, 1, due due:away, 0 1, ''",
    "the rest follows a crash, 0, 3, failed due due, 1 2, ''",
    "the first batch, 2, 3, due due due, 0 1, ''",
    "a batch ends as a whole, 2, 3, done running due, '', ''",
    "the next batch, 2, 3, done done due, 2, ''",
    "an unverified DONE releases nothing, 1, 2, unconfirmed due, '', 0",
    "a failure releases nothing, 2, 3, done failed due, '', ''",
    "nor does a cancelled task, 1, 2, cancelled due, '', ''",
    "unless it is skipped, 1, 2, cancelled:skipped due, 1, ''",
    "a new failure of a skipped one counts, 1, 2, failed:skipped due, '', ''",
    "silent at work, 1, 2, running:away due, '', 0",
    "silent afterwards, 1, 2, done:away due, '', 0",
    "silent before its turn, 1, 3, done due due:away, '', 2",
    "a skipped silent one holds up nobody, 1, 2, running:away:skipped due, 1, ''",
    "but it does once it is back, 1, 2, running:skipped due, '', ''",
    "an absent one holds up nobody, 1, 1, done due:away due, 2, ''",
    "the others may leave by then, 1, 1, done:away due, 1, ''",
    "those that return are rolled too, 1, 0, due due, 0, ''",
    "and watched, 1, 0, waiting:away due, '', 0",
    "a station comes last,                     1, 1, due due:carried, 0, ''",
    "and not before a verified success,        1, 1, unconfirmed due:carried, '', 0",
    "nor after a failure,                      1, 1, failed due:carried, '', ''",
    "then all stations get it,                 1, 1, done due:carried due:carried, 1 2, ''",
    "without a success only one batch,         1, 0, due:carried due:carried, 0, ''",
    "whose result the other stations await,    1, 0, waiting:carried due:carried, '', ''",
    "but no machine with a link,               1, 0, running:carried due, 1, ''",
    "a van may leave at any moment,            1, 2, unconfirmed:carried due, 1, ''",
    "and the others may then leave too,        1, 2, running:carried done:away, '', ''",
    "machines that nobody hears come last, 1, 0, due:indirect due, 1, ''",
    "and all at once, 1, 0, due:indirect due:indirect due:away, 0 1, ''",
    "and are not waited for, 1, 0, waiting:indirect due, 1, ''"
  })
  void theRulesOfARoll(
      String rule, int batch, int present, String machines, String next, String missing) {
    Roll roll = roll(batch, present, machines);
    assertThat(indexes(roll.nextBatch())).as(rule).isEqualTo(next);
    assertThat(indexes(roll.missingMembers())).as(rule).isEqualTo(missing);
  }

  @Test
  void retrySkipsWhatItCannotRunAgain() {
    Roll roll = roll(6, 6, "failed cancelled removed done:away unconfirmed done due:away");
    assertThat(roll.indexesToSkip()).containsExactlyInAnyOrder(1, 2, 3, 4);
  }

  @Test
  void aRollIsCompleteOnlyWhenNothingIsLeftToWatch() {
    assertThat(roll(1, 2, "done cancelled:skipped").isComplete()).isTrue();
    assertThat(List.of("done running", "done failed", "done due:away", "done unconfirmed"))
        .noneMatch(machines -> roll(1, 2, machines).isComplete());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "failed due done, true",
    "blocked waiting:carried, true",
    "failed:carried due:carried, true",
    "failed running, false",
    "failed running:away, false",
    "failed running:carried, false",
    "contradicted due, true",
    "failed due due, false",
    "done done failed, false",
    "done due, false"
  })
  void aRollForTheFirstTwoMachinesTakesOverOnlyAnIdleFailure(String machines, boolean expected) {
    Roll roll = roll(2, 2, machines);
    Set<Author> firstTwo = Set.of(roll.members().get(0).machine(), roll.members().get(1).machine());
    assertThat(roll.mayBeRedoneBy(firstTwo)).isEqualTo(expected);
  }
}
