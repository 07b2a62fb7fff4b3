package io.echofield.swarmkit.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.wire.v1.Enrolment;
import io.echofield.swarmkit.wire.v1.JoinAnswer;
import io.echofield.swarmkit.wire.v1.JoinGrant;
import io.echofield.swarmkit.wire.v1.JoinRequest;
import io.echofield.swarmkit.wire.v1.JoinWish;
import io.echofield.swarmkit.wire.v1.KeyAnswer;
import io.echofield.swarmkit.wire.v1.KeyRequest;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Encodes enrolment messages as {@code EFE1} and a protobuf message. Unknown fields are skipped.
 * Stateless.
 */
public final class EnrolWire {
  /**
   * Prefix of every enrolment message. It cannot be mistaken for a frame, which starts with its
   * version.
   */
  private static final Bytes MAGIC = Bytes.copyOf("EFE1".getBytes(StandardCharsets.US_ASCII));

  private static final int PUBLIC_KEY_BYTES = 32;
  private static final int SIGNATURE_BYTES = 64;

  private EnrolWire() {}

  /** Returns whether a payload begins like an enrolment message. */
  public static boolean isEnrolment(Bytes payload) {
    return payload.startsWith(MAGIC);
  }

  /** Returns the payload of a message. */
  public static Bytes encode(EnrolMessage message) {
    Enrolment.Builder enrolment = Enrolment.newBuilder();
    switch (message) {
      case EnrolMessage.JoinRequest request ->
          enrolment.setJoinRequest(
              JoinRequest.newBuilder()
                  .setInvitation(Limits.proto(request.invitation()))
                  .setNonce(Limits.proto(request.nonce()))
                  .setSealed(Limits.proto(request.sealed())));
      case EnrolMessage.JoinAnswer answer ->
          enrolment.setJoinAnswer(
              JoinAnswer.newBuilder()
                  .setInvitation(Limits.proto(answer.invitation()))
                  .setJoiner(Limits.proto(answer.joiner().bytes()))
                  .setNonce(Limits.proto(answer.nonce()))
                  .setSealed(Limits.proto(answer.sealed())));
      case EnrolMessage.KeyRequest request ->
          enrolment.setKeyRequest(
              KeyRequest.newBuilder()
                  .setAuthor(Limits.proto(request.author().bytes()))
                  .setRosterVersion(request.rosterVersion())
                  .setRosterItems(request.rosterItems())
                  .setNonce(Limits.proto(request.nonce()))
                  .setSignature(Limits.proto(request.signature())));
      case EnrolMessage.KeyAnswer answer -> {
        KeyAnswer.Builder builder = KeyAnswer.newBuilder().setRosterVersion(answer.rosterVersion());
        answer.entries().forEach(entry -> builder.addEntries(Limits.proto(entry)));
        enrolment.setKeyAnswer(builder);
      }
    }
    return MAGIC.concat(Bytes.copyOf(enrolment.build().toByteArray()));
  }

  /** Decodes a payload for which {@link #isEnrolment} is true. */
  public static Decoded<EnrolMessage> decode(Bytes payload) {
    return InvalidBytes.decode("enrolment message malformed", () -> readMessage(payload));
  }

  private static EnrolMessage readMessage(Bytes payload)
      throws InvalidBytes, InvalidProtocolBufferException {
    Limits.require(isEnrolment(payload), "no enrolment message");
    Limits.require(payload.size() <= FrameCodec.FRAME_BYTES_MAX, "enrolment message too large");
    return read(Enrolment.parseFrom(payload.slice(MAGIC.size(), payload.size()).toArray()));
  }

  private static EnrolMessage read(Enrolment enrolment) throws InvalidBytes {
    return switch (enrolment.getBodyCase()) {
      case JOIN_REQUEST -> {
        JoinRequest request = enrolment.getJoinRequest();
        yield new EnrolMessage.JoinRequest(
            Limits.bytes(request.getInvitation()),
            Limits.bytes(request.getNonce()),
            Limits.bytes(request.getSealed()));
      }
      case JOIN_ANSWER -> {
        JoinAnswer answer = enrolment.getJoinAnswer();
        yield new EnrolMessage.JoinAnswer(
            Limits.bytes(answer.getInvitation()),
            Limits.author(answer.getJoiner(), "joiner"),
            Limits.bytes(answer.getNonce()),
            Limits.bytes(answer.getSealed()));
      }
      case KEY_REQUEST -> {
        KeyRequest request = enrolment.getKeyRequest();
        yield new EnrolMessage.KeyRequest(
            Limits.author(request.getAuthor(), "author"),
            Limits.inRange(request.getRosterVersion(), 0, Integer.MAX_VALUE, "roster version"),
            Limits.inRange(request.getRosterItems(), 0, Integer.MAX_VALUE, "roster items"),
            Limits.fixedBytes(request.getNonce(), EnrolMessage.KeyRequest.NONCE_BYTES, "nonce"),
            Limits.fixedBytes(request.getSignature(), SIGNATURE_BYTES, "signature"));
      }
      case KEY_ANSWER -> {
        KeyAnswer answer = enrolment.getKeyAnswer();
        Limits.require(answer.getEntriesCount() > 0, "key answer without entries");
        Limits.checkCount(answer.getEntriesCount(), FrameBounds.ENTRIES_MAX, "entries");
        yield new EnrolMessage.KeyAnswer(
            Limits.inRange(answer.getRosterVersion(), 1, Integer.MAX_VALUE, "roster version"),
            answer.getEntriesList().stream().map(Limits::bytes).toList());
      }
      case BODY_NOT_SET -> throw new InvalidBytes("enrolment message unknown");
    };
  }

