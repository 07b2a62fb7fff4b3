package io.echofield.swarmkit.data.delivery.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.delivery.ReportOrders;
import io.echofield.swarmkit.data.delivery.SourceKind;
import io.echofield.swarmkit.data.delivery.SourceOptions;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.transport.PacketRoute;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.ReportOrder;
import io.echofield.swarmkit.wire.collect.SourceReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceExchangeTest implements PieceTransport, ReportRuns {
  private static final Author BASE = new Author(Bytes.ofHex("0000000000bb"));

  private final List<CollectNote> sent = new ArrayList<>();
  private final List<Manifest.Content> served = new ArrayList<>();
  private List<Long> runs = List.of();
  private long now = 60_000; // The source has run before.
  private final SourceExchange<String> exchange =
      new SourceExchange<>(
          new Options(SourceKind.MESSAGES, "sensors", 0, Optional.empty(), false),
          this,
          (to, note) -> sent.add(note),
          () -> now,
          this,
          new SplittableRandom(1));

  private record Options(
      SourceKind kind,
      String name,
      long maxWaitMillis,
      Optional<Long> expectMillis,
      boolean metered)
      implements SourceOptions {}

  @BeforeEach
  void offerData() throws IOException {
    connect(1, false);
    Manifest.Content content = Manifest.readable(Bytes.copyOf(new byte[100]));
    exchange.offer("data", Manifest.of(100, content), content);
    pass(0);
  }

  private void connect(long session, boolean metered) {
    exchange.setBase(
        Optional.of(
            new BaseContact(
                BASE, session, new PacketRoute(Optional.empty(), metered, false), !metered)));
  }

  private void pass(long seconds) {
    long end = now + 1_000 * seconds;
    do {
      now = Math.min(end, exchange.step(SourceReport.getDefaultInstance(), Long.MAX_VALUE));
    } while (now < end);
  }

  @Test
  void anUnansweredReportIsRepeatedEverMoreRarely() {
    pass(3_600);

    assertThat(sent).hasSizeBetween(20, 40).containsOnly(sent.get(0));
    assertThat(exchange.hold()).isEqualTo(CollectHold.NO_ANSWER);
  }

  @Test
  void aDownloadCountsAsAnAnswerOnlyWhileItReadsNewBytes() throws IOException {
    for (int offset : List.of(0, 1, 2, 3, 3)) {
      pass(100);
      assertThat(exchange.hold()).isEqualTo(CollectHold.NOT_HELD);
      assertThat(served.get(0).read(offset, 1).size()).isOne();
    }

    pass(100);
    assertThat(exchange.hold()).isEqualTo(CollectHold.NO_ANSWER);
  }

  @Test
  void onlyTheBasesReceiptForTheLatestReportIsAccepted() {
    long serial = sent.get(0).getSerial();

    assertThat(exchange.accept(BASE, serial + 1, CollectHold.BUDGET)).isFalse();
    assertThat(exchange.accept(new Author(Bytes.ofHex("0000000000cc")), serial, CollectHold.BUDGET))
        .isFalse();
    assertThat(exchange.hold()).isEqualTo(CollectHold.NOT_HELD);
    assertThat(exchange.accept(BASE, serial, CollectHold.UNRECOGNIZED)).isTrue();
    assertThat(exchange.hold()).isEqualTo(CollectHold.NOT_PUBLISHED);
  }

  @Test
  void aRestartOfTheBaseVoidsTheOfferAndItsReceipt() {
    connect(2, false);
    pass(0);

    assertThat(sent).hasSize(2);
    assertThat(served).isEmpty();
    assertThat(exchange.accept(BASE, sent.get(0).getSerial(), CollectHold.NOT_HELD)).isFalse();
  }

  @Test
  void anIdleSourceRepeatsItsFirstReportOnceAndThenReportsEverySixHours() {
    exchange.end();
    pass(301);
    assertThat(sent).hasSize(2);

    sent.remove(0);
    exchange.end();

    pass(6 * 3_600 - 2);
    assertThat(sent).hasSize(1);
    pass(3);
    assertThat(sent).hasSize(2);
  }

  @ParameterizedTest(name = "metered: {0}")
  @CsvSource({"false, 1", "true, 0"})
  void aFreeLinkFollowsACarriersReportWithANewerOne(boolean metered, int reports)
      throws IOException {
    connect(2, metered);
    pass(0);
    exchange.end();
    sent.clear();

    long carried =
        exchange.orderForCarrier(SourceReport.getDefaultInstance()).getOrder().getNumber();
    pass(0);

    assertThat(sent)
        .hasSize(reports)
        .allMatch(note -> note.getReport().getLinkOrder().getNumber() > carried);
  }

  @Test
  void dataWaitsOnAMeteredRoute() {
    connect(1, true);

    assertThat(exchange.mayOffer()).isFalse();
    assertThat(exchange.hold()).isEqualTo(CollectHold.METERED);
  }

  @Test
  void aLinkPaysForTheOrderOnlyAfterACarrierAndUntilItsReceipt() throws IOException {
    assertThat(lastReport().hasLinkOrder()).isFalse();

    ReportOrder carried = exchange.orderForCarrier(SourceReport.getDefaultInstance()).getOrder();
    exchange.restart();
    pass(0);
    ReportOrder linked = lastReport().getLinkOrder();
    assertThat(ReportOrders.precedes(carried, linked)).isTrue();

    assertThat(exchange.accept(BASE, sent.get(1).getSerial(), CollectHold.NOT_HELD)).isTrue();
    exchange.restart();
    pass(0);
    assertThat(lastReport().hasLinkOrder()).isFalse();

    ReportOrder again = exchange.orderForCarrier(SourceReport.getDefaultInstance()).getOrder();
    assertThat(ReportOrders.precedes(linked, again)).isTrue();
  }

  private SourceReport lastReport() {
    return sent.getLast().getReport();
  }

  @Override
  public List<Long> reportRuns() {
    return runs;
  }

  @Override
  public void saveReportRuns(List<Long> latest) {
    runs = latest;
  }

  @Override
  public Runnable serve(Author reader, Manifest manifest, Manifest.Content content) {
    served.add(content);
    return () -> served.remove(content);
  }

  @Override
  public void send(Subject subject, Author to, Bytes note) {
    throw new AssertionError("notes go through a NoteSender");
  }

  @Override
  public Fetching fetch(Wanted piece, Consumer<FetchResult> onEnd) {
    throw new AssertionError("a source downloads nothing");
  }
}
