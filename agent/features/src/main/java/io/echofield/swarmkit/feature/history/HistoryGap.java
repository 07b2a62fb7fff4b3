package io.echofield.swarmkit.feature.history;

import java.util.Locale;

/** The reason why part of a peer's history is missing on this node. */
public enum HistoryGap {
  ASKING("It is being fetched from NODE. Try again in a moment."),
  NO_ANSWER("NODE is reachable, but does not answer. Its link may be slow, or lose messages."),
  EARLIER_RELEASE(
      "NODE runs an earlier release, which sends no hourly summaries. Upgrade it, or ask for at most 14 days."),
  METERED("The route to NODE uses a metered link."),
  RADIO("NODE is reachable only by radio, which never carries a history. It needs another link."),
  UNREACHABLE("NODE is not reachable. Try again when it is back."),
  NEVER_REACHABLE(
      "NODE has no link to this node. A van or USB drive takes its history to the base."),
  LIMIT("NODE, or a machine on the way, has reached its rate limit for history. Try again later."),
  NOT_KEPT("NODE has no summaries of that time: it was not running, or no longer keeps them."),
  STOPPED(
      "This node is not running, so it cannot ask NODE. To see how to start it: echofield doctor"),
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
