package io.echofield.swarmkit.app.settings.explain;

import io.echofield.swarmkit.app.NoticeSetting;
import io.echofield.swarmkit.app.notices.NoticeReport;
import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.notice.Destination;
import java.util.List;

/** Explains in sentences where messages for people go. Pure. */
public final class NoticeSentences {
  private NoticeSentences() {}

  /** Returns the sentences, without any secret. */
  public static List<String> of(NoticeSetting notices) {
    String silent = Spans.exact(notices.silentAfterMillis());
    return List.of(
        notices.to().isEmpty()
            ? "Nobody is told when a machine falls silent; to change that, set notices.to."
            : "When a machine is silent for "
                + silent
                + ", a message goes to "
                + NoticeReport.joined(notices.to().stream().map(Destination::name).toList())
                + ".");
  }
}
