package io.echofield.swarmkit.link.drop;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.core.time.Spans;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * The configuration of one folder link.
 *
 * @param folder the shared folder. It is created on first use if its disk is mounted, but never
 *     later: a removed USB drive must not be replaced by a folder on the local disk
 * @param root the swarm's subfolder, {@code [a-z0-9-]{1,8}}, like the first topic level on a broker
 * @param pollMillis interval between two checks for new files, 10 to 86,400,000
 */
public record DropLinkSettings(LinkName name, Path folder, String root, long pollMillis) {
  private static final Pattern ROOT = Pattern.compile("[a-z0-9-]{1,8}");
  private static final long POLL_MILLIS_MIN = 10;
  private static final long POLL_MILLIS_MAX = 86_400_000;

  public DropLinkSettings {
    Texts.requireMatch("swarm name", ROOT, root);
    if (pollMillis < POLL_MILLIS_MIN || pollMillis > POLL_MILLIS_MAX) {
      throw new IllegalArgumentException(
          "poll interval must be 0.01 s to 1 day but was " + Spans.exact(pollMillis));
    }
  }
}
