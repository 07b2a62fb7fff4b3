package io.echofield.swarmkit.app.agents;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.ProcessMark;
import io.echofield.swarmkit.app.RunningAgent;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.security.OwnedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Formats, reads and validates the record file through which commands find a running agent. */
public final class AgentRecord {
  /**
   * Matches the names of records. In its second folder, an agent of 0.4.0 writes a {@code .copy}
   * and a link to it.
   */
  public static final String FILE_GLOB = "*.{json,copy}";

  private static final String SUFFIX = ".json";
  private static final int FILE_BYTES_MAX = 16_384;

  private AgentRecord() {}

  /**
   * Returns the file name of an agent's record, which is the same for each start on one data
   * folder.
   */
  public static String fileName(RunningAgent agent) {
    byte[] path = agent.dataDir().toString().getBytes(StandardCharsets.UTF_8);
    return agent.node()
        + "-"
        + HexFormat.of().formatHex(SwarmHash.sha256().digest(path), 0, 8)
        + SUFFIX;
  }

  /** Returns the text of a record. */
  public static String text(RunningAgent agent) throws IOException {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("schema", "echofield.running-agent/1");
    fields.put("node", agent.node().text());
    fields.put("pid", agent.pid());
    fields.put("process_start", agent.process().start());
    fields.put("data_dir", agent.dataDir().toString());
    fields.put("http", agent.http().text());
    fields.put("token_file", agent.tokenFile().toString());
    fields.put("started", agent.started().toString());
    return JSON.std.asString(fields) + "\n";
  }

  /**
   * Reads a record. Returns empty if the file is not a record or cannot be trusted: another user
   * may have written it.
   */
  public static Optional<RunningAgent> read(Path file) {
    try {
      OwnedText found = OwnedText.read(file, FILE_BYTES_MAX);
      boolean own = found.owner().equals(ThisUser.principal());
      return parse(found.text(), own ? Optional.empty() : Optional.of(found.owner()))
          .filter(agent -> HostPort.isLoopback(agent.http().host()))
          .filter(agent -> own || mayOwn(found.owner(), agent.dataDir()));
    } catch (IOException | RuntimeException e) {
      // The file is missing, is not JSON, or is not an agent record.
      return Optional.empty();
    }
  }

  private static Optional<RunningAgent> parse(String json, Optional<UserPrincipal> otherUser)
      throws IOException {
    Map<String, Object> fields = JSON.std.mapFrom(json);
    ProcessMark process =
        new ProcessMark(Long.parseLong(field(fields, "pid")), field(fields, "process_start"));
    NodeId node = new NodeId(field(fields, "node"));
    Path dataDir = Path.of(field(fields, "data_dir"));
    Path tokenFile = Path.of(field(fields, "token_file"));
    Instant started = Instant.parse(field(fields, "started"));
    return HostPort.parse(field(fields, "http"))
        .fold(
            http ->
                Optional.of(
                    new RunningAgent(node, process, dataDir, http, tokenFile, started, otherUser)),
            reason -> Optional.empty());
  }

  /** Whether the user may be the owner of the data folder; false only if another owner is known. */
  private static boolean mayOwn(UserPrincipal otherUser, Path dataDir) {
    try {
      return Files.getOwner(dataDir).equals(otherUser);
    } catch (IOException e) {
      return true;
    }
  }

  private static String field(Map<String, Object> fields, String name) {
    return String.valueOf(fields.get(name));
  }
}
