package io.echofield.swarmkit.notice;

import java.time.Instant;

/**
 * An alert or other notification.
 *
 * @param node the machine that sends it
 * @param text one line of at most {@value #TEXT_CHARACTERS_MAX} characters without control
 *     characters; it may contain text from another machine
 * @param incident the same for all messages about one incident; empty for other messages
 * @param time when the alert was created
 * @param urgent whether the alert needs prompt attention
 * @param link URL of the problem on the dashboard; may be empty
 */
public record Alert(
    String node, String text, String incident, Instant time, boolean urgent, String link) {
  /** Maximum length of an alert's text. */
  public static final int TEXT_CHARACTERS_MAX = 200;

  /** Creates an alert without a link. */
  public Alert(String node, String text, String incident, Instant time, boolean urgent) {
    this(node, text, incident, time, urgent, "");
  }

  /** Returns a copy of this alert with the given link URL. */
  public Alert withLink(String address) {
    return new Alert(node, text, incident, time, urgent, address);
  }
}
