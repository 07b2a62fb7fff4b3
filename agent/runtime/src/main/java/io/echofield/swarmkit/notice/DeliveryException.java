package io.echofield.swarmkit.notice;

import java.time.Duration;
import java.util.List;

/** An alert was not accepted. The message gives the reason in one line, without secrets. */
public final class DeliveryException extends Exception {
  private static final long serialVersionUID = 1L;

  /** The outcome of a failed delivery. */
  public enum Outcome {
    /** The alert was not delivered; a retry may succeed. */
    TEMPORARY,
    /**
     * The alert was not delivered, and a person has to correct something, such as a wrong password.
     */
    PERMANENT,
    /** The alert was sent without a response, so it may have been delivered. */
    UNKNOWN,
    /** A mail was delivered to some recipients, and the others are {@link #deferredRecipients}. */
    PARTLY_DEFERRED,
    /** As {@link #PARTLY_DEFERRED}, but at least one recipient is refused permanently. */
    PARTLY_REFUSED
  }

  private final Outcome outcome;
  private final Duration retryAfter;
  private final String[] deferredRecipients;

  /** Creates a transient failure, after which the alert is retried. */
  public DeliveryException(String message, Throwable cause) {
    this(message, false, cause);
  }

  /**
   * Creates a transient or permanent failure.
   *
   * @param permanent whether a person has to correct something, such as a wrong password
   */
  public DeliveryException(String message, boolean permanent, Throwable cause) {
    this(
        message,
        permanent ? Outcome.PERMANENT : Outcome.TEMPORARY,
        Duration.ZERO,
        List.of(),
        cause);
  }

  private DeliveryException(
      String message,
      Outcome outcome,
      Duration retryAfter,
      List<String> deferredRecipients,
      Throwable cause) {
    super(message, cause);
    this.outcome = outcome;
    this.retryAfter = retryAfter;
    this.deferredRecipients = deferredRecipients.toArray(String[]::new);
  }

  /** Returns a failure after which the alert may still have been delivered. */
  public static DeliveryException unknown(String message, Throwable cause) {
    return new DeliveryException(message, Outcome.UNKNOWN, Duration.ZERO, List.of(), cause);
  }

  /** Returns a transient failure with the retry delay that the service requested. */
  public static DeliveryException busy(String message, Duration retryAfter) {
    return new DeliveryException(message, Outcome.TEMPORARY, retryAfter, List.of(), null);
  }

  /**
   * Returns a failure in which only some recipients received the alert.
   *
   * @param refused whether a recipient is refused permanently
   */
  public static DeliveryException partial(
      String message, List<String> deferredRecipients, boolean refused) {
    Outcome outcome = refused ? Outcome.PARTLY_REFUSED : Outcome.PARTLY_DEFERRED;
    return new DeliveryException(message, outcome, Duration.ZERO, deferredRecipients, null);
  }

  public Outcome outcome() {
    return outcome;
  }

  public boolean isPermanent() {
    return outcome == Outcome.PERMANENT;
  }

  /** Whether some recipients received the alert, so that a retry must skip them. */
  public boolean isPartial() {
    return outcome == Outcome.PARTLY_DEFERRED || outcome == Outcome.PARTLY_REFUSED;
  }

  /** Returns the retry delay that the service asked for; zero if none. */
  public Duration retryAfter() {
    return retryAfter;
  }

  /** Returns the recipients for which a retry may succeed, see {@link AlertSender#forRecipient}. */
  public List<String> deferredRecipients() {
    return List.of(deferredRecipients);
  }
}
