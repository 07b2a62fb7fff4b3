package io.echofield.swarmkit.feature;

import com.google.inject.AbstractModule;
import io.echofield.swarmkit.setting.Setting;
import java.util.List;

/**
 * The Guice module of one feature. It contributes a {@link Feature} by a method with {@code
 * ProvidesIntoSet}, whose parameters may be the {@link FeatureContext} and ports of the feature's
 * own. It may also contribute an {@link ExecutionHook}, {@link GroupHook}, {@code AfterCommitHook}
 * or {@code FrameInterceptor}.
 *
 * <p>An agent has one instance of each module for all its nodes.
 */
public abstract class FeatureModule extends AbstractModule {
  /** Returns the keys that this module adds to the configuration file. */
  public List<Setting<?>> settings() {
    return List.of();
  }

  /**
   * Adds handlers to the agent's HTTP server. They outlast a node, so that browsers and streams
   * stay connected while the agent changes its swarm.
   *
   * @return an action that stops serving
   * @throws CallRefusal if the agent must not start; nothing of this module listens then
   */
  public Runnable serve(HttpContext http) {
    return () -> {};
  }
}
