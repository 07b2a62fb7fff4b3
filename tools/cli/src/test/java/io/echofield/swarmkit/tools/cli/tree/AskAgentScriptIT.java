package io.echofield.swarmkit.tools.cli.tree;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.ProcessMark;
import io.echofield.swarmkit.app.RunningAgent;
import io.echofield.swarmkit.app.agents.AgentRecord;
import io.echofield.swarmkit.app.agents.ServiceFolder;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.testing.Checkout;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.web.CallThreads;
import io.echofield.swarmkit.web.HttpPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which agent {@code bin/ask-agent.sh} chooses, and when it must not send a token. */
@Needs.Time
@Gate
class AskAgentScriptIT {
  private static final Path SCRIPT =
      Checkout.ROOT.resolve("tools/cli/src/main/dist/bin/ask-agent.sh");
  private static final String OWN = ".local/state/echofield";
  private static final String SERVICE = "service";
  private static final int SERVICE_USER = 64_001;

  @TempDir private Path home;
  private final CallThreads threads = new CallThreads("test");
  private final List<String> tokens = new CopyOnWriteArrayList<>();
  private volatile String reply = "0\n\u001b[32mgrün\u001b[0m\n\4";
  private volatile int status = 200;
  private HttpPort port;

  @BeforeEach
  void listen() throws IOException {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    port = HttpPort.bind(address, Optional.empty(), threads);
    port.serve("/", this::answer);
    port.start();
  }

  @AfterEach
  void close() {
    port.close();
    threads.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {OWN, "runtime/echofield", SERVICE})
  void theOnlyAgentIsAsked(String folder) throws Exception {
    register(folder, "a");
    assertAsks("a", "status");

    register(OWN, "a");
    assertAsks("a", "check health -c 50: -t10");
  }

  @Test
  void oneOfSeveralAgentsMustBeSelected() throws Exception {
    register(OWN, "a");
    register(OWN, "b");

    assertAsksNobody("status");
    assertAsksNobody("status -n a --data-dir b");
    assertAsks("b", "-n b node list");
    assertAsks("a", "task list --data-dir=a");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "task add list",
        "logs status",
        "status -c a.yaml",
        "check health --config=a.yaml",
        "status -n b",
        "status -n",
        "status --help",
        "status --timeout 500ms",
        "check health -t3"
      })
  void theseArgumentsNeedJava(String line) throws Exception {
    register(OWN, "a");
    assertAsksNobody(line);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a dead process, '(?<=pid.:)\\d+', 99999999",
    "a reused process ID, '(?=.,.data_dir)', 0",
    "an unknown start time, '(?<=process_start.:.)[-:\\w]+', ''",
    "a host name, '127\\.0\\.0\\.1', localhost",
    "a newer format, agent/1, agent/2",
    "half a record, 'started.*', ''",
    "a missing token, 'json\\.token', gone",
    "a file that is no token, 'json\\.token', json"
  })
  void aDoubtfulRecordGetsNoToken(String doubt, String pattern, String replacement)
      throws Exception {
    Path record = register(OWN, "a");
    Files.writeString(record, Files.readString(record).replaceFirst(pattern, replacement));

    assertThat(ask("status")).as(doubt).isEmpty();
    assertThat(tokens).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"rwxrwx---", "rwx---rwx"})
  void aFolderThatOthersMayWriteIsNotTrusted(String mode) throws Exception {
    register(OWN, "a");
    Files.setPosixFilePermissions(home.resolve(OWN), PosixFilePermissions.fromString(mode));
    assertAsksNobody("status");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.json", "a.json.token"})
  void linksAreNotFollowed(String name) throws Exception {
    Path file = register(SERVICE, "a").resolveSibling(name);
    Files.createSymbolicLink(file, Files.move(file, home.resolve("moved")));
    assertAsksNobody("status");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"0\nhalf", "0\n\u001b[2J\4", "0\n\u001b]0;x\4", "0\n\r\4", "0\n\u009b2J\4"})
  void anIncompleteOrUnprintableReplyIsDropped(String text) throws Exception {
    register(OWN, "a");
    reply = text;
    assertThat(ask("status")).isEmpty();
  }

  @Test
  void aRefusalIsDropped() throws Exception {
    register(OWN, "a");
    status = 400;
    assertThat(ask("status")).isEmpty();
  }

  @Test
  @Needs.Root
  void theServiceComesAfterTheUsersOwnAgent() throws Exception {
    registerService();
    assertAsks("a", "status");

    register(OWN, "b");
    assertAsks("b", "status");
    assertAsks("a", "status -n a");
  }

  @ParameterizedTest
  @Needs.Root
  @ValueSource(strings = {"service", "service/a.json", "service/a.json.token", "a"})
  void allFilesOfTheServiceMustHaveOneOwner(String file) throws Exception {
    registerService();
    Files.setAttribute(home.resolve(file), "unix:uid", 0);
    assertAsksNobody("status");
  }

  @Test
  @Needs.Root
  void theServicesTokenMustBeBesideItsRecord() throws Exception {
    Path record = registerService();
    Files.move(ServiceFolder.tokenFile(record), home.resolve("a/a.json.token"));
    Files.writeString(record, Files.readString(record).replace("service/a.json", "a/a.json"));
    assertAsksNobody("status");
  }

  private Path registerService() throws IOException {
    Path record = register(SERVICE, "a");
    for (Path file :
        List.of(record, record.getParent(), ServiceFolder.tokenFile(record), home.resolve("a"))) {
      Files.setAttribute(file, "unix:uid", SERVICE_USER);
    }
    return record;
  }

  /** Registers this process as a node, whose token consists of its one-letter name. */
  private Path register(String folder, String node) throws IOException {
    Path record = Files.createDirectories(home.resolve(folder)).resolve(node + ".json");
    Files.setPosixFilePermissions(record.getParent(), PosixFilePermissions.fromString("rwxr-x---"));
    RunningAgent agent =
        new RunningAgent(
            new NodeId(node),
            ProcessMark.ofThisProcess(),
            Files.createDirectories(home.resolve(node)),
            new HostPort("127.0.0.1", port.port()),
            Files.writeString(ServiceFolder.tokenFile(record), node.repeat(64) + "\n"),
            Instant.EPOCH);
    return Files.writeString(record, AgentRecord.text(agent));
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      tokens.add(exchange.getRequestHeaders().getFirst("Authorization"));
      assertThat(exchange.getRequestBody()).isNotEmpty();
      HttpPort.send(exchange, status, reply.getBytes(UTF_8));
    }
  }

  private void assertAsks(String node, String line) throws Exception {
    assertThat(ask(line)).isEqualTo(reply);
    assertThat(tokens).containsExactly("Bearer " + node.repeat(64));
  }

  private void assertAsksNobody(String line) throws Exception {
    assertThat(ask(line)).isEmpty();
    assertThat(tokens).isEmpty();
  }

  private String ask(String line) throws IOException {
    tokens.clear();
    List<String> command = new ArrayList<>(List.of("timeout", "60", "bash", SCRIPT.toString()));
    command.addAll(List.of(("build 0 " + line).split(" ")));
    ProcessBuilder script = new ProcessBuilder(command).directory(home.toFile());
    script.environment().put("HOME", home.toString());
    script.environment().put("XDG_RUNTIME_DIR", home.resolve("runtime").toString());
    script.environment().put(ServiceFolder.ENVIRONMENT_VARIABLE, home.resolve(SERVICE).toString());
    script.redirectError(ProcessBuilder.Redirect.DISCARD);
    return new String(script.start().getInputStream().readAllBytes(), UTF_8);
  }
}
