package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import java.util.List;

/**
 * The other nodes that send alerts.
 *
 * @param speakers the reachable senders
 * @param speakersUnreachable the unreachable senders, which still send an alert when this node is
 *     missing
 */
public record Senders(List<String> speakers, List<String> speakersUnreachable) implements Inlined {
  /** Returns the reachable senders, or the unreachable ones if none is reachable. */
  public List<String> preferReachable() {
    return speakers.isEmpty() ? speakersUnreachable : speakers;
  }
}
