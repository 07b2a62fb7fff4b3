package io.echofield.swarmkit.app.folder;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How machines are distinguished. */
class MachineIdentityTest {
  @TempDir private Path folder;
  private int machines;

  @Test
  void noRawMachineIdentifierIsStored() throws IOException {
    MachineIdentity marks = machine("10000000abcdef01\0", "", "0123456789abcdef0123456789abcdef\n");
    assertThat(marks.hashes()).containsOnlyKeys("board", "system");
    assertThat(marks.toString()).doesNotContain("abcdef01").doesNotContain("0123456789abcdef");
  }

  @Test
  void aClonedCardIsDetectedByItsBoard() throws IOException {
    MachineIdentity one = machine("board-1\0", "", "system-1");
    MachineIdentity clone = machine("board-2\0", "", "system-1");
    assertThat(one.differsFrom(clone)).isTrue();
    assertThat(one.differsFrom(machine("board-1\0", "", "system-1"))).isFalse();
  }

  @Test
  void aSystemReinstalledOnTheSameBoardIsTheSameMachine() throws IOException {
    assertThat(machine("board-1", "", "system-1").differsFrom(machine("board-1", "", "system-2")))
        .isFalse();
  }

  @Test
  void withoutHardwareIdsTheSystemIdDecides() throws IOException {
    assertThat(machine("", "", "system-1").differsFrom(machine("", "", "system-2"))).isTrue();
  }

  @Test
  void anIdThatOnlyRootCanReadDoesNotCountAsAChange() throws IOException {
    MachineIdentity asRoot = machine("", "product-1", "system-1");
    MachineIdentity asUser = machine("", "", "system-1");
    assertThat(asRoot.differsFrom(asUser)).isFalse();
    assertThat(asUser.differsFrom(asRoot)).isFalse();
    assertThat(machine("", "", "").differsFrom(asRoot)).isFalse();
  }

  @Test
  void aNetworkCardCanProveTheSameMachineButNotADifferentOne() throws IOException {
    MachineIdentity one = withCard("52:54:00:00:00:01", "0");
    MachineIdentity other = withCard("52:54:00:00:00:02", "0");
    MachineIdentity random = withCard("52:54:00:00:00:01", "1");
    assertThat(one.isSameHardware(withCard("52:54:00:00:00:01", "0"))).isTrue();
    assertThat(one.isSameHardware(other)).isFalse();
    assertThat(one.isSameHardware(random)).isFalse();
    assertThat(one.differsFrom(other)).isFalse();
  }

  @Test
  void theSystemIdAloneDoesNotProveTheSameHardware() throws IOException {
    MachineIdentity clone = machine("", "", "system-1");
    assertThat(clone.isSameHardware(machine("", "", "system-1"))).isFalse();
    assertThat(machine("board-1", "", "").isSameHardware(machine("board-1", "", ""))).isTrue();
  }

  private MachineIdentity withCard(String address, String assigned) throws IOException {
    Path root = folder.resolve("machine-" + machines++);
    Path card = root.resolve("sys/class/net/eth0");
    put(card.resolve("device/vendor"), "1");
    put(card.resolve("address"), address + "\n");
    put(card.resolve("addr_assign_type"), assigned + "\n");
    return MachineIdentity.read(root);
  }

  private MachineIdentity machine(String board, String product, String system) throws IOException {
    Path root = folder.resolve("machine-" + machines++);
    put(root.resolve("proc/device-tree/serial-number"), board);
    put(root.resolve("sys/class/dmi/id/product_uuid"), product);
    put(root.resolve("etc/machine-id"), system);
    return MachineIdentity.read(root);
  }

  private static void put(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    if (!text.isEmpty()) {
      Files.writeString(file, text);
    }
  }
}
