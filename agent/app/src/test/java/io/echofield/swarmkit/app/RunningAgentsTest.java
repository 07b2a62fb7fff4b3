package io.echofield.swarmkit.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.app.agents.ApiToken;
import io.echofield.swarmkit.app.agents.InaccessibleService;
import io.echofield.swarmkit.app.agents.ServiceFolder;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.testing.AlsoAsRoot;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@AlsoAsRoot
class RunningAgentsTest {
  private static final ProcessMark SELF = ProcessMark.ofThisProcess();

  /** A user ID under which no tests run. */
  private static final String STRANGER = "54321";

  @TempDir Path folder;
  private SettingsFixture machine;
  private Path runtime;
  private Path service;

  @BeforeEach
  void machine() {
    machine = new SettingsFixture(folder);
    runtime = SettingsFixture.make(folder.resolve("run"));
    machine.environment.put("XDG_RUNTIME_DIR", runtime.toString());
    service = folder.resolve("service");
    machine.environment.put(ServiceFolder.ENVIRONMENT_VARIABLE, service.toString());
  }

  private RunningAgents agents() {
    return RunningAgents.of(machine.surroundings());
  }

  private RunningAgent agent(String node, ProcessMark process) {
    Path data = folder.resolve("data-" + node);
    return new RunningAgent(
        new NodeId(node),
        process,
        data,
        new HostPort("127.0.0.1", 8480),
        ApiToken.file(data),
        Instant.ofEpochMilli(1_700_000_000_123L));
  }

  @Test
  void anAgentIsKnownFromRegisterToUnregister() throws IOException {
    RunningAgent b = agent("b", SELF);
    RunningAgent a = agent("a", SELF);
    agents().register(b);
    agents().register(a);
    assertThat(agents().list()).containsExactly(a, b);
    agents().unregister(b);
    assertThat(agents().list()).containsExactly(a);
    agents().unregister(a);
    assertThat(agents().list()).isEmpty();
    assertThat(files(runtime.resolve("echofield"))).isEmpty();
  }

