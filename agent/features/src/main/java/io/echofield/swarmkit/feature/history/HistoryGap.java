package io.echofield.swarmkit.feature.history;

import java.util.Locale;

/** Why this node lacks a part of another one's history. */
public enum HistoryGap {
  ASKING("It is being fetched from NODE. Look again in a moment."),
  NO_ANSWER(
      "NODE is reachable, but does not answer."
          + " Earlier versions neither send nor pass on a history."
          + " Update NODE and any gateway on the way, or look there."),
  METERED("The way to NODE leads over a metered link."),
  RADIO("NODE is reachable only by radio, which never carries a history. It needs another link."),
  UNREACHABLE("NODE is not reachable. Look again when it is back."),
  NEVER_REACHABLE("NODE was never reachable from here. A USB drive carries no health history."),
  LIMIT("NODE, or a machine on the way, has sent as much history as it may. Look again later."),
  NOT_KEPT("NODE has no summaries of that time: it did not run, or keeps them no longer."),
  STOPPED(
      "This node does not run, so it cannot ask NODE. To see how to start it: echofield doctor"),
  NO_CLOCK("The clock of this machine is not set, so it cannot ask NODE."),
  DISK("This node cannot store what NODE sent. Check its disk.");

  private final String sentence;

  HistoryGap(String sentence) {
    this.sentence = sentence;
  }

  String sentence(String node) {
    return sentence.replace("NODE", node);
  }

  /** The word used in JSON. */
  String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
