package io.echofield.swarmkit.security;

import static io.echofield.swarmkit.security.PointTables.BUSY_USES;
import static io.echofield.swarmkit.security.PointTables.PERIOD_NANOS;
import static io.echofield.swarmkit.security.PointTables.POINTS_MAX;
import static io.echofield.swarmkit.security.PointTables.WIDE_MAX;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.testing.Needs;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PointTablesTest {
  private static final Bytes POINT = CurvePoint.BASE;

  private long nowNanos;
  private final List<Runnable> reviews = new ArrayList<>();
  private final PointTables tables = new PointTables(() -> nowNanos, reviews::add);

  @Test
  void aPointHasAWideTableOnlyWhileItIsBusy() {
    PointTable narrow = use(POINT, BUSY_USES - 1);
    PointTable wide = use(POINT, 1);
    assertThat(wide).isNotSameAs(narrow);

    use(POINT, BUSY_USES);
    passAPeriod();
    assertThat(use(POINT, BUSY_USES - 1)).isSameAs(wide);

    passAPeriod();
    assertThat(use(POINT, 1)).isSameAs(narrow);
    assertThat(reviews).isEmpty();
  }

  @Test
  void aTrickleOfChecksNeverBuildsAWideTable() {
    PointTable narrow = use(POINT, 1);
    for (int period = 0; period < 5; period++) {
      passAPeriod();
      assertThat(use(POINT, BUSY_USES - 1)).isSameAs(narrow);
    }
  }

  @Test
  void oneBusyPointTooManyWaitsUntilAWideTableIsReleased() {
    List<Bytes> points = points(WIDE_MAX);
    points.forEach(point -> use(point, BUSY_USES));
    PointTable narrow = use(POINT, 1);
    assertThat(use(POINT, BUSY_USES)).isSameAs(narrow);

    passAPeriod();

    assertThat(use(POINT, BUSY_USES)).isNotSameAs(narrow);
  }

  @Test
  @Needs.Time
  void dropsThePointThatWasUsedLeastRecently() {
    List<Bytes> points = points(POINTS_MAX);
    List<PointTable> first = points.stream().map(point -> use(point, 1)).toList();
    use(points.get(0), 1);

    use(POINT, 1);

    assertThat(use(points.get(0), 1)).isSameAs(first.get(0));
    assertThat(use(points.get(1), 1)).isNotSameAs(first.get(1));
  }

  private PointTable use(Bytes point, int times) {
    return Stream.generate(() -> tables.of(point).orElseThrow())
        .limit(times)
        .toList()
        .get(times - 1);
  }

  private void passAPeriod() {
    nowNanos += PERIOD_NANOS + 1;
    List<Runnable> due = List.copyOf(reviews);
    reviews.clear();
    due.forEach(Runnable::run);
  }

  private static List<Bytes> points(int count) {
    Random random = new Random(1);
    return Stream.generate(
            () -> {
              byte[] bytes = new byte[CurvePoint.BYTES];
              random.nextBytes(bytes);
              return Bytes.copyOf(bytes);
            })
        .filter(bytes -> CurvePoint.decode(bytes).isPresent())
        .limit(count)
        .toList();
  }
}
