package io.echofield.swarmkit.broker.embed;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The payloads of one connection that bypass HiveMQ's decoder. That gets a random ticket instead,
 * which the publish interceptor redeems. Thread-safe.
 */
final class HeldPayloads {
  private static final int TICKET_BYTES = 36;

  private final Map<ByteBuffer, Held> heldByTicket = new ConcurrentHashMap<>();

  /** A payload's size, and its content unless that was too large. */
  record Held(int bytes, Optional<ByteBuffer> content) {}

  ByteBuffer hold(Held payload) {
    ByteBuffer ticket = ByteBuffer.wrap(UUID.randomUUID().toString().getBytes(US_ASCII));
    heldByTicket.put(ticket, payload);
    return ticket;
  }

  /** Returns the size of a payload, or of the one for which it is the ticket. */
  int sizeOf(byte[] payload) {
    Held held = payload.length == TICKET_BYTES ? heldByTicket.get(ByteBuffer.wrap(payload)) : null;
    return held == null ? payload.length : held.bytes();
  }

  /** Removes and returns a ticket's payload; empty if this is no ticket. */
  @CanIgnoreReturnValue
  Optional<Held> redeem(ByteBuffer ticket) {
    return Optional.ofNullable(
        ticket.remaining() == TICKET_BYTES ? heldByTicket.remove(ticket) : null);
  }
}
