package io.echofield.swarmkit.tools.it.security;

import static io.echofield.swarmkit.testing.Waits.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a closed swarm must never tell: its lasting keys, wherever somebody else may look. */
@Needs.Time
class SecretsIT extends InLab {
  private static final Pattern SECRET =
      Pattern.compile("(?m)^(?:seed|authority-seed|swarm-key): ([0-9a-f]{64})$");

  @Test
  void keysStayInTheKeysFolder() throws Exception {
    String[] flags = {
      "-v", "--sync-path", folder.resolve("shared").toString(), "--sync-interval", "1"
    };
    Lab.Node base = lab.agent("base", flags);
    Lab.Node van = lab.agent("van", flags);
    ok("swarm", "create", "North Sea", "-n", "base", "--port", "" + FreePort.find(), "--yes");
    String code = ok("swarm", "invite", "-n", "base").out().strip().replaceFirst(".* ", "");
    ok("join", code, "-n", "van");
    ok("broker", "account", "add", "home", "--read", "swarm/#", "-n", "base");
    ok("task", "add", "collect-diagnostics", "-n", "base", "--on", "van");
    ok("task", "add", "collect-diagnostics", "-n", "base");
    await("both ran", Lab.START_MAX)
        .until(() ->
            base.ask("task.list", Map.of()).docs("tasks").stream()
                .allMatch(task -> task.text("status").equals("done")));

    Set<String> secrets = new TreeSet<>();
    for (Lab.Node node : List.of(base, van)) {
      secrets.addAll(secrets(lab.data(node.name())));
    }
    assertThat(secrets).hasSizeGreaterThanOrEqualTo(8);
    for (ProcessHandle process : lab.leftovers()) {
      for (String part : List.of("cmdline", "environ")) {
        Path file = Path.of("/proc", Long.toString(process.pid()), part);
        String text = Files.readString(file, ISO_8859_1);
        assertThat(secrets).as("%s of %s", part, process.info()).noneMatch(text::contains);
      }
    }
    // Files of a node at work come and go.
    base.stop();
    van.stop();
    for (Path file : readable()) {
      String text = Files.readString(file, ISO_8859_1);
      assertThat(secrets).as("%s", file).noneMatch(text::contains);
    }
    for (Lab.Node node : List.of(base, van)) {
      Path data = lab.data(node.name());
      assertThat(rights(data)).isEqualTo("rwx------");
      assertThat(rights(data.resolve("keys"))).isEqualTo("rwx------");
      assertThat(rights(data.resolve("fleet.yaml"))).isEqualTo("rw-------");
      try (Stream<Path> keys = Files.list(data.resolve("keys"))) {
        assertThat(keys).allSatisfy(key -> assertThat(rights(key)).isEqualTo("rw-------"));
      }
    }
  }

  private Lab.Result ok(String... command) throws IOException, InterruptedException {
    Lab.Result result = lab.run(command);
    assertThat(result.exit()).as("%s", result).isZero();
    return result;
  }

  /** As people and programs write them: hexadecimal digits and Base64. */
  private static Set<String> secrets(Path data) throws IOException {
    Set<String> secrets = new TreeSet<>();
    try (Stream<Path> files = Files.list(data.resolve("keys"))) {
      for (Path file : files.toList()) {
        Matcher found = SECRET.matcher(Files.readString(file, ISO_8859_1));
        while (found.find()) {
          byte[] secret = HexFormat.of().parseHex(found.group(1));
          secrets.add(found.group(1));
          secrets.add(Base64.getEncoder().withoutPadding().encodeToString(secret));
          secrets.add(Base64.getUrlEncoder().withoutPadding().encodeToString(secret));
        }
      }
    }
    return secrets;
  }

  /** Logs, answers of commands, diagnostics, what other nodes and programs read. */
  private List<Path> readable() throws IOException {
    List<Path> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(folder)) {
      files
          .filter(Files::isRegularFile)
          .filter(file -> !file.toString().contains("/keys/"))
          .forEach(found::add);
    }
    assertThat(found).anyMatch(file -> file.toString().contains("/diagnostics/"));
    return found;
  }

  private static String rights(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }
}
