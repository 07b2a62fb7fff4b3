package io.echofield.swarmkit.app.nearby;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.testing.Shows;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AnnouncementScheduleTest {
  private static final Optional<HubAnnouncement> HUB =
      Optional.of(
          new HubAnnouncement(
              new Author(Bytes.copyOf(new byte[Author.BYTES])),
              1,
              8480,
              0,
              Bytes.copyOf(new byte[32]),
              false,
              false));

  private final AnnouncementSchedule schedule = new AnnouncementSchedule();

  @Test
  @Shows("N-8")
  void anOpenHubIsAnnouncedEveryFourSecondsAndOnANewNetwork() {
    assertThat(schedule.pollDue(Optional.empty(), 0)).isFalse();
    assertThat(schedule.pollDue(HUB, 0)).isTrue();
    assertThat(schedule.pollDue(HUB, 3_999)).isFalse();
    assertThat(schedule.pollDue(HUB, 4_000)).isTrue();

    schedule.onNewAddress();
    assertThat(schedule.pollDue(HUB, 4_001)).isTrue();
  }

  @Test
  @Shows("N-8")
  void newHubsGetOneEarlyAnnouncementPerInterval() {
    assertThat(schedule.pollDue(HUB, 0)).isTrue();

    schedule.onNewHub(100);
    assertThat(schedule.pollDue(HUB, 300)).isTrue();
    schedule.onNewHub(400);
    assertThat(schedule.pollDue(HUB, 600)).isFalse();
    schedule.onNewHub(4_100);
    assertThat(schedule.pollDue(HUB, 4_100)).isTrue();
  }
}
