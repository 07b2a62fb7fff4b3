package io.echofield.swarmkit.feature.history;

import com.google.inject.Provider;
import com.google.inject.Provides;
import com.google.inject.multibindings.ProvidesIntoSet;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.data.cargo.Carriers;
import io.echofield.swarmkit.data.clock.MachineClocks;
import io.echofield.swarmkit.driver.AfterCommitHook;
import io.echofield.swarmkit.driver.FrameInterceptor;
import io.echofield.swarmkit.feature.ExecutionHook;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.FeatureModule;
import io.echofield.swarmkit.security.Ed25519Verifier;
import io.echofield.swarmkit.wire.FrameWire;
import io.echofield.swarmkit.wire.HistoryWire;
import jakarta.inject.Singleton;
import java.util.Set;

/** Guice module for this node's health history and its copies of peers' histories. */
public final class HistoryModule extends FeatureModule {
  /** The history's directory. It may be deleted while the node is stopped. */
  private static final String FOLDER = "health-history";

  @Provides
  @Singleton
  HealthHistory history(FeatureContext node, MachineClocks clocks) {
    return new HealthHistory(node.dataDir().resolve(FOLDER), clocks);
  }

  @Provides
  @Singleton
  HistoryExchange exchange(
      FeatureContext node, FrameWire frames, HealthHistory history, ReadingScale.Source scales) {
    return new HistoryExchange(
        node.dataDir().resolve(FOLDER).resolve("others"),
        node.signer().author(),
        () ->
            new HistoryWire(
                new SwarmHash(node.swarmId()), frames, node.signer(), new Ed25519Verifier()),
        history,
        scales,
        node.maxAgeMillis());
  }

  @ProvidesIntoSet
  Feature feature(FeatureContext node, HealthHistory history, HistoryExchange exchange) {
    return new HistoryFeature(node, history, exchange);
  }

  @Provides
  @Singleton
  HealthCargo healthCargo(
      FeatureContext node,
      HealthHistory history,
      HistoryExchange exchange,
      Provider<Carriers> carriers,
      Provider<Set<ExecutionHook>> hooks) {
    return new HealthCargo(node, history, exchange, carriers::get, hooks::get);
  }

  @ProvidesIntoSet
  Cargo cargo(HealthCargo cargo) {
    return cargo;
  }

  @ProvidesIntoSet
  AfterCommitHook baseWatch(HealthCargo cargo) {
    return cargo;
  }

  @ProvidesIntoSet
  ExecutionHook recordCycles(HealthHistory history) {
    return new ExecutionHook() {
      @Override
      public void onHealthCycle(Now now, Findings findings) {
        history.add(now.wallMillis(), now.monoMillis(), findings.measured());
      }
    };
  }

  @ProvidesIntoSet
  AfterCommitHook returnDetector(HistoryExchange exchange) {
    return AfterCommitHook.of(exchange::checkForReturns);
  }

  @ProvidesIntoSet
  FrameInterceptor frameInterceptor(HistoryExchange exchange) {
    return exchange::onFrame;
  }
}