  /** Returns the content of {@link EnrolMessage.JoinRequest#sealed} before it is encrypted. */
  public static Bytes encode(EnrolMessage.JoinDetails details) {
    JoinWish.Builder built =
        JoinWish.newBuilder()
            .setName(details.name())
            .setPublicKey(Limits.proto(details.publicKey()))
            .setSwarmId(Limits.proto(details.swarm().map(SwarmId::bytes).orElse(Bytes.EMPTY)))
            .setSignature(Limits.proto(details.signature()))
            .setReadsEncrypted(details.readsEncrypted())
            .setKnowsFloors(details.knowsFloors())
            .setUsedKey(details.usedKey());
    details.session().map(Long::intValue).ifPresent(built::setSession);
    return Bytes.copyOf(built.build().toByteArray());
  }

  /** Decodes the bytes of {@link #encode(EnrolMessage.JoinDetails)}. */
  public static Decoded<EnrolMessage.JoinDetails> decodeJoinDetails(Bytes content) {
    return InvalidBytes.decode("join request malformed", () -> readJoinDetails(content));
  }

  private static EnrolMessage.JoinDetails readJoinDetails(Bytes content)
      throws InvalidBytes, InvalidProtocolBufferException {
    JoinWish details = JoinWish.parseFrom(content.toArray());
    return new EnrolMessage.JoinDetails(
        details.getName(),
        Limits.fixedBytes(details.getPublicKey(), PUBLIC_KEY_BYTES, "public key"),
        details.getSwarmId().isEmpty()
            ? Optional.empty()
            : Optional.of(
                new SwarmId(Limits.fixedBytes(details.getSwarmId(), SwarmId.BYTES, "swarm id"))),
        Limits.fixedBytes(details.getSignature(), SIGNATURE_BYTES, "signature"),
        details.getReadsEncrypted(),
        details.getKnowsFloors(),
        details.hasSession()
            ? Optional.of(Integer.toUnsignedLong(details.getSession()))
            : Optional.empty(),
        details.getUsedKey());
  }

  /** Returns the content of {@link EnrolMessage.JoinAnswer#sealed} before it is encrypted. */
  public static Bytes encode(EnrolMessage.Grant grant) {
    JoinGrant.Builder builder =
        JoinGrant.newBuilder()
            .setError(grant.error())
            .setNext(grant.next())
            .setNode(grant.node())
            .setTitle(grant.title())
            .setTopicRoot(grant.topicRoot())
            .setSwarmId(Limits.proto(grant.swarmId()))
            .setSwarmKey(Limits.proto(grant.swarmKey()))
            .setKeyVersion(grant.keyVersion())
            .setAuthority(Limits.proto(grant.authority()))
            .setInvitedBy(grant.invitedBy())
            .setEncrypted(grant.encrypted())
            .addAllLinks(grant.links());
    grant.roster().forEach(entry -> builder.addRoster(Limits.proto(entry)));
    return Bytes.copyOf(builder.build().toByteArray());
  }

  /** Decodes the bytes of {@link #encode(EnrolMessage.Grant)}; the keys of a refusal are empty. */
  public static Decoded<EnrolMessage.Grant> decodeGrant(Bytes content) {
    return InvalidBytes.decode("join answer malformed", () -> readGrant(content));
  }

  private static EnrolMessage.Grant readGrant(Bytes content)
      throws InvalidBytes, InvalidProtocolBufferException {
    JoinGrant grant = JoinGrant.parseFrom(content.toArray());
    boolean refused = !grant.getError().isEmpty();
    return new EnrolMessage.Grant(
        grant.getError(),
        grant.getNext(),
        grant.getNode(),
        grant.getTitle(),
        grant.getTopicRoot(),
        key(grant.getSwarmId(), 16, refused, "swarm id"),
        key(grant.getSwarmKey(), 32, refused, "swarm key"),
        Limits.inRange(grant.getKeyVersion(), 0, Integer.MAX_VALUE, "key version"),
        key(grant.getAuthority(), PUBLIC_KEY_BYTES, refused, "authority"),
        grant.getInvitedBy(),
        grant.getLinksList(),
        grant.getRosterList().stream().map(Limits::bytes).toList(),
        grant.getEncrypted());
  }

  private static Bytes key(ByteString field, int bytes, boolean refused, String what)
      throws InvalidBytes {
    return refused
        ? Limits.fixedBytesOrEmpty(field, bytes, what)
        : Limits.fixedBytes(field, bytes, what);
  }
}
