package io.echofield.swarmkit.data.io;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateFileTest {
  private static final StringValue OLD = StringValue.of("old");
  private static final StringValue NEW = StringValue.of("the new state");

  private static StateFile<StringValue> open(SimulatedTree tree) {
    return new StateFile<>(
        new SimulatedTrees(tree, Path.of("/")), Path.of("/carry/state"), StringValue.parser());
  }

  @Test
  void aPowerCutAtAnyStepLeavesTheOldOrTheNewState() {
    for (int seed = 0; seed < 100; seed++) {
      SimulatedTree tree = new SimulatedTree(new SplittableRandom(seed));
      open(tree).save(OLD);
      AtomicInteger stepsLeft = new AtomicInteger(seed % 10);
      tree.beforeChange =
          () -> {
            if (stepsLeft.getAndDecrement() == 0) {
              throw new IllegalStateException("power cut");
            }
          };
      List<StringValue> possible = List.of(NEW);
      try {
        open(tree).save(NEW);
      } catch (IllegalStateException cut) {
        possible = List.of(OLD, NEW);
      }
      tree.losePower();
      assertThat(open(tree).read().orElseThrow()).as("seed " + seed).isIn(possible);
    }
  }

  @Test
  void aFullDiskKeepsTheOldState() {
    SimulatedTree tree = new SimulatedTree(new SplittableRandom(0));
    assertThat(open(tree).save(OLD)).isTrue();
    tree.full = true;
    assertThat(open(tree).save(NEW)).isFalse();
    assertThat(open(tree).read().orElseThrow()).isEqualTo(OLD);
  }

  @Test
  void aStoppingThreadStillSaves(@TempDir Path folder) {
    StateFile<StringValue> file =
        new StateFile<>(FileTrees.REAL, folder.resolve("carry/state"), StringValue.parser());
    Thread.currentThread().interrupt();

    file.save(NEW);

    assertThat(Thread.interrupted()).isTrue();
    assertThat(file.read().orElseThrow()).isEqualTo(NEW);
  }
}
