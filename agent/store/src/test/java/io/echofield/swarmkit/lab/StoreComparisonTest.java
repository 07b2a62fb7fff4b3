package io.echofield.swarmkit.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.testkit.NodeStoreContract;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The comparison detects planted differences. */
final class StoreComparisonTest {
  private final RandomWrites source = new RandomWrites(1, NodeStoreContract.CODEC);
  private final StoreModel model = new StoreModel();
  private final StoreModel other = new StoreModel();
  private List<Write> last;

  @BeforeEach
  void fill() {
    for (int i = 0; i < 12; i++) {
      last = source.batch(20);
      model.apply(last);
      other.apply(last);
    }
  }

  @Test
  void equalStoresHaveNoDifference() {
    assertThat(StoreComparison.compareAll(other.ledger(), model)).isEmpty();
    assertThat(
            StoreComparison.compareRandomQueries(
                other.ledger(), model, source, new SplittableRandom(1)))
        .isEmpty();
    assertThat(StoreComparison.compareRestored(other.restored(), model.restored())).isEmpty();
  }

  @Test
  void anExtraBatchIsDetected() {
    List<Write> more = new ArrayList<>();
    while (more.stream().noneMatch(Write.Append.class::isInstance)) {
      more.addAll(source.batch(5));
    }
    other.apply(more);
    assertThat(StoreComparison.compareAll(other.ledger(), model)).get().asString().contains("entr");
    assertThat(StoreComparison.compareRestored(other.restored(), model.restored())).isPresent();
  }

  @Test
  void anOutdatedLiveListIsDetected() {
    Write.Live live =
        last.stream()
            .filter(Write.Live.class::isInstance)
            .map(Write.Live.class::cast)
            .filter(list -> !list.entries().isEmpty())
            .reduce((a, b) -> b)
            .orElseThrow();
    other.apply(List.of(new Write.Live(live.task(), live.entries().subList(1, 1))));
    assertThat(StoreComparison.compareAll(other.ledger(), model)).isPresent();
  }

  @Test
  void anEntryWithAnotherFlagIsFound() {
    List<StoredEntry> all = model.ledger().all();
    List<StoredEntry> changed = new ArrayList<>(all);
    StoredEntry one = all.get(3);
    changed.set(3, new StoredEntry(one.entry(), one.arrival(), !one.signatureValid()));
    assertThat(StoreComparison.compareEntries("arrivals", changed, all))
        .get()
        .asString()
        .startsWith("arrivals: position 3 has entry " + one.entry().id());
  }

  @Test
  void anOutdatedCounterIsDetected() {
    Map<Write.Counter.Name, Long> before = model.restored().counters();
    other.apply(List.of(new Write.Counter(Write.Counter.Name.SESSION, Long.MAX_VALUE >> 8)));
    assertThat(StoreComparison.compareRestored(other.restored(), model.restored()))
        .get()
        .asString()
        .startsWith("counters: ")
        .endsWith(" instead of " + before);
  }
}
