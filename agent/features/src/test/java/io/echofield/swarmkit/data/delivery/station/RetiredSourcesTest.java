package io.echofield.swarmkit.data.delivery.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.RealFileTree;
import io.echofield.swarmkit.data.transport.PacketRoute;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.DeliveredRange;
import io.echofield.swarmkit.wire.collect.SourceReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RetiredSourcesTest {
  private static final Author BASE = new Author(Bytes.ofHex("0000000000bb"));

  @TempDir Path folder;
  private final List<CollectNote> sent = new ArrayList<>();
  private long now;
  private int reads;

  private final RetiredSources.Reader withFiles =
      state -> {
        reads++;
        return SourceReport.newBuilder().addDelivered(DeliveredRange.newBuilder().setFirst(1));
      };

  private RetiredSources start(RetiredSources.Reader reader) {
    RetiredSources retired =
        new RetiredSources(
            name -> RealFileTree.creating(folder), (to, note) -> sent.add(note), () -> now);
    retired.setInactive(List.of("camera"), reader);
    return retired;
  }

  /** Lets the base answer whatever is due, and returns how many reports that were. */
  private int exchange(RetiredSources retired, long session, boolean metered) throws IOException {
    sent.clear();
    PacketRoute route = new PacketRoute(Optional.empty(), metered, false);
    assertThat(retired.report(new BaseContact(BASE, session, route, !metered))).isPresent();
    for (CollectNote note : sent) {
      retired.onReceipt(note);
    }
    return sent.size();
  }

  @Test
  void theBaseIsToldOnceForEachOfItsStartsAndOnceADay() throws IOException {
    RetiredSources retired = start(withFiles);
    assertThat(exchange(retired, 1, false)).isOne();

    now += TimeUnit.HOURS.toMillis(23);
    retired.setInactive(List.of("camera"), withFiles);
    assertThat(exchange(retired, 1, true)).as("by another route").isZero();
    assertThat(exchange(retired, 2, true)).as("after a start").isOne();
    now += TimeUnit.DAYS.toMillis(1);
    assertThat(exchange(retired, 2, true)).as("after a day").isOne();
    assertThat(reads).isOne();
  }

  @Test
  void carriersTakeAnAnsweredReportOnlyIfItCanShowALoss() throws IOException {
    RetiredSources.Reader empty = state -> SourceReport.newBuilder();
    RetiredSources retired = start(empty);
    assertThat(retired.shipments(BASE)).hasSize(1);
    assertThat(exchange(retired, 1, false)).isOne();

    assertThat(start(empty).shipments(BASE)).isEmpty();
    assertThat(start(withFiles).shipments(BASE)).hasSize(1);
  }
}
