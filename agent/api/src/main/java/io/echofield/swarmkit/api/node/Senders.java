package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import java.util.List;

/**
 * The other nodes that send alerts.
 *
 * @param speakers the reachable ones
 * @param speakersUnreachable the others, which still report this node when it is missing
 */
public record Senders(List<String> speakers, List<String> speakersUnreachable) implements Inlined {
  /** Returns the reachable ones, or else the others. */
  public List<String> nearest() {
    return speakers.isEmpty() ? speakersUnreachable : speakers;
  }
}
