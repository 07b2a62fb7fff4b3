package io.echofield.swarmkit.remedy.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Cleaning keeps the files that the real dpkg, SQLite and git have made. */
@Needs.Tools
class NeededFilesIT extends CleaningFixture {
  @Test
  void thePackageDatabaseOfThisMachineStays() throws Exception {
    Path copy = spool.resolve("dpkg");
    run(root, "cp", "-a", "/var/lib/dpkg", copy.toString());
    SortedSet<Path> before = files(copy);
    assertThat(before).hasSizeGreaterThan(100);
    assertRefused(copy, "it holds Debian's package database (");
    assertRefused(copy.resolve("info"), "it belongs to Debian's package database in " + copy);
    assertNothingGoes(spool, copy + " holds Debian's package database (");
    assertThat(files(copy)).isEqualTo(before);
  }

  /** A recorder often keeps its database beside the folder of the recordings. */
  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"frigate.db", "state", "Données é.vscdb"})
  @Needs.Python
  void aDatabaseInOneFileProtectsItsFolderButNotANamedOneBelow(String name) throws Exception {
    Path recordings = spool.resolve("recordings/12");
    write(recordings.resolve("old.mp4"));
    write(spool.resolve("old"));
    Path database = spool.resolve(name);
    run(
        spool,
        "python3",
        "-c",
        "import sqlite3, sys; sqlite3.connect(sys.argv[1]).execute('create table t (a)')",
        database.toString());
    assertRefused(
        spool,
        "it holds the database "
            + name
            + "; name a folder below it, such as "
            + recordings.getParent());
    assertNothingGoes(root, spool + " holds the database " + name);
    assertThat(files(spool)).hasSize(3);
    assertThat(clean(recordings)).startsWith("deleted 1 file,");
    assertThat(files(spool)).containsExactlyInAnyOrder(database, spool.resolve("old"));
  }

  @Test
  void filesTrackedByGitStay() throws Exception {
    for (String name :
        List.of("src/a", "logs/.gitkeep", "logs/old", "logs/kept/é", "logs/x/old", "out/old")) {
      write(spool.resolve(name));
    }
    git("init", "-q");
    assertThat(clean(spool.resolve("out"))).startsWith("deleted 1 file,");
    git("add", "src", "logs/.gitkeep", "logs/kept");
    assertRefused(spool, "it holds a git working tree (.git); name a folder below it, such as ");
    assertRefused(spool.resolve("src"), "it holds a, which git tracks");
    assertRefused(spool.resolve(".git/objects"), "it belongs to a git repository in " + spool);
    assertThat(clean(spool.resolve("logs")))
        .startsWith("deleted 2 files,")
        .contains("logs/kept holds é, which git tracks");
    assertThat(spool.resolve("logs/.gitkeep")).exists();
    assertThat(run(spool, "git", "ls-files", "--deleted")).isEmpty();
    assertNothingGoes(root, spool + " holds a git working tree (.git)");
  }

  @ParameterizedTest(name = "git {0}")
  @CsvSource({
    "update-index --index-version 4, has an unknown format",
    "update-index --split-index, is split",
    "init --object-format=sha256, has longer hashes",
    "add -N new,",
    "worktree add -q --orphan more,"
  })
  void nothingIsDeletedIfAGitIndexCannotBeRead(String command, String fault) throws Exception {
    boolean isNew = command.startsWith("init");
    git(isNew ? command.split(" ") : new String[] {"init", "-q"});
    for (String name : List.of("src/a", "src/b", "new", "logs/old")) {
      write(spool.resolve(name));
    }
    git("add", "src");
    if (!isNew && !command.startsWith("worktree")) {
      git(command.split(" "));
    }
    if (fault == null) {
      assertRefused(spool.resolve("src"), "which git tracks");
      assertThat(clean(spool.resolve("logs"))).startsWith("deleted 1 file,");
    } else {
      assertRefused(spool.resolve("logs"), "it may hold files that git tracks: ");
      assertRefused(spool.resolve("logs"), fault);
    }
  }

  @Test
  void aLinkedWorkingTreeHasItsOwnIndex() throws Exception {
    Path main = Files.createDirectories(root.resolve("main"));
    run(main, "git", "init", "-q");
    String[] commit =
        "git -c user.name=a -c user.email=a@b commit -q --allow-empty -m a".split(" ");
    run(main, commit);
    run(main, "git", "worktree", "add", "-q", spool.resolve("tree").toString());
    write(spool.resolve("tree/src/a"));
    write(spool.resolve("tree/logs/old"));
    run(spool.resolve("tree"), "git", "add", "src");
    assertRefused(spool.resolve("tree/src"), "it holds a, which git tracks");
    assertThat(clean(spool.resolve("tree/logs"))).startsWith("deleted 1 file,");
  }

  private void git(String... arguments) throws Exception {
    run(spool, Stream.concat(Stream.of("git"), Stream.of(arguments)).toArray(String[]::new));
  }

  private static String run(Path folder, String... command) throws Exception {
    Process process =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
