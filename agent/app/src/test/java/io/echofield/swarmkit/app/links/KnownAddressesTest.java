package io.echofield.swarmkit.app.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.record.StoredRecord;
import io.echofield.swarmkit.testing.Shows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownAddressesTest {
  private static final List<String> OLD = List.of("mqtts://old?pin=" + "A".repeat(43));
  private static final List<String> NEW = List.of("mqtts://new?pin=" + "A".repeat(43));

  @TempDir Path keys;

  @Test
  @Shows("S-6")
  void anAddressOutlastsItsListAndARestartUntilAnotherOneWorks() {
    KnownAddresses before = new KnownAddresses(keys);
    before.update(NEW, OLD, List.of());
    before.save();

    KnownAddresses known = new KnownAddresses(keys);
    known.update(NEW, List.of(), List.of());
    assertThat(known.keptUrls()).isEqualTo(OLD);
    known.update(NEW, NEW, List.of());
    assertThat(known.keptUrls()).as("no operator is behind the new one").containsAll(OLD);
    known.update(NEW, NEW, NEW);
    assertThat(known.keptUrls()).isEqualTo(NEW);
  }

  @Test
  void aStopAppliesOnceEvenIfTheNextListArrivesWithIt() {
    KnownAddresses before = new KnownAddresses(keys);
    before.applyLists(List.of(list(2, OLD), list(1, List.of())));
    before.update(OLD, OLD, OLD);
    before.save();

    KnownAddresses known = new KnownAddresses(keys);
    known.applyLists(List.of(list(3, NEW), list(2, OLD), list(1, List.of())));
    assertThat(known.keptUrls()).isEqualTo(OLD);
    known.applyLists(List.of(list(5, NEW), list(4, List.of())));
    assertThat(known.keptUrls()).isEmpty();
  }

  @Test
  void damagedLinesAreIgnored() throws IOException {
    Files.writeString(
        keys.resolve(KnownAddresses.FILE_NAME),
        "list x\nkeep\nmember \nkeep file:/tmp\nkeep " + OLD.get(0));

    assertThat(new KnownAddresses(keys).keptUrls()).isEqualTo(OLD);
  }

  private static StoredRecord<SharedAddresses> list(long number, List<String> urls) {
    return new StoredRecord<>(
        null, null, "base", null, number, "", new SharedAddresses(urls, false));
  }
}
