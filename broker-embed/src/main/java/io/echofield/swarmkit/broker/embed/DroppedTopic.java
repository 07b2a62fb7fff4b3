package io.echofield.swarmkit.broker.embed;

/** A topic on which the broker has dropped a message of a tool's account. */
record DroppedTopic(String account, Cause cause, String topic) {
  /** Why a message was dropped. */
  enum Cause {
    DENIED("the account may not write this topic"),
    DENIED_WILL("the account may not use this topic for its will"),
    LONG_TOPIC("the topic is too long"),
    TOO_LARGE("the message has more than 1 MiB"),
    QUEUES_FULL("too many large messages are queued for slow or absent subscribers"),
    HEAP_FULL("the broker's RAM is full"),
    NOT_RETAINED("too much is retained; it went only to current subscribers");

    private final String text;

    Cause(String text) {
      this.text = text;
    }

    String text() {
      return text;
    }
  }
}
