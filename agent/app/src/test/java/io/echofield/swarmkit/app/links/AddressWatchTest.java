package io.echofield.swarmkit.app.links;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AddressWatchTest {
  private static final long DAY_MILLIS = 86_400_000;

  @TempDir private Path folder;

  private Optional<String> look(long day, String... addresses) throws IOException {
    return AddressWatch.detectChange(
        folder.resolve("addresses"), List.of(addresses), day * DAY_MILLIS);
  }

  @Test
  void aNewAddressInPlaceOfAnOldOneIsShownForAWeek() throws IOException {
    assertThat(look(1, "192.0.2.1")).isEmpty();
    assertThat(look(2)).isEmpty();
    assertThat(look(2, "192.0.2.2")).contains("192.0.2.1");
    assertThat(look(8, "192.0.2.2")).contains("192.0.2.1");
    assertThat(look(9, "192.0.2.2")).isEmpty();
  }

  @Test
  void aFurtherAddressAndTheReturnOfTheOldOneAreNoMove() throws IOException {
    assertThat(look(1, "192.0.2.1")).isEmpty();
    assertThat(look(1, "192.0.2.1", "198.51.100.1")).isEmpty();
    assertThat(look(1, "192.0.2.1")).isEmpty();
    assertThat(look(1, "192.0.2.2")).contains("192.0.2.1");
    assertThat(look(1, "192.0.2.1")).isEmpty();
  }
}
