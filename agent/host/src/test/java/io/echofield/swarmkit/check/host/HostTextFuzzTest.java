package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.check.CheckException;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Fuzzer;
import io.echofield.swarmkit.testing.Fuzzer.NoRefusal;
import io.echofield.swarmkit.testing.Fuzzer.Target;
import io.echofield.swarmkit.testing.Waits;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Damaged output of plugins and damaged files of the kernel. */
@Campaign
class HostTextFuzzTest {
  private static final int FILES_PART = 4;
  private static final Limit LIMIT = Limit.of(80, 90);

  @Test
  void damagedPluginOutputGivesTheNumbersThatAreLeft() {
    List<String> outputs =
        List.of(
            "DISK OK - 3326 MB free | /=2643MB;5948;5958;0;5968 '/var log'=12.5%;80\nmore | a=1e3",
            "LONG OK|'" + "it''s ".repeat(650) + "'=1",
            "PING OK|rta=0.061000ms;200;500;0 pl=0%;40;80;0;100");
    Fuzzer.test(
        Target.ofText(
            "plugin output",
            outputs,
            NoRefusal.class,
            text -> {
              PluginOutput output = new PluginOutput(text, "");
              output.text();
              output.numbers("disk");
            }));
    Fuzzer.test(
        Target.ofText(
            "a plugin's command line",
            List.of("/usr/lib/nagios/plugins/check_disk -w 20% -c \"10 %\" -p /"),
            NoRefusal.class,
            Plugin::parse));
  }

  @ParameterizedTest
  @CsvSource({
    "loadavg, 0.42 0.30 0.24 1/234 5678",
    "meminfo, MemTotal: 8000000 kB;MemFree: 100000 kB;MemAvailable: 4000000 kB;Cached: 7 kB"
  })
  void damagedKernelTextIsReadOrRefused(String name, String text, @TempDir Path folder)
      throws Exception {
    Path file = folder.resolve(name);
    Target target =
        new Target(
            name,
            List.of(text.replace(';', '\n').concat("\n").getBytes(StandardCharsets.US_ASCII)),
            CheckException.class,
            input -> {
              Files.write(file, input);
              if (name.equals("loadavg")) {
                new LoadCheck(folder, folder, LIMIT).run(Waits.ampleDeadlineNanos());
              } else {
                new MemoryCheck(folder, folder, LIMIT).run(Waits.ampleDeadlineNanos());
              }
            });
    Fuzzer.test(target, Fuzzer.cases() / FILES_PART);
  }
}
