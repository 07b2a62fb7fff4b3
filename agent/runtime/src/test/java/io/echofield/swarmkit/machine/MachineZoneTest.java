package io.echofield.swarmkit.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineZoneTest {
  private static final String CET = "\nCET-1CEST,M3.5.0,M10.5.0/3\n";

  @TempDir Path root;

  private Path zone(String name, String rules) throws IOException {
    Path file = root.resolve("zoneinfo/" + name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, rules);
  }

  private Optional<String> name(Path file) throws IOException {
    return MachineZone.name(file, Files.readString(file), root.resolve("zoneinfo"));
  }

  @Test
  void aLinkNamesItsZone() throws IOException {
    assertThat(
            name(
                Files.createSymbolicLink(
                    root.resolve("localtime"), zone("posix/Asia/Tokyo", "TZif\nJST-9\n"))))
        .contains("Asia/Tokyo");
  }

  @Test
  void aCopyAMountOverUtcAndARuleGetAZoneWithTheSameTimes() throws IOException {
    Path berlin = zone("Europe/Berlin", "TZif one" + CET);
    Path oslo = zone("Europe/Oslo", "TZif other" + CET);

    assertThat(name(Files.copy(oslo, root.resolve("copy")))).contains("Europe/Oslo");
    assertThat(name(zone("Etc/UTC", Files.readString(berlin)))).contains("Europe/Berlin");
    assertThat(MachineZone.name(root.resolve("none"), CET, root.resolve("zoneinfo")))
        .contains("Europe/Berlin");
    assertThat(name(Files.writeString(root.resolve("junk"), "?"))).isEmpty();
  }
}
