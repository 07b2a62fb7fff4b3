package io.echofield.swarmkit.tools.demo;

import io.echofield.swarmkit.api.JsonRecords;
import java.util.Map;

/**
 * A task that was added during the demo.
 *
 * @param side {@code together} before the partition; {@code repair} if a node's rule added it;
 *     {@code cut-off} or {@code rest} for the side of the partition that added it
 */
record DemoTask(String id, String action, String from, String on, String side) {
  Map<String, Object> document(boolean done) {
    return JsonRecords.write(this).with("done", done);
  }
}
