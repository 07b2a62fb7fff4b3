package io.echofield.swarmkit.broker.embed;

/** The limits of the embedded broker, each with its effect. */
final class BrokerLimits {
  /**
   * Maximum packet size, except of a tool that has logged in. A larger packet closes the connection
   * (MQTT 5: reason 149). The largest frame of a node has 48 KiB. Payloads above this size are
   * called large.
   */
  static final int PACKET_BYTES_MAX = 65_536;

  /** Maximum packet size of a tool: a payload of 1 MiB with its topic and properties. */
  static final int TOOL_PACKET_BYTES_MAX = (1 << 20) + 1_024;

  /** Total size of the large messages queued on disk. Further ones are dropped. */
  static final long QUEUED_BYTES_MAX = 512L << 20;

  /**
   * Maximum topic length. A longer topic closes the connection, but a tool's PUBLISH is only
   * dropped. Topics of a swarm have at most 59 bytes.
   */
  static final int TOPIC_CHARACTERS_MAX = 128;

  /**
   * Maximum client ID length; longer IDs are refused. Allows {@code <node>~<purpose>} with 32 and
   * 31 characters.
   */
  static final int CLIENT_ID_CHARACTERS_MAX = 64;

  /** Maximum number of connections. Further ones are closed immediately. */
  static final int CONNECTIONS_MAX = 1_000;

  /**
   * Timeout for the TLS handshake, and again for the CONNECT that follows. Each can take a minute
   * on a slow connection.
   */
  static final int CONNECT_TIMEOUT_MILLIS = 120_000;

  /** Maximum number of concurrent logins that get the full timeout; see {@link StalledLogins}. */
  static final int SLOW_LOGINS_MAX = 100;

  /** Login timeout for connections beyond {@link #SLOW_LOGINS_MAX}. */
  static final int OVERLOAD_LOGIN_TIMEOUT_MILLIS = 4_000;

  /**
   * Maximum keep-alive interval. Longer intervals are capped for MQTT 5 clients. MQTT 3.1.1 clients
   * with a longer interval, or none, are refused.
   */
  static final int KEEP_ALIVE_SECONDS_MAX = 600;

  /**
   * Maximum session expiry; longer requests are capped. An expired session is deleted with its
   * queue.
   */
  static final int SESSION_EXPIRY_SECONDS_MAX = 3_600;

  /**
   * Maximum number of messages queued for one client. Beyond this the oldest is dropped; nodes
   * resend its entries after comparing digests.
   */
  static final int QUEUE_MESSAGES_MAX = 10_000;

  /**
   * Unacknowledged publishes that a client may send, as reported in CONNACK. Exceeding this closes
   * the connection of a node; for tools see {@link PublishBackpressure}.
   */
  static final int RECEIVE_MAXIMUM = 100;

  /**
   * Topic aliases that a client may set, as reported in CONNACK. A node writes to fewer than 25
   * topics.
   */
  static final int TOPIC_ALIASES_MAX = 32;

  /**
   * Bytes per second that the broker reads from all clients together; beyond this it reads more
   * slowly.
   */
  static final int INCOMING_BYTES_PER_SECOND_MAX = 16 * 1024 * 1024;

  private BrokerLimits() {}
}
