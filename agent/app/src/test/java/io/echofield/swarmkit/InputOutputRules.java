package io.echofield.swarmkit;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static io.echofield.swarmkit.AgentClasses.check;
import static io.echofield.swarmkit.AgentClasses.collect;
import static io.echofield.swarmkit.AgentClasses.in;
import static io.echofield.swarmkit.AgentClasses.target;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import io.echofield.swarmkit.api.PointInTime;
import io.echofield.swarmkit.remedy.TimeSpan;
import io.echofield.swarmkit.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The part of {@link ArchitectureTest} that says which classes read input and write files. */
interface InputOutputRules {
  /** The packages that read what people write; other files are the agent's own or the system's. */
  @ParameterizedTest(name = "Files.{0}")
  @ValueSource(
      strings = {
        "readString",
        "readAllLines",
        "readAllBytes",
        "lines",
        "newBufferedReader",
        "newInputStream"
      })
  default void filesOfPeopleAreReadByFileText(String method) {
    check(
        noClasses()
            .that()
            .resideInAnyPackage(
                in(
                    "app.settings..",
                    "app.links",
                    "feature.pause",
                    "feature.shared",
                    "notice..",
                    "link.tls"))
            // These read /proc and a binary key store.
            .and()
            .haveNameNotMatching(".*\\.(ProgramPreflight|Tls)")
            .should()
            .accessTargetWhere(target("java.nio.file.Files", method)));
  }

  @ParameterizedTest(name = "{0}.parse")
  @ValueSource(
      strings = {
        "Duration",
        "Period",
        "Instant",
        "LocalDate",
        "LocalTime",
        "LocalDateTime",
        "OffsetDateTime",
        "ZonedDateTime"
      })
  default void timesOfPeopleAreReadByTimeSpanAndPointInTime(String type) {
    check(
        noClasses()
            .that()
            .resideInAnyPackage(
                in(
                    "api..",
                    "app.calls",
                    "app.settings..",
                    "feature.pause",
                    "feature.history",
                    "feature.carry..",
                    "setting",
                    "check..",
                    "remedy.."))
            .and(not(belongToAnyOf(TimeSpan.class, PointInTime.class)))
            .should()
            .accessTargetWhere(target("java.time." + type, "parse")));
  }

  /** Simulated power cuts reach only what goes through it. Bundles are copies of the ledger. */
  @Test
  default void theDataPathChangesFilesOnlyThroughFileTree() {
    String changes =
        "(write|create|delete|move|copy|rename|mkdir|set|newOutput|newByte|newBufferedW|open|force|truncate|ensure|beside|commit).*";
    check(
        noClasses()
            .that()
            .resideInAnyPackage(
                in("data..", "feature.collect..", "feature.transfer..", "feature.carry.."))
            .and()
            .resideOutsideOfPackages(in("data.io", "feature.carry.bundle"))
            .should()
            .accessTargetWhere(
                DescribedPredicate.describe(
                    "a change of a file",
                    access ->
                        access
                                .getTargetOwner()
                                .getSimpleName()
                                .matches("Files?|FileChannel|AtomicFile|PrivateText|FolderSync")
                            && access.getName().matches(changes))));
  }

  /** Reads the sources, because the command line and the broker are not on the class path. */
  @Test
  default void onlyAtomicFileReplacesFiles() throws IOException {
    List<Path> files = new ArrayList<>();
    for (String folder : List.of("agent", "broker-embed", "tools/cli")) {
      collect(Checkout.ROOT.resolve(folder).toFile(), files);
    }
    List<String> renaming = new ArrayList<>();
    for (Path file : files) {
      if (file.toString().contains("/src/main/java/")
          && Stream.of("Files.move", "Files::move", "renameTo")
              .anyMatch(Files.readString(file)::contains)) {
        renaming.add(file.getFileName().toString());
      }
    }
    assertThat(renaming)
        .containsExactlyInAnyOrder(
            "AtomicFile.java",
            "RealDisk.java", // the store orders its own syncs
            "SwarmMove.java", // moves folders, and replaces nothing
            "ScriptHome.java", // likewise
            "InitScripts.java"); // moves another program's PID file away
  }

  @ParameterizedTest(name = "Files.{0}")
  @ValueSource(strings = {"write", "writeString", "newOutputStream", "newBufferedWriter"})
  default void stateIsWrittenThroughAtomicFile(String method) {
    check(
        noClasses()
            .that()
            .resideInAnyPackage(in("app..", "feature..", "data..", "security"))
            // These append, or create a marker, an index with a checksum or a new file.
            .and()
            .haveNameNotMatching(
                ".*[.](KeptOutput|RootStop|EventFiles|HistoryCopy|ArchiveFolder.*|ConfigTemplate)")
            .should()
            .accessTargetWhere(target("java.nio.file.Files", method)));
  }
}
