package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.Incoming;

/**
 * Port: inspects incoming frames before they are queued for the driver thread, and handles those
 * that are not meant for the core. May be called from any thread; returns immediately and does not
 * affect the core's results.
 */
public interface FrameInterceptor {
  void onFrame(LinkName link, Incoming frame);
}
