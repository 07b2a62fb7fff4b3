package io.echofield.swarmkit.feature.shared;

import com.google.inject.Provides;
import com.google.inject.multibindings.ProvidesIntoSet;
import io.echofield.swarmkit.data.delivery.ExpectedSources;
import io.echofield.swarmkit.feature.ExecutionHook;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.FeatureModule;
import io.echofield.swarmkit.feature.ScriptTexts;
import jakarta.inject.Singleton;
import java.util.concurrent.TimeUnit;

/**
 * Guice module for the checks, limits, rules, scripts and schedules that an operator shares with
 * the swarm.
 */
public final class SharedSettingsModule extends FeatureModule {
  @Provides
  @Singleton
  ScriptWait scriptWait() {
    return new ScriptWait(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
  }

  @Provides
  ScriptTexts scripts(FeatureContext node) {
    return new NewestScripts(node);
  }

  @Provides
  ExpectedSources expectedSources(FeatureContext node, NodeConfiguration configuration) {
    return new SharedSourceNames(node, configuration);
  }

  @ProvidesIntoSet
  ExecutionHook hook(ScriptWait scriptWait) {
    return scriptWait;
  }

  @ProvidesIntoSet
  Feature feature(FeatureContext node, NodeConfiguration configuration, ScriptWait scriptWait) {
    return new SharedSettingsFeature(node, configuration, scriptWait);
  }
}
