package io.echofield.swarmkit.app.settings.explain;

import io.echofield.swarmkit.app.NoticeSetting;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.notice.Destination;
import java.util.List;

/** Explains in sentences where alerts are sent. Has no side effects. */
public final class AlertSentences {
  private AlertSentences() {}

  /** Returns the sentences, without any secret. */
  public static List<String> of(NoticeSetting notices) {
    String silent = Spans.exact(notices.silentAfterMillis());
    return List.of(
        notices.to().isEmpty()
            ? "This node sends no alerts. Any node with notices.to sends them for the whole swarm;"
                + " to see which does: echofield notices"
            : "When a machine is silent for "
                + silent
                + ", a message goes to "
                + Texts.joinWithAnd(notices.to().stream().map(Destination::name).toList())
                + ".");
  }
}
