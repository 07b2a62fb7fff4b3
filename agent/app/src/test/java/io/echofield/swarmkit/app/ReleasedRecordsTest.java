package io.echofield.swarmkit.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.PATH;

import io.echofield.swarmkit.app.agents.AgentRecord;
import io.echofield.swarmkit.app.agents.ApiToken;
import io.echofield.swarmkit.core.id.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands and agents of different releases find each other, each agent once. */
class ReleasedRecordsTest {
  private static final ProcessMark SELF = ProcessMark.ofThisProcess();

  /** A record as released agents write it, with a node, a process and a folder. */
  private static final String RECORD =
      """
      {"schema":"echofield.running-agent/1","node":"NODE","pid":PID,"process_start":"START",\
      "data_dir":"FOLDER/NODE","http":"127.0.0.1:8480","token_file":"FOLDER/NODE/http.token",\
      "started":"2026-11-27T06:07:46.123Z"}
      """;

  @TempDir Path folder;
  private SettingsFixture machine;
  private Path runtime;
  private Path state;

  @BeforeEach
  void machine() {
    machine = new SettingsFixture(folder);
    Path variable = SettingsFixture.make(folder.resolve("run"));
    machine.environment.put("XDG_RUNTIME_DIR", variable.toString());
    machine.environment.put("ECHOFIELD_RUN", folder.resolve("service").toString());
    runtime = variable.resolve("echofield");
    state = machine.home.resolve(".local/state/echofield");
  }

  @Test
  void anAgentThatCannotWriteToItsHomeIsFound() throws IOException {
    SettingsFixture.write(machine.home.resolve(".local"), "no folder");
    agents().register(agent("a"));
    assertThat(agents().list()).containsExactly(agent("a"));
  }

  @Test
  void anAgentIsFoundWhenAnotherMachineWithTheSameHomeRemovedItsRecord() throws IOException {
    agents().register(agent("a"));
    for (Path record : records(state)) {
      Files.delete(record);
    }
    assertThat(agents().list()).containsExactly(agent("a"));
  }

  @Test
  void agentsOfAllReleasesAreFoundOnce() throws IOException {
    SettingsFixture.make(runtime);
    SettingsFixture.make(state);
    Path copy = runtime.resolve("first-0123456789abcdef.copy");
    SettingsFixture.write(copy, record("first"));
    Files.createSymbolicLink(runtime.resolve("first-0123456789abcdef.json"), copy.getFileName());
    SettingsFixture.write(runtime.resolve("second-0123456789abcdef.json"), record("second"));
    SettingsFixture.write(state.resolve("second-0123456789abcdef.json"), record("second"));
    agents().register(agent("today"));
    assertThat(agents().list())
        .extracting(agent -> agent.node().text())
        .containsExactly("first", "second", "today");
  }

  @Test
  void scriptsReadTheRecordByItsDocumentedNameInBothFolders() throws IOException {
    agents().register(agent("a"));
    agents().register(agent("a"));
    for (Path place : List.of(runtime, state)) {
      assertThat(records(place)).singleElement(PATH).hasContent(record("a"));
    }

    agents().unregister(agent("a"));
    assertThat(runtime).isEmptyDirectory();
    assertThat(state).isEmptyDirectory();
  }

  @Test
  void aRecordReplacesTheLinkThatAKilledAgentHasLeft() throws IOException {
    Path link = SettingsFixture.make(runtime).resolve(AgentRecord.fileName(agent("a")));
    Files.createSymbolicLink(link, Path.of("a.copy"));
    agents().register(agent("a"));
    assertThat(AgentRecord.read(link)).contains(agent("a"));
  }

  @Test
  void nothingIsLeftOfAnAgentThatDied() throws IOException {
    RunningAgent a = agent("a");
    ProcessMark dead = new ProcessMark(SELF.pid(), "another process");
    agents()
        .register(
            new RunningAgent(a.node(), dead, a.dataDir(), a.http(), a.tokenFile(), a.started()));

    assertThat(agents().list()).isEmpty();
    assertThat(runtime).isEmptyDirectory();
  }

  private RunningAgents agents() {
    return RunningAgents.of(machine.surroundings());
  }

  private RunningAgent agent(String node) {
    Path data = folder.resolve(node);
    return new RunningAgent(
        new NodeId(node),
        SELF,
        data,
        new HostPort("127.0.0.1", 8480),
        ApiToken.file(data),
        Instant.parse("2026-11-27T06:07:46.123Z"));
  }

  private String record(String node) {
    return RECORD
        .replace("NODE", node)
        .replace("PID", Long.toString(SELF.pid()))
        .replace("START", SELF.start())
        .replace("FOLDER", folder.toString());
  }

  private static List<Path> records(Path place) throws IOException {
    if (!Files.isDirectory(place)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(place)) {
      return files.filter(file -> file.toString().endsWith(".json")).toList();
    }
  }
}
