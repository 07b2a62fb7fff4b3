package io.echofield.swarmkit.app;

import io.echofield.swarmkit.app.settings.value.Bounds;
import io.echofield.swarmkit.check.host.CheckSettings;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.node.context.NodeSettings;
import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.setting.SettingValues;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Everything an agent is configured with.
 *
 * @param dataDir the absolute path of the data folder
 * @param unprotectedData whether the data folder may be on a file system without access permissions
 * @param labels this node's labels, by which tasks can select it
 * @param topicRoot the swarm's name, {@code [a-z0-9-]{1,8}}
 * @param cell the part of the swarm that syncs on one topic, {@code [a-z0-9-]{1,32}}
 * @param links all links except the one to the embedded broker; names and addresses are unique
 * @param mdns whether the node looks for brokers on the local network, and announces its own
 * @param healthIntervalMillis the time between health checks; 100 to 86,400,000
 * @param syncIntervalMillis the time between sync rounds; 100 to 86,400,000
 * @param maxAgeMillis the age of its last report at which a peer is shown as silent; at least 1,000
 * @param leaseMillis how long a claim is respected without a renewal; 4 sync intervals or more
 * @param peers expected peers, shown as silent until their first message arrives; never this node
 *     itself
 * @param http where the local HTTP API listens: a loopback address and a port, 0 for a free one
 * @param hub the server that accepts HTTP links from other nodes
 * @param tools the settings for the dashboard, metrics and integrations
 * @param notices the alert settings
 * @param proxy the proxy for outgoing connections
 * @param features the settings declared by features. If another component has the same setting,
 *     that component takes precedence
 */
public record Settings(
    NodeId nodeId,
    Path dataDir,
    boolean unprotectedData,
    SortedMap<String, String> labels,
    String topicRoot,
    String cell,
    BrokerSetting broker,
    List<LinkSetting> links,
    boolean mdns,
    long healthIntervalMillis,
    CheckSettings checks,
    long syncIntervalMillis,
    long maxAgeMillis,
    long leaseMillis,
    List<NodeId> peers,
    RemediationSetting remediation,
    HostPort http,
    HubSetting hub,
    ToolSetting tools,
    NoticeSetting notices,
    ProxySetting proxy,
    LogLevel logLevel,
    SettingValues features) {

  /** The label that contains each node's own name. */
  public static final String NODE_LABEL = NodeSettings.NODE_LABEL;

  public static final String TOPIC_ROOT_DEFAULT = "swarm";
  public static final String CELL_DEFAULT = "all";

  /** Subfolder of the data folder for files that may be deleted at any time. */
  private static final String TEMP_FOLDER = "tmp";

  public Settings {
    labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    links = List.copyOf(links);
    peers = List.copyOf(peers);
    if (!dataDir.isAbsolute()) {
      throw new IllegalArgumentException("data folder must be absolute but was " + dataDir);
    }
    requireRange("health interval", healthIntervalMillis, Bounds.INTERVAL_MILLIS_MIN);
    requireRange("sync interval", syncIntervalMillis, Bounds.INTERVAL_MILLIS_MIN);
    requireRange("max age", maxAgeMillis, Bounds.MAX_AGE_MILLIS_MIN);
  }

  /** Returns a copy with another name, swarm, cell, broker and links. */
  public Settings with(
      NodeId name,
      String swarm,
      String region,
      BrokerSetting ownBroker,
      List<LinkSetting> allLinks) {
    return new Settings(
        name,
        dataDir,
        unprotectedData,
        labels,
        swarm,
        region,
        ownBroker,
        allLinks,
        mdns,
        healthIntervalMillis,
        checks,
        syncIntervalMillis,
        maxAgeMillis,
        leaseMillis,
        peers,
        remediation,
        http,
        hub,
        tools,
        notices,
        proxy,
        logLevel,
        features);
  }

  /** Returns a copy with other checks and rules. */
  public Settings with(CheckSettings otherChecks, RemediationSetting otherRemediation) {
    return with(otherChecks, otherRemediation, features);
  }

  /** Returns a copy with other feature settings. */
  public Settings with(SettingValues otherFeatures) {
    return with(checks, remediation, otherFeatures);
  }

  private Settings with(
      CheckSettings otherChecks, RemediationSetting otherRemediation, SettingValues otherFeatures) {
    return new Settings(
        nodeId,
        dataDir,
        unprotectedData,
        labels,
        topicRoot,
        cell,
        broker,
        links,
        mdns,
        otherChecks.cycleMillis(),
        otherChecks,
        syncIntervalMillis,
        maxAgeMillis,
        leaseMillis,
        peers,
        otherRemediation,
        http,
        hub,
        tools,
        notices,
        proxy,
        logLevel,
        otherFeatures);
  }

  /** Returns the settings of the machine itself, without those that operators have shared. */
  public Settings own() {
    return remediation.sharing().own().orElse(this);
  }

  /** Returns the node's folder for temporary files, which {@code clean-own-temp} cleans. */
  public Path ownTemp() {
    return ownTemp(dataDir);
  }

  public static Path ownTemp(Path dataDir) {
    return dataDir.resolve(TEMP_FOLDER);
  }

  private static void requireRange(String settingName, long millis, long min) {
    if (millis < min || millis > Bounds.MAX_AGE_MILLIS_MAX) {
      throw new IllegalArgumentException(
          settingName
              + " must be between "
              + Spans.exact(min)
              + " and "
              + Spans.exact(Bounds.MAX_AGE_MILLIS_MAX)
              + " but was "
              + Spans.exact(millis));
    }
  }
}
