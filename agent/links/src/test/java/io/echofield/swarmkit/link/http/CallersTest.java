package io.echofield.swarmkit.link.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Listening;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.link.http.HttpWire.Opening;
import io.echofield.swarmkit.link.http.HubAuthenticator.Rank;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CallersTest {
  private static final long START = 1_000_000;

  private final HubTestKeys.Door door = new HubTestKeys.Door();
  private final List<Caller> missed = new ArrayList<>();
  private final Callers callers = new Callers(door, missed::add);

  @AfterEach
  void close() {
    callers.close();
  }

  private Caller caller(int number, String link) {
    return caller(number, link, Optional.empty());
  }

  private Caller caller(int number, String link, Optional<Listening> listening) {
    Bytes id = Bytes.ofHex(Texts.format("%032x", number));
    Opening opening =
        new Opening(id, 7, new NodeId("n" + number), link, "all", Bytes.ofHex("00".repeat(32)));
    Author author = new Author(Bytes.ofHex(Texts.format("%012x", number)));
    return new Caller(id, opening, author, Rank.MEMBER, listening, START);
  }

  @Test
  void aSilentCallerIsReportedOnceAndForgottenLater() {
    Caller caller = caller(1, "hq");
    assertThat(callers.add(caller)).isTrue();
    callers.checkTimeouts(START + Callers.TIMEOUT_MILLIS);
    assertThat(missed).isEmpty();
    callers.checkTimeouts(START + Callers.TIMEOUT_MILLIS + 1);
    callers.checkTimeouts(START + Callers.TIMEOUT_MILLIS + 2);
    assertThat(missed).containsExactly(caller);
    callers.checkTimeouts(START + Callers.SILENT_MILLIS_MAX + 1);
    assertThat(callers.find(caller.id)).isEmpty();
  }

  @Test
  void aCallerThatReturnsIsReportedAgain() {
    Caller caller = caller(1, "hq");
    callers.add(caller);
    long late = START + Callers.TIMEOUT_MILLIS + 1;
    callers.checkTimeouts(late);
    assertThat(caller.isTimedOut()).isTrue();

    assertThat(caller.tryBeginCall()).isTrue();
    caller.endCall(late);
    callers.checkTimeouts(late + 1);
    callers.checkTimeouts(late + 2);
    assertThat(missed).containsExactly(caller, caller);
    assertThat(caller.isTimedOut()).isFalse();
  }

  @Test
  void aMeteredCallerMayBeSilentForLonger() {
    Caller caller = caller(1, "hq", Optional.of(Listening.FEED));
    callers.add(caller);
    callers.checkTimeouts(START + Callers.METERED_TIMEOUT_MILLIS);
    assertThat(missed).isEmpty();
    callers.checkTimeouts(START + Callers.METERED_TIMEOUT_MILLIS + 1);
    assertThat(missed).containsExactly(caller);
    callers.checkTimeouts(START + Callers.METERED_SILENT_MILLIS_MAX);
    assertThat(callers.find(caller.id)).contains(caller);
    callers.checkTimeouts(START + Callers.METERED_SILENT_MILLIS_MAX + 1);
    assertThat(callers.find(caller.id)).isEmpty();
  }

  @Test
  void aCallerThatUnsubscribesLosesTheQueuedFramesOfThoseChannels() {
    Caller caller = caller(1, "hq", Optional.of(Listening.ALL));
    callers.add(caller);
    Author self = new Author(Bytes.ofHex("ff".repeat(6)));
    for (Channel channel : List.of(Channel.DELTA, Channel.TAIL, Channel.FEED)) {
      callers.broadcast(frame(channel), self, "all");
    }
    assertThat(caller.subscribe(Listening.TAILS)).isEmpty();
    assertThat(caller.outbound.waitingBytes()).isEqualTo(2L * frame(Channel.FEED).size());
    assertThat(caller.nextBatch(1_000).frames())
        .extracting(HttpFrame::channel)
        .containsExactly(Channel.TAIL, Channel.FEED);
    assertThat(caller.subscribe(Listening.ALL))
        .contains(Channel.BEACON)
        .doesNotContain(Channel.TAIL);
  }

  private static HttpFrame frame(Channel channel) {
    return new HttpFrame(channel, 0, false, Optional.empty(), Bytes.ofHex("c0ffee"));
  }

  @Test
  void aCallerThatIsNoLongerAdmittedIsDroppedAtTheNextCheck() {
    Caller caller = caller(1, "hq");
    callers.add(caller);
    door.open = false;
    callers.checkTimeouts(START);
    assertThat(callers.find(caller.id)).isEmpty();
  }

  @Test
  void callersAreBoundedInNumberAndTogetherInBytes() {
    for (int i = 0; i < Callers.MEMBERS_MAX; i++) {
      assertThat(callers.add(caller(i, "hq"))).isTrue();
    }
    assertThat(callers.add(caller(1_000, "hq"))).isFalse();
    HttpFrame large =
        new HttpFrame(Channel.DELTA, 0, false, Optional.empty(), Bytes.copyOf(new byte[40_000]));
    Author self = new Author(Bytes.ofHex("ff".repeat(6)));
    int told = 0;
    while (callers.broadcast(large, self, "all")) {
      told++;
    }
    assertThat(told).isEqualTo(Callers.BYTES_MAX / Callers.MEMBERS_MAX / large.size());
  }
}
