package io.echofield.swarmkit.feature.collect;

import com.google.inject.Provider;
import com.google.inject.Provides;
import com.google.inject.multibindings.ProvidesIntoSet;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.data.cargo.Carriers;
import io.echofield.swarmkit.data.clock.MachineClocks;
import io.echofield.swarmkit.data.delivery.ExpectedSources;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.delivery.SourceKind;
import io.echofield.swarmkit.data.delivery.carried.SourceCargo;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.driver.AfterCommitHook;
import io.echofield.swarmkit.feature.ExecutionHook;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.FeatureModule;
import io.echofield.swarmkit.feature.MachineBrokers;
import io.echofield.swarmkit.feature.TransferServices;
import io.echofield.swarmkit.feature.collect.files.station.FileSource;
import io.echofield.swarmkit.feature.collect.setting.RowLimit;
import io.echofield.swarmkit.feature.collect.setting.SourceSetting;
import io.echofield.swarmkit.feature.collect.setting.SourceSettingReader;
import io.echofield.swarmkit.setting.Setting;
import io.echofield.swarmkit.setting.ValueReader;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Sends a station's files and MQTT messages to the base. */
public final class CollectModule extends FeatureModule {
  /** The configured sources: local sources first, then those from shared settings. */
  public static final Setting.Structured<SourceSetting> SOURCES =
      new Setting.Structured<>(
          "collect",
          SourceKey.PER_STATION_MAX,
          SourceSettingReader::read,
          SourceSetting::name,
          SourceSetting::text);

  /** The folder in which the base stores collected files. */
  public static final Setting<String> FOLDER =
      Setting.string("collected.folder", "/srv/echofield/collected", SourceSettingReader::folder);

  /** Maximum number of bytes that the base stores per station; empty for half of the disk. */
  static final Setting<Optional<Long>> QUOTA =
      new Setting.Single<>(
          "collected.quota",
          Optional.empty(),
          SourceSettingReader::quota,
          bytes -> bytes.map(Texts::size).orElse(SourceSettingReader.HALF));

  /**
   * The link on whose broker the base publishes collected messages; empty for the embedded broker.
   */
  public static final Setting<Optional<LinkName>> BROKER =
      new Setting.Single<>(
          "collected.broker",
          Optional.empty(),
          SourceSettingReader::broker,
          link -> link.map(LinkName::text).orElse(SourceSettingReader.EMBEDDED));

  /** The room for each station's collected messages on the base. */
  static final Setting<RowLimit> MESSAGES =
      new Setting.Single<>("collected.messages", RowLimit.DEFAULT, RowLimit::read, RowLimit::text);

  // The removed stations whose carried data the base stores, and those whose data it deletes.
  static final Setting<List<NodeId>> RESCUE = stations("collected.rescue");
  static final Setting<List<NodeId>> DISCARD = stations("collected.discard");

  // Names of the sources' state folder and the receiver's registry file in the data folder.
  static final String STATE_FOLDER = "collect";
  static final String REGISTRY_FILE = "collected-sources";

  @Override
  public List<Setting<?>> settings() {
    return List.of(SOURCES, FOLDER, QUOTA, MESSAGES, BROKER, RESCUE, DISCARD);
  }

  private static Setting<List<NodeId>> stations(String key) {
    return new Setting.Single<>(
        key,
        List.of(),
        text -> ValueReader.nodeIds(text.equals("none") ? "" : text),
        names ->
            names.isEmpty()
                ? "none"
                : names.stream().map(NodeId::text).collect(Collectors.joining(" ")));
  }

  @Provides
  @Singleton
  CollectFeature collect(
      FeatureContext node,
      TransferServices transfers,
      CollectSettings settings,
      Carriers carriers,
      MachineBrokers brokers,
      FolderRights rights,
      MachineClocks clocks) {
    return new CollectFeature(node, transfers, settings, carriers, brokers, rights, clocks);
  }

  @ProvidesIntoSet
  Feature feature(CollectFeature collect) {
    return collect;
  }

  @Provides
  @Singleton
  CollectReporter reporter(
      FeatureContext node,
      CollectFeature collect,
      TransferServices transfers,
      CollectSettings settings,
      Provider<ExpectedSources> expected) {
    return new CollectReporter(node, collect, transfers, settings, () -> expected.get().read());
  }

  @ProvidesIntoSet
  Feature reportSources(CollectReporter reporter) {
    return reporter;
  }

  @ProvidesIntoSet
  ExecutionHook addReadings(CollectReporter reporter) {
    return reporter;
  }

  @ProvidesIntoSet
  AfterCommitHook followNode(CollectFeature collect) {
    return AfterCommitHook.of((node, now) -> collect.follow(node));
  }

  @ProvidesIntoSet
  Cargo messageCargo(FeatureContext node, CollectFeature collect) {
    return new SourceCargo(
        SourceKind.MESSAGES, new RunningCollectHost(node, collect), PieceTransport.NOTE_BYTES_MAX);
  }

  @ProvidesIntoSet
  Cargo fileCargo(FeatureContext node, CollectFeature collect) {
    return new SourceCargo(
        SourceKind.FILES, new RunningCollectHost(node, collect), FileSource.STATUS_BYTES_MAX);
  }
}