  @Test
  void theFileIsPrivateJson() throws IOException {
    agents().register(agent("a", SELF));
    Path book = runtime.resolve("echofield");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(book)))
        .isEqualTo("rwx------");
    Path file = files(book).get(0);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    assertThat(Files.readString(file))
        .isEqualTo(
            "{\"schema\":\"echofield.running-agent/1\",\"node\":\"a\",\"pid\":"
                + SELF.pid()
                + ",\"process_start\":\""
                + SELF.start()
                + "\",\"data_dir\":\""
                + folder
                + "/data-a\",\"http\":\"127.0.0.1:8480\",\"token_file\":\""
                + folder
                + "/data-a/http.token\",\"started\":\"2023-11-14T22:13:20.123Z\"}\n");
  }

  @Test
  void anAgentStaysKnownWhenTheRuntimeFolderVanishesOrIsNew() throws IOException {
    RunningAgent a = agent("a", SELF);
    RunningAgents known = agents();
    known.register(a);
    assertThat(agents().list()).containsExactly(a);
    machine.environment.remove("XDG_RUNTIME_DIR");
    assertThat(agents().list()).containsExactly(a);
    machine.environment.put("XDG_RUNTIME_DIR", folder.resolve("gone").toString());
    assertThat(agents().list()).containsExactly(a);
    Path next = SettingsFixture.make(folder.resolve("next-login"));
    machine.environment.put("XDG_RUNTIME_DIR", next.toString());
    assertThat(agents().list()).containsExactly(a);
    known.unregister(a);
    assertThat(agents().list()).isEmpty();
    assertThat(files(machine.home.resolve(".local/state/echofield"))).isEmpty();
    assertThat(files(runtime.resolve("echofield"))).isEmpty();
  }

  @Test
  void anAgentIsFoundByItsDataFolder() throws IOException {
    RunningAgent a = agent("a", SELF);
    SettingsFixture.make(a.dataDir());
    RunningAgents known = agents();
    known.register(a);
    RunningAgents other = elsewhere();
    assertThat(other.list()).isEmpty();
    assertThat(other.find(Optional.empty(), Optional.of(a.dataDir()))).containsExactly(a);
    assertThat(other.find(Optional.of(new NodeId("b")), Optional.of(a.dataDir()))).isEmpty();
    // No agent runs on a copy of the folder.
    Path copy = SettingsFixture.make(folder.resolve("copy"));
    Files.copy(files(a.dataDir()).get(0), copy.resolve("running.json"));
    assertThat(other.find(Optional.empty(), Optional.of(copy))).isEmpty();
    known.unregister(a);
    assertThat(files(a.dataDir())).isEmpty();
  }

  @Test
  void aServiceIsKnownToTheGroupOfItsFolder() throws IOException {
    SettingsFixture.make(service);
    RunningAgent a = agent("a", SELF);
    SettingsFixture.make(a.dataDir());
    ApiToken token = ApiToken.renew(a.dataDir(), new SecureRandom());
    RunningAgents known = agents();
    known.register(a);
    assertThat(agents().list()).containsExactly(a);
    assertThat(files(service))
        .hasSize(2)
        .allSatisfy(file ->
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-r-----"));
    List<RunningAgent> seen = elsewhere().list();
    assertThat(seen).hasSize(1);
    assertThat(seen.get(0).tokenFile()).hasParent(service);
    assertThat(ApiToken.read(seen.get(0).tokenFile()).hex()).isEqualTo(token.hex());
    known.unregister(a);
    assertThat(files(service)).isEmpty();
  }

  @Test
  void theServiceFolderOfAnotherUserIsLeftAlone() throws IOException {
    // Only root can change a folder's owner, and only for other users does the root folder belong
    // to another user.
    Path foreign = ThisUser.isRoot() ? SettingsFixture.make(service) : Path.of("/");
    give(foreign);
    machine.environment.put(ServiceFolder.ENVIRONMENT_VARIABLE, foreign.toString());
    agents().register(agent("a", SELF));
    assertThat(files(foreign)).noneMatch(file -> file.getFileName().toString().startsWith("a-"));
  }

  @Test
  void aServiceThatDoesNotAnswerThisUserIsNamed() throws IOException {
    assertThat(agents().closedService()).isEmpty();
    SettingsFixture.make(service);
    Files.setPosixFilePermissions(service, PosixFilePermissions.fromString("---------"));
    String owner = Files.getOwner(service).getName();
    // Root can read everything.
    assertThat(agents().closedService().map(InaccessibleService::user))
        .isEqualTo(ThisUser.isRoot() ? Optional.empty() : Optional.of(owner));
  }

  @Test
  void aRecordOfAnotherUserIsValidOnlyForThatUsersFolder() throws IOException {
    RunningAgent a = agent("a", SELF);
    SettingsFixture.make(a.dataDir());
    agents().register(a);
    for (Path file : List.of(record(runtime), record(machine.home.resolve(".local/state")))) {
      give(file);
    }
    // Other users cannot change a file's owner: the record stays their own and is valid.
    assertThat(agents().list()).hasSize(ThisUser.isRoot() ? 0 : 1);
    give(a.dataDir());
    assertThat(agents().list()).hasSize(1);
  }

  @Test
  void aTokenIsSentToItsOwnerOnly() throws IOException {
    RunningAgent a = agent("a", SELF);
    SettingsFixture.make(a.dataDir());
    ApiToken.renew(a.dataDir(), new SecureRandom());
    assertThat(a.calls(1_000)).isNotNull();
    UserPrincipal stranger = principal(STRANGER);
    RunningAgent trap =
        new RunningAgent(
            a.node(),
            SELF,
            a.dataDir(),
            a.http(),
            a.tokenFile(),
            a.started(),
            Optional.of(stranger));
    assertThatThrownBy(() -> trap.calls(1_000))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("belongs to")
        .hasMessageContaining(stranger.getName());
    Path link = Files.createSymbolicLink(folder.resolve("link"), a.tokenFile());
    assertThatThrownBy(() -> ApiToken.read(link, ThisUser.principal()))
        .hasMessageContaining("not a regular file");
    assertThat(ApiToken.read(a.tokenFile(), ThisUser.principal())).isNotNull();
  }

  @Test
  void aRecordWithARemoteAddressIsIgnored() throws IOException {
    RunningAgent a = agent("a", SELF);
    agents().register(a);
    for (Path file : List.of(record(runtime), record(machine.home.resolve(".local/state")))) {
      SettingsFixture.write(file, Files.readString(file).replace("127.0.0.1", "192.0.2.1"));
    }
    assertThat(agents().list()).isEmpty();
  }

  @Test
  void anAgentWhoseProcessIsGoneIsDropped() throws Exception {
    Process process = new ProcessBuilder("cat").start();
    ProcessMark mark = ProcessMark.of(process.toHandle());
    agents().register(agent("a", mark));
    assertThat(agents().list()).hasSize(1);
    process.destroyForcibly().waitFor();
    assertThat(agents().list()).isEmpty();
    assertThat(files(runtime.resolve("echofield"))).isEmpty();
  }

  @Test
  void aProcessThatReusesThePidIsNotTheAgent() throws IOException {
    agents().register(agent("a", new ProcessMark(SELF.pid(), SELF.start() + "1")));
    assertThat(agents().list()).isEmpty();
  }

  @Test
  void unregisterLeavesASuccessorAlone() throws IOException {
    RunningAgent before = agent("a", new ProcessMark(SELF.pid(), "before"));
    RunningAgent after = agent("a", SELF);
    agents().register(before);
    agents().register(after);
    agents().unregister(before);
    assertThat(agents().list()).containsExactly(after);
  }

  @Test
  void anAgentIsFoundByNodeOrDataFolderOrAsTheOnlyOne() throws IOException {
    RunningAgent a = agent("a", SELF);
    agents().register(a);
    assertThat(agents().find(Optional.empty(), Optional.empty())).containsExactly(a);
    RunningAgent b = agent("b", SELF);
    agents().register(b);
    assertThat(agents().find(Optional.empty(), Optional.empty())).containsExactly(a, b);
    assertThat(agents().find(Optional.of(new NodeId("b")), Optional.empty())).containsExactly(b);
    assertThat(agents().find(Optional.of(new NodeId("c")), Optional.empty())).isEmpty();
    Path other = folder.resolve("x").resolve("..").resolve("data-a");
    assertThat(agents().find(Optional.empty(), Optional.of(other))).containsExactly(a);
    SettingsFixture.make(b.dataDir());
    Path link = Files.createSymbolicLink(folder.resolve("link"), b.dataDir());
    assertThat(agents().find(Optional.empty(), Optional.of(link))).containsExactly(b);
  }

  @Test
  void invalidRecordsAreSkipped() throws IOException {
    agents().register(agent("a", SELF));
    Path book = runtime.resolve("echofield");
    for (String text : List.of("", "{", "[]", "{\"node\":\"b\"}", "{\"node\":\"B\",\"pid\":1}")) {
      SettingsFixture.write(book.resolve("x" + text.length() + ".json"), text);
    }
    SettingsFixture.write(book.resolve("long.json"), " ".repeat(20_000));
    assertThat(agents().list()).hasSize(1);
  }

  @Test
  void aFolderThatOthersMayWriteIsNotTrusted() throws IOException {
    agents().register(agent("a", SELF));
    Path book = runtime.resolve("echofield");
    Files.setPosixFilePermissions(book, PosixFilePermissions.fromString("rwxrwxrwx"));
    Path second = machine.home.resolve(".local/state/echofield");
    assertThat(agents().list()).hasSize(1);
    agents().register(agent("b", SELF));
    assertThat(files(book))
        .hasSize(1)
        .allMatch(file -> file.getFileName().toString().startsWith("a-"));
    Files.setPosixFilePermissions(second, PosixFilePermissions.fromString("rwxrwxrwx"));
    assertThat(agents().list()).isEmpty();
    assertThatThrownBy(() -> agents().register(agent("c", SELF)))
        .isInstanceOf(AccessDeniedException.class)
        .hasMessage(second + ": other users may write to it; type: chmod 700 " + second);
  }

  @Test
  void thisProcessIsAlive() {
    assertThat(SELF.isAlive()).isTrue();
    assertThat(new ProcessMark(SELF.pid(), "").isAlive()).isTrue();
    assertThat(ProcessMark.of(ProcessHandle.current())).isEqualTo(SELF);
  }

  /** Another user with another home, but the same rights. */
  private RunningAgents elsewhere() {
    SettingsFixture other = new SettingsFixture(folder.resolve("other"));
    other.environment.put(ServiceFolder.ENVIRONMENT_VARIABLE, service.toString());
    return RunningAgents.of(other.surroundings());
  }

  /** Changes the owner of a file, if this user may. */
  private static void give(Path file) throws IOException {
    if (ThisUser.isRoot()) {
      Files.setOwner(file, principal(STRANGER));
    }
  }

  private static UserPrincipal principal(String uid) throws IOException {
    return FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName(uid);
  }

  private static Path record(Path place) throws IOException {
    return files(place.resolve("echofield")).get(0).toRealPath();
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    }
  }
}
