package io.echofield.swarmkit.app.settings.shared;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.EffectiveSetting;
import io.echofield.swarmkit.app.Fault;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.feature.shared.SharedText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Answers {@code config show}: the settings of a node, each with its origin. */
public final class ConfigDocument {
  private ConfigDocument() {}

  /**
   * Returns a node's settings as a JSON document.
   *
   * @param shared the shared configurations that apply on top of the node's own
   * @param effective whether to include settings that have their default value
   * @throws AgentException if the settings in the data folder cannot be read
   */
  public static Map<String, Object> of(
      SettingsResult.Loaded loaded, List<SharedText> shared, boolean effective)
      throws AgentException {
    List<Object> settings = new ArrayList<>();
    effectiveSettings(SharedLayers.apply(loaded, shared))
        .forEach((key, chosen) -> {
          Origin.Kind kind = chosen.origin().kind();
          if (effective || (kind != Origin.Kind.DEFAULT && kind != Origin.Kind.HOST_NAME)) {
            settings.add(
                new Row()
                    .with("setting", key)
                    .with("value", chosen.value())
                    .with("from", chosen.origin().text()));
          }
        });
    return Documents.of("config.show")
        .with("file", loaded.file().map(Path::toString).orElse(""))
        .with("settings", settings)
        .with("shared", shared.stream().map(SharedText::document).toList());
  }

  /** Returns a configuration error as a JSON document. */
  public static Map<String, Object> of(Fault fault) {
    return new Row()
        .with("source", fault.at().source())
        .with("line", fault.at().line())
        .with("column", fault.at().column())
        .with("message", fault.message());
  }

  private static Map<String, EffectiveSetting> effectiveSettings(SettingsResult.Loaded loaded)
      throws AgentException {
    return Files.isReadable(loaded.settings().dataDir()) ? loaded.inForce() : loaded.chosen();
  }
}
