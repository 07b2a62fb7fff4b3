package io.echofield.swarmkit.feature.homeassistant;

import com.google.inject.multibindings.ProvidesIntoSet;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.FeatureModule;
import io.echofield.swarmkit.setting.Setting;
import io.echofield.swarmkit.setting.ValueReader;
import java.util.List;
import java.util.Optional;

/** Announces the nodes to Home Assistant by MQTT discovery. */
public final class HomeAssistantModule extends FeatureModule {
  public static final Setting<Boolean> DISCOVERY = Setting.flag("homeassistant.discovery", false);
  public static final Setting<String> PREFIX =
      Setting.string("homeassistant.prefix", "homeassistant", ValueReader::topicPrefix);

  @Override
  public List<Setting<?>> settings() {
    return List.of(DISCOVERY, PREFIX);
  }

  @ProvidesIntoSet
  Feature feature(FeatureContext node, Brokers brokers) {
    return new Feature() {
      private Optional<HomeAssistant> home = Optional.empty();

      @Override
      public void start() {
        if (node.isLive() && node.setting(DISCOVERY)) {
          home = Optional.of(new HomeAssistant(node, node.setting(PREFIX), brokers));
        }
      }

      @Override
      public void stop() {
        if (home.isPresent()) {
          home.get().close();
        }
      }
    };
  }
}
