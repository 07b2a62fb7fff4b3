package io.echofield.swarmkit.app.membership.roster;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.driver.Enrolment;
import io.echofield.swarmkit.wire.EnrolMessage;
import io.echofield.swarmkit.wire.EnrolWire;

/**
 * Parses each enrolment message once and passes it to the handler of its kind. Messages without a
 * handler are dropped. Any thread.
 */
public final class EnrolmentDispatcher implements Enrolment {
  /** Handles the messages of machines that join. Any thread; never blocks for long. */
  public interface Joins {
    void requested(LinkName link, EnrolMessage.JoinRequest request);

    void answered(LinkName link, EnrolMessage.JoinAnswer answer);
  }

  /** Handles the messages of members that missed a change of the key. As {@link Joins}. */
  public interface Keys {
    void requested(LinkName link, EnrolMessage.KeyRequest request);

    void answered(LinkName link, EnrolMessage.KeyAnswer answer);
  }

  private volatile Joins joins = new NoJoins();
  private volatile Keys keys = new NoKeys();

  /** Sets the handler for machines that join. */
  public void handleJoins(Joins handler) {
    joins = handler;
  }

  /** Sets the handler for members that missed a change of the key. */
  public void handleKeys(Keys handler) {
    keys = handler;
  }

  @Override
  public void received(LinkName link, Bytes message) {
    if (!(EnrolWire.decode(message) instanceof Decoded.Accepted<EnrolMessage> accepted)) {
      return; // anyone can send invalid messages, and no operator could prevent it
    }
    EnrolMessage known = accepted.value();
    if (known instanceof EnrolMessage.JoinRequest request) {
      joins.requested(link, request);
    } else if (known instanceof EnrolMessage.JoinAnswer answer) {
      joins.answered(link, answer);
    } else if (known instanceof EnrolMessage.KeyRequest request) {
      keys.requested(link, request);
    } else if (known instanceof EnrolMessage.KeyAnswer answer) {
      keys.answered(link, answer);
    }
  }

  private static final class NoJoins implements Joins {
    @Override
    public void requested(LinkName link, EnrolMessage.JoinRequest request) {}

    @Override
    public void answered(LinkName link, EnrolMessage.JoinAnswer answer) {}
  }

  private static final class NoKeys implements Keys {
    @Override
    public void requested(LinkName link, EnrolMessage.KeyRequest request) {}

    @Override
    public void answered(LinkName link, EnrolMessage.KeyAnswer answer) {}
  }
}
