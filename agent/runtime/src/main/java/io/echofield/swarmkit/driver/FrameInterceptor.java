package io.echofield.swarmkit.driver;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.Incoming;

/**
 * Port: examines frames that wait for the node's thread, to take what is not for the core. Any
 * thread; returns immediately and changes no result of the core.
 */
public interface FrameInterceptor {
  void coming(LinkName link, Incoming frame);
}
