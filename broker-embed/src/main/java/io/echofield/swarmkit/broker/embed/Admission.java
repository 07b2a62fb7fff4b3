package io.echofield.swarmkit.broker.embed;

/** The decision on whether a {@link ConnectingClient} may connect. */
sealed interface Admission {
  /** The client may connect and uses this account. */
  record Admitted(Account account) implements Admission {}

  /** The client may not connect. The text is for its operator and contains no secrets. */
  record Refused(Refusal refusal, String text) implements Admission {}

  /** The kinds of refusal that MQTT distinguishes. */
  enum Refusal {
    CLIENT_ID,
    CREDENTIALS,
    RIGHTS
  }
}
