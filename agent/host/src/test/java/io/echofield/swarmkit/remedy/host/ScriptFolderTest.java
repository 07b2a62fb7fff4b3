package io.echofield.swarmkit.remedy.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Which files of a folder are actions. {@code DebianPackagesIT} has the folder of an installed
 * node.
 */
class ScriptFolderTest {
  @TempDir Path folder;

  @Test
  void eachFileIsAnActionOrHasAFaultThatSaysWhatToDo() throws Exception {
    script("update-maps", "rwxr-xr-x", "# Fetches maps");
    script("Back_Up.sh", "rwxr-xr-x", "");
    script("notify", "rwxr-xr-x", "");
    script("reboot", "rwxr-xr-x", "");
    script("plain", "rw-r--r--", "");
    script("loose", "rwxrwxr-x", "");
    script("slow", "rwxr-xr-x", "# timeout: long");
    Files.createDirectory(folder.resolve("old"));
    Files.createSymbolicLink(folder.resolve("lost"), folder.resolve("nothing"));
    for (String ignored : new String[] {".update-maps.swp", "update-maps~", "README.md"}) {
      script(ignored, "rw-r--r--", "");
    }

    ScriptFolder.Contents found = new ScriptFolder(folder).read(file -> file.endsWith("notify"));

    assertThat(found.scripts())
        .extracting(one -> one.name() + ": " + one.help())
        .containsExactly("update-maps: Fetches maps");
    assertThat(found.faults())
        .containsOnlyKeys(
            "Back_Up.sh", "notify", "reboot", "plain", "loose", "slow", "old", "lost");
    assertThat(found.faults().get("Back_Up.sh")).endsWith("rename it to back-up");
    assertThat(found.faults().get("plain")).contains("chmod a+rx");
    assertThat(found.faults().get("loose")).contains("chmod go-w");
    assertThat(found.faults().get("slow")).contains("slow, line 2");
  }

  @Test
  void anUnderscoreInAFileIsAHyphenInItsAction() throws Exception {
    script("sync_data", "rwxr-xr-x", "# One");
    script("a-b", "rwxr-xr-x", "# Two");
    script("a_b", "rwxr-xr-x", "# Three");
    script("not_ready", "rw-r--r--", "");
    ScriptFolder.Contents found = new ScriptFolder(folder).read(file -> false);
    assertThat(found.scripts())
        .extracting(one -> one.name() + ": " + one.help())
        .containsExactly("a-b: Two", "sync-data: One");
    assertThat(found.faults()).containsOnlyKeys("a_b", "not-ready");
    assertThat(found.faults().get("a_b")).contains("there is an action a-b already");
  }

  @Test
  void aScriptFromWindowsIsAnActionAndOneWithoutItsInterpreterIsNot() throws Exception {
    script("windows", "rwxr-xr-x", "");
    Files.writeString(
        folder.resolve("windows"), "\uFEFF#!/bin/sh\r\n# Fetches maps\r\n# timeout: 2s\r\nls\r\n");
    script("lonely", "rwxr-xr-x", "");
    Files.writeString(folder.resolve("lonely"), "#!/no/such/python\n");

    ScriptFolder.Contents found = new ScriptFolder(folder).read(file -> false);

    assertThat(found.scripts())
        .extracting(one -> one.help() + " " + one.fixed().get(ScriptHandler.TIMEOUT))
        .containsExactly("Fetches maps 2000");
    assertThat(found.faults().get("lonely")).contains("line 1: there is no interpreter");
  }

  @Test
  void onlyTheHeaderOfAScriptMustBeText() throws Exception {
    Map<String, String> texts =
        Map.of("header", "# Köln\n# timeout: 2s\nls\n", "body", "# timeout: 2s\nls\n# Köln\n");
    for (String name : texts.keySet()) {
      script(name, "rwxr-xr-x", "");
      Files.writeString(folder.resolve(name), texts.get(name), StandardCharsets.ISO_8859_1);
    }
    Files.copy(Path.of("/bin/sh"), folder.resolve("compiled"));

    ScriptFolder.Contents found = new ScriptFolder(folder).read(file -> false);

    assertThat(found.scripts())
        .extracting(one -> one.name() + " " + one.fixed().get(ScriptHandler.TIMEOUT))
        .containsExactly("body 2000", "compiled 600000");
    assertThat(found.faults().get("header"))
        .endsWith("header:1: not valid UTF-8; save it as UTF-8");
  }

  @Test
  void aSettingBelowALongLicenceApplies() throws Exception {
    script("long", "rwxr-xr-x", "# No warranty.\n".repeat(2_000) + "# timeout: 2s\nls");
    assertThat(new ScriptFolder(folder).read(file -> false).scripts())
        .extracting(one -> one.fixed().get(ScriptHandler.TIMEOUT))
        .containsExactly("2000");
  }

  @Test
  void nothingRunsFromAFolderThatOthersMayChange() throws Exception {
    script("update-maps", "rwxr-xr-x", "");
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
    ScriptFolder.Contents found = new ScriptFolder(folder).read(file -> false);
    assertThat(found.scripts()).isEmpty();
    assertThat(found.faults().get("update-maps")).endsWith("chmod go-w " + folder);
  }

  @Test
  void filesPastTheLimitAreReported() throws Exception {
    for (int i = 0; i <= ScriptFolder.FILES_MAX; i++) {
      script("script-" + i, "rwxr-xr-x", "");
    }
    ScriptFolder.Contents found = new ScriptFolder(folder).read(file -> false);
    assertThat(found.scripts()).hasSize(ScriptFolder.FILES_MAX);
    assertThat(found.faults()).containsOnlyKeys("");
  }

  private void script(String name, String mode, String line) throws IOException {
    Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + line + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
  }
}
