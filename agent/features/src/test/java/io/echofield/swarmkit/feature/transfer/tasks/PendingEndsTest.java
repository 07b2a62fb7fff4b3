package io.echofield.swarmkit.feature.transfer.tasks;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.node.event.Command.EndTransfers.End;
import io.echofield.swarmkit.feature.transfer.model.TestNode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingEndsTest {
  private final List<List<End>> writes = new ArrayList<>();
  private boolean diskFull;
  private final PendingEnds ends = new PendingEnds(all -> !diskFull && writes.add(all));

  private static End end(int number) {
    return new End(new TaskKey(TestNode.random(number, TaskKey.BYTES)), 0, 1, true, "stored");
  }

  @Test
  void manyFilesAreReportedOnceASecondAndTheLastOneAtOnce() {
    for (int file = 0; file < 50; file++) {
      ends.add(end(file));
      ends.write(file < 49, 50L * file);
    }
    assertThat(writes).extracting(List::size).containsExactly(1, 20, 20, 9);
  }

  @Test
  void anEndDoesNotWaitForAFileThatIsStuck() {
    ends.add(end(1));
    assertThat(ends.write(true, 0)).isEqualTo(Long.MAX_VALUE);
    ends.add(end(2));
    ends.write(true, ends.write(true, 10));
    assertThat(writes).containsExactly(List.of(end(1)), List.of(end(2)));
  }

  @Test
  void aRepeatedEndIsWrittenAgainOnlyIfTheStoreRefusedIt() {
    for (int time = 0; time < 3; time++) {
      diskFull = time == 0;
      ends.add(end(1));
      ends.write(false, time);
    }
    assertThat(writes).containsExactly(List.of(end(1)));
  }
}
