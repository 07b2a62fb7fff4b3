package io.echofield.swarmkit.app.settings;

import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.settings.links.LinkDraft;
import io.echofield.swarmkit.app.settings.links.LinkTexts;
import io.echofield.swarmkit.app.settings.value.AddressReader;
import io.echofield.swarmkit.app.settings.value.Bounds;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.value.Layer;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.setting.ValueReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Reads settings from command-line options. */
public final class FlagReader {
  private final AgentFlags flags;
  private final Surroundings surroundings;
  private final Faults faults;
  private final Layer layer;

  public FlagReader(AgentFlags flags, Surroundings surroundings, Faults faults, Layer layer) {
    this.flags = flags;
    this.surroundings = surroundings;
    this.faults = faults;
    this.layer = layer;
  }

  public static Layer read(AgentFlags flags, Surroundings surroundings, Faults faults) {
    FlagReader reader = new FlagReader(flags, surroundings, faults, new Layer());
    reader.read();
    return reader.layer;
  }

  private void read() {
    put(Flag.NODE_ID, SettingKey.NODE_ID);
    put(Flag.DATA_DIR, SettingKey.DATA_DIR);
    put(Flag.TASK_STORE, SettingKey.TASK_STORE);
    put(Flag.STATE_STORE, SettingKey.STATE_STORE);
    put(Flag.SWARM, SettingKey.TOPIC_ROOT);
    put(Flag.HEALTH_INTERVAL, SettingKey.HEALTH_INTERVAL);
    put(Flag.SYNC_INTERVAL, SettingKey.SYNC_INTERVAL);
    put(Flag.MAX_SYNC_AGE, SettingKey.MAX_AGE);
    put(Flag.HTTP_LINKS, SettingKey.HTTP_LINKS);
    put(Flag.HTTP_PAGE, SettingKey.HTTP_PAGE);
    put(Flag.LOG_LEVEL, SettingKey.LOG_LEVEL);
    switchOn(Flag.UNPROTECTED_DATA, SettingKey.UNPROTECTED_DATA);
    switchOn(Flag.BROKER, SettingKey.BROKER_ENABLED);
    switchOn(Flag.INSECURE, SettingKey.BROKER_INSECURE);
    switchOn(Flag.INSECURE, SettingKey.HTTP_INSECURE);
    // An empty --broker only enables the broker.
    if (!flags.last(Flag.BROKER).equals(Optional.of(""))) {
      readAddress(
          Flag.BROKER, AddressReader::ownHostPort, SettingKey.BROKER_BIND, SettingKey.BROKER_PORT);
    }
    readAddress(
        Flag.HTTP, AddressReader::loopbackHostPort, SettingKey.HTTP_BIND, SettingKey.HTTP_PORT);
    readPeers();
    readLinks();
  }

  private void readPeers() {
    List<NodeId> peers = new ArrayList<>();
    for (String text : flags.all(Flag.PEERS)) {
      read(Flag.PEERS, text, ValueReader::nodeIds).ifPresent(peers::addAll);
    }
    if (peers.size() > Bounds.PEERS_MAX) {
      faults.add(originOf(Flag.PEERS), "more than " + Bounds.PEERS_MAX + " peers; remove some");
    }
    if (!flags.all(Flag.PEERS).isEmpty()) {
      layer.put(SettingKey.PEERS, peers, originOf(Flag.PEERS));
    }
  }

  private void readLinks() {
    List<LinkDraft> drafts = new ArrayList<>();
    for (String text : flags.all(Flag.LINK)) {
      Origin at = originOf(Flag.LINK);
      read(
              Flag.LINK,
              text,
              uri ->
                  LinkTexts.uri(uri, at, surroundings.workingFolder(), surroundings.homeFolder()))
          .ifPresent(drafts::add);
    }
    flags
        .last(Flag.SYNC_PATH)
        .flatMap(text -> read(Flag.SYNC_PATH, text, surroundings::path))
        .map(folder -> LinkDraft.drop(originOf(Flag.SYNC_PATH), "", Optional.empty(), folder))
        .ifPresent(drafts::add);
    if (drafts.size() > Bounds.LINKS_MAX) {
      faults.add(originOf(Flag.LINK), "more than " + Bounds.LINKS_MAX + " links; remove some");
    }
    if (!drafts.isEmpty()) {
      layer.put(
          SettingKey.LINKS, LinkDraft.assignNames(drafts, faults), drafts.getFirst().origin());
    }
  }

  private <T> void put(Flag flag, SettingKey.Value<T> setting) {
    flags
        .last(flag)
        .flatMap(text -> read(flag, text, given -> setting.read(given, surroundings::path)))
        .ifPresent(value -> layer.put(setting, value, originOf(flag)));
  }

  private void switchOn(Flag flag, SettingKey<Boolean> setting) {
    if (flags.last(flag).isPresent()) {
      layer.put(setting, true, originOf(flag));
    }
  }

  /** Reads a {@code HOST:PORT} option into its bind and port settings. */
  private void readAddress(
      Flag flag,
      Function<String, Decoded<HostPort>> read,
      SettingKey<String> bind,
      SettingKey<Integer> port) {
    flags
        .last(flag)
        .flatMap(text -> read(flag, text, read))
        .ifPresent(address -> {
          layer.put(bind, address.host(), originOf(flag));
          layer.put(port, address.port(), originOf(flag));
        });
  }

  private <T> Optional<T> read(Flag flag, String text, Function<String, Decoded<T>> read) {
    return faults.accept(originOf(flag), read.apply(text));
  }

  private static Origin originOf(Flag flag) {
    return Origin.flag(flag.text());
  }
}
