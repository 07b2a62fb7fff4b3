package io.echofield.swarmkit.feature.transfer.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.feature.transfer.storage.StoredPuts.Stamp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredPutsTest {
  private static final Stamp EARLY = new Stamp(1, "office", 9, "e");

  @TempDir Path folder;

  @Test
  void theRecordSurvivesATornLineAndStaysSmall() throws IOException {
    Path file = folder.resolve("stored-puts");
    Stamp late = new Stamp(2, "base", 1, "l");
    new StoredPuts(folder).add("/srv/a b ä", late);
    Files.writeString(file, "\n5 base 3 t /srv/torn", StandardOpenOption.APPEND);
    for (int i = 0; i < 20; i++) {
      new StoredPuts(folder).add("/srv/c", late);
    }
    StoredPuts stored = new StoredPuts(folder);
    assertThat(stored.findLater("/srv/a b ä", EARLY)).contains(late);
    assertThat(stored.findLater("/srv/c", EARLY)).contains(late);
    assertThat(stored.findLater("/srv/c", late)).as("its own retry").isEmpty();
    assertThat(stored.findLater("/srv/torn", EARLY)).isEmpty();
    assertThat(Files.readAllLines(file)).hasSizeLessThan(7);
  }

  @Test
  void aClockThatWasAheadBlocksNoLaterPut() throws IOException {
    StoredPuts stored = new StoredPuts(folder);
    stored.add("/srv/a", new Stamp(HybridTime.BITS_MAX, "base", 5, "f"));
    assertThat(stored.findLater("/srv/a", EARLY)).isEmpty();
    assertThat(stored.findLater("/srv/a", new Stamp(1, "base", 6, "n"))).isEmpty();
    assertThat(stored.findLater("/srv/a", new Stamp(1, "base", 4, "o"))).isPresent();
  }
}
