package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.LogLevel;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** Options of a command that runs an agent. They override its configuration file. */
public final class AgentOptions {
  @Option(
      names = "--sync-path",
      paramLabel = "DIR",
      description = "sync with other agents through this shared folder")
  private String syncPath;

  @Option(
      names = "--link",
      paramLabel = "URI",
      description = {
        "connect to other nodes through this link; may be repeated:",
        "mqtt://[USER@]HOST[:PORT][?password_file=FILE], mqtts:// over TLS,",
        "mqtt://HOST:PORT?swarm=true for this swarm's broker at that address,",
        "https://HOST:PORT[?pin=KEY] or http:// for a node with --http-links, file:DIR,",
        "meshtastic:usb for a radio"
      })
  private List<String> links;

  @Option(
      names = "--broker",
      paramLabel = "HOST:PORT",
      arity = "0..1",
      fallbackValue = "",
      description = "run an embedded MQTT broker (default: loopback and a free port)")
  private String broker;

  @Option(
      names = "--insecure",
      description = {
        "let the broker and --http-links accept other machines without TLS:",
        "anyone on that network can read passwords and messages"
      })
  private boolean insecure;

  @Option(
      names = "--unprotected-data",
      description = {
        "allow a data folder on a disk without Unix permissions, such as FAT:",
        "every user of this machine can read the node's keys"
      })
  private boolean unprotectedData;

  @Option(
      names = "--swarm",
      paramLabel = "NAME",
      description = "the swarm's name, the first level of its topics (default: swarm)")
  private String swarm;

  @Option(
      names = "--http",
      paramLabel = "HOST:PORT",
      description = "listen address for commands (default: loopback and a free port)")
  private String http;

  @Option(
      names = "--http-links",
      paramLabel = "HOST:PORT",
      description = "listen address for HTTP links from other nodes (default: none)")
  private String httpLinks;

  @Option(
      names = "--http-page",
      paramLabel = "HOST:PORT",
      description = "address of the dashboard for other machines (default: none)")
  private String httpPage;

  @Option(
      names = "--health-interval",
      paramLabel = "TIME",
      description = "interval between health checks (default: 30s)")
  private String healthInterval;

  @Option(
      names = "--sync-interval",
      paramLabel = "TIME",
      description = "interval between beacons and between folder scans (default: 10s)")
  private String syncInterval;

  @Option(
      names = "--max-sync-age",
      paramLabel = "TIME",
      description = "mark a peer as silent once its health report is this old (default: 15m)")
  private String maxSyncAge;

  @Option(
      names = "--peers",
      paramLabel = "NODE",
      arity = "1..*",
      description = "expected nodes; shown as silent until they are reachable")
  private List<String> peers;

  @Option(
      names = "--log-level",
      paramLabel = "LEVEL",
      completionCandidates = Levels.class,
      description = "error, warn, info, debug or trace (default: info)")
  private String logLevel;

  @Option(
      names = "--task-store",
      paramLabel = "FILE",
      description = "use the folder of this file as the data folder; prefer --data-dir")
  private String taskStore;

  @Option(
      names = "--state-store",
      paramLabel = "FILE",
      description = "use the folder of this file as the data folder; prefer --data-dir")
  private String stateStore;

  /** Values that a shell completes for {@code --log-level}. */
  static final class Levels implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Stream.of(LogLevel.values()).map(LogLevel::word).iterator();
    }
  }

  public AgentFlags flags(Globals globals) {
    return globalFlags(globals)
        .with(Flag.SYNC_PATH, syncPath)
        .withAll(Flag.LINK, links)
        .with(Flag.BROKER, broker)
        .with(Flag.INSECURE, insecure ? "" : null)
        .with(Flag.UNPROTECTED_DATA, unprotectedData ? "" : null)
        .with(Flag.SWARM, swarm)
        .with(Flag.HTTP, http)
        .with(Flag.HTTP_LINKS, httpLinks)
        .with(Flag.HTTP_PAGE, httpPage)
        .with(Flag.HEALTH_INTERVAL, healthInterval)
        .with(Flag.SYNC_INTERVAL, syncInterval)
        .with(Flag.MAX_SYNC_AGE, maxSyncAge)
        .withAll(Flag.PEERS, peers)
        .with(Flag.LOG_LEVEL, logLevel)
        .with(Flag.TASK_STORE, taskStore)
        .with(Flag.STATE_STORE, stateStore);
  }

  /** Returns the options that every command takes, as flags of an agent. */
  public static AgentFlags globalFlags(Globals globals) {
    return AgentFlags.none()
        .with(Flag.CONFIG, globals.config().orElse(null))
        .with(Flag.NODE_ID, globals.nodeId().orElse(null))
        .with(Flag.DATA_DIR, globals.dataDir().orElse(null));
  }
}
