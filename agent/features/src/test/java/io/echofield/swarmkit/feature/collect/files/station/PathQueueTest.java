package io.echofield.swarmkit.feature.collect.files.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.data.io.SimulatedTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PathQueueTest {
  private final SplittableRandom random = new SplittableRandom(1);
  private final SimulatedTree tree = new SimulatedTree(random);
  private final PathQueue queue = new PathQueue(tree, "test");
  private final List<PathQueue.Item> model = new ArrayList<>();

  @BeforeEach
  void createFolder() throws IOException {
    PathQueue.deleteAll(tree);
  }

  /** Each hundredth number is far above the others. */
  private void fill(int count, long range) {
    for (int i = 0; i < count; i++) {
      PathQueue.Item item =
          new PathQueue.Item("f" + i, random.nextLong(range) * (i % 100 == 0 ? 1_000 : 1));
      model.add(item);
      queue.add(item);
    }
  }

  private List<PathQueue.Item> drain() {
    List<PathQueue.Item> items = new ArrayList<>();
    queue.retain(item -> !items.add(item));
    return items;
  }

  @ParameterizedTest(name = "{0} items below {1}")
  @CsvSource({"0, 1", "1000, 50", "10000, 1", "10000, 2", "10000, 1000000000"})
  void itSortsLikeAListAndLeavesNoFile(int count, long range) {
    fill(count, range);

    queue.sort();

    model.sort(Comparator.comparingLong(PathQueue.Item::value));
    assertThat(drain()).isEqualTo(model);
    assertThat(tree.files()).isEmpty();
  }

  @Test
  void sortingOnAFullDiskReportsThatItHasDroppedItems() {
    fill(10_000, 1_000);
    tree.full = true;

    queue.sort();

    assertThat(queue.hasOverflowed()).isTrue();
    assertThat(drain()).isNotEmpty();
  }
}
