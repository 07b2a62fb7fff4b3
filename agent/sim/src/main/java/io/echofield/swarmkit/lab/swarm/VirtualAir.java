package io.echofield.swarmkit.lab.swarm;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.LinkLimits;

/**
 * The links and radios of a cell that has no broker. They report to the nodes by {@link
 * VirtualCell#onRadioFrame} and {@link VirtualCell#onPaceChanged}.
 */
public interface VirtualAir {
  /** Brings a node's link up. */
  void connect(VirtualNode node);

  /** Takes a node's link down, if it is up; the frames that wait in it are lost. */
  void disconnect(VirtualNode node);

  /** Returns the current limits of a link that is up. */
  LinkLimits limits(VirtualNode node);

  /** Hands a frame to a node's link; returns false if the link refuses it. */
  boolean offer(VirtualNode node, Channel channel, Bytes frame);
}
