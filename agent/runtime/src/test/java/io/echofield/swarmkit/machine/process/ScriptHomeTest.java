package io.echofield.swarmkit.machine.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.FolderRemoval;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the service's scripts find in their home, and what they cannot delete there. */
class ScriptHomeTest {
  @TempDir Path account;

  @ParameterizedTest
  @ValueSource(strings = {"node/", "", "data/van/", ".local/share/echofield/van/"})
  void scriptsFindTheirFilesAndCannotTidyTheNodeAway(String data) throws IOException {
    String[] ofNode = {
      data + "keys/node.key", data + "store/a", "upgrades/a", "config-path", "name"
    };
    String[] staying = {".ssh/id", ".local/state/echofield/van.json", "inbox/a"};
    String[] kept = {".netrc", "state/last", ".local/share/tool/a", ".cache/tool/a"};
    write(ofNode);
    write(staying);
    write(kept);
    ScriptHome home = new ScriptHome(account);

    home.create(path -> path.endsWith("inbox"));
    home.repair();
    assertThat(ofNode).noneMatch(name -> Files.exists(home.path().resolve(name)));
    assertHas(home.path(), staying);
    assertHas(home.path(), kept);
    assertHas(account, kept);

    FolderRemoval.remove(home.path());
    home.repair();
    assertHas(account, ofNode);
    assertHas(home.path(), staying);
  }

  @Test
  void keptFoldersAreRealAndDeletedFilesStayDeleted() throws IOException {
    write("backups/a", "lock");
    ScriptHome home = new ScriptHome(account);
    home.create(path -> false);
    Files.delete(home.path().resolve("lock"));
    write(".netrc");
    home.repair();

    assertThat(Files.isSymbolicLink(home.path().resolve("backups"))).isFalse();
    assertThat(home.path().toFile().list()).containsOnly("backups", ".netrc", ".ssh", ".local");
    assertThat(account.toFile().list()).doesNotContain("lock");
  }

  @Test
  void aUserKeepsItsHome() {
    assertThat(ScriptHome.of(Map.of("HOME", account.toString()))).isEmpty();
  }

  private static void assertHas(Path folder, String... names) {
    assertThat(names).allSatisfy(name -> assertThat(folder.resolve(name)).hasContent(name));
  }

  private void write(String... names) throws IOException {
    for (String name : names) {
      Files.createDirectories(account.resolve(name).getParent());
      Files.writeString(account.resolve(name), name);
    }
  }
}
