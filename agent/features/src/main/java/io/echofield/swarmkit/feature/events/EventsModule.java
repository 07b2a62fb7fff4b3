package io.echofield.swarmkit.feature.events;

import com.google.inject.multibindings.ProvidesIntoSet;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.FeatureModule;
import io.echofield.swarmkit.feature.HttpContext;

/** Guice module for the event log and the event stream. */
public final class EventsModule extends FeatureModule {
  @ProvidesIntoSet
  Feature feature(FeatureContext node) {
    return new EventsFeature(node);
  }

  @Override
  public Runnable serve(HttpContext http) {
    EventStreams streams = new EventStreams(() -> new EventFeed(http.calls(), http.driver()));
    http.server().addStream("events", streams);
    return streams::close;
  }
}
