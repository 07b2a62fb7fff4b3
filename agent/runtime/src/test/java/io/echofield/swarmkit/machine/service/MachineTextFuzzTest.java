package io.echofield.swarmkit.machine.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.CommandLine;
import io.echofield.swarmkit.machine.mount.MountTable;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Fuzzer;
import io.echofield.swarmkit.testing.Fuzzer.NoRefusal;
import io.echofield.swarmkit.testing.Fuzzer.Target;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damaged start scripts, command lines and tables of file systems. */
@Campaign
class MachineTextFuzzTest {
  private static final int FILES_PART = 4;

  private static final String SCRIPT =
      """
      #!/bin/sh
      NAME=mosquitto
      PIDFILE="/run/$NAME/${NAME}.pid"
      DAEMON=${BIN:-/usr/sbin/mosquitto}
      test -x ${DAEMON} || exit 0
      start-stop-daemon --start --background --make-pidfile --pidfile ${PIDFILE} \\
        --exec ${DAEMON} -- -c /etc/mosquitto/mosquitto.conf
      """;

  @Test
  void damagedTextIsReadOrRefused() {
    Fuzzer.test(
        Target.ofText(
            "a start script",
            List.of(SCRIPT),
            NoRefusal.class,
            text -> InitScriptFacts.parse("mosquitto", text)));
    Fuzzer.test(
        Target.ofText(
            "a command line",
            List.of("/bin/mail -s \"{text} on {node}\" 'a b' x\\ y"),
            NoRefusal.class,
            CommandLine::parse));
  }

  @Test
  void aVariableThatContainsItselfDoesNotFillTheHeap() {
    InitScriptFacts facts = InitScriptFacts.parse("mosquitto", SCRIPT + "X=" + "$X".repeat(12));

    assertThat(facts.text()).hasSizeLessThan(10_000);
    assertThat(facts.program()).contains("/usr/sbin/mosquitto");
  }

  @Test
  void aDamagedTableOfFileSystemsIsRead(@TempDir Path folder) throws Exception {
    Path self = Files.createDirectories(folder.resolve("self")).resolve("mountinfo");
    Path fstab = folder.resolve("fstab");
    Target target =
        Target.ofText(
            "a table of file systems",
            List.of(
                "36 35 98:0 / /mnt\\040a rw,noatime master:1 - ext3 /dev/root rw,errors=continue\n",
                "UUID=12 /media/stick vfat ro,noauto 0 2\n"),
            NoRefusal.class,
            text -> {
              Files.writeString(self, text);
              Files.writeString(fstab, text);
              MountTable.current(folder).mountOf(folder);
              MountTable.mountedAtBoot(fstab).mountOf(folder);
            });
    Fuzzer.test(target, Fuzzer.cases() / FILES_PART);
  }
}
