package io.echofield.swarmkit.feature.carry.parcel;

import com.google.protobuf.InvalidProtocolBufferException;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.wire.carry.ParcelLabel;
import io.echofield.swarmkit.wire.carry.ParcelRoute;
import io.echofield.swarmkit.wire.carry.StoredParcel;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A parcel's well-formed label, with a signature that may not be verified yet.
 *
 * @param label as carriers see it
 * @param opened what a sealed parcel hides, once its origin or destination has opened it
 */
public record SignedParcel(
    Bytes id, ParcelLabel label, StoredParcel stored, Optional<ParcelSealer.Opened> opened) {
  /**
   * Content up to this size is part of the label, so that receipts reach a station whose disk is
   * full.
   */
  public static final int INLINE_BYTES_MAX = 1_536;

  /** Maximum size of the content, which leaves room for the largest piece of {@code collect}. */
  public static final int CONTENT_BYTES_MAX = 17 << 20;

  /** The space that a parcel takes beside its content. */
  static final int OVERHEAD_BYTES = 8_192;

  private static final String SEALED = "sealed/";
  private static final int LABEL_BYTES_MAX = 2_560;
  private static final int ID_BYTES = 8;
  private static final int FILE_ID_BYTES = 32;

  /** Reads an untrusted parcel; empty if it breaks a rule of the format. */
  public static Optional<SignedParcel> read(StoredParcel stored) {
    try {
      ParcelLabel label = ParcelLabel.parseFrom(stored.getLabel());
      Bytes id =
          Bytes.copyOf(SwarmHash.sha256().digest(stored.getLabel().toByteArray()), 0, ID_BYTES);
      return stored.getLabel().size() <= LABEL_BYTES_MAX && isValid(label)
          ? Optional.of(new SignedParcel(id, label, stored, Optional.empty()))
          : Optional.empty();
    } catch (InvalidProtocolBufferException e) {
      return Optional.empty();
    }
  }

  private static boolean isValid(ParcelLabel label) {
    return label.getOrigin().size() == Author.BYTES
        && label.getDestination().size() == Author.BYTES
        && label.getShipment().matches("[a-z]{1,16}/[a-z0-9.-]{1,64}")
        && label.getStart() >= 0
        && (label.getStart() < label.getEnd() || (label.getStart() == 0 && label.getEnd() == 0))
        && label.getSize() <= CONTENT_BYTES_MAX
        && label.getFile().size() == FILE_ID_BYTES
        && label.getContent().size() == (label.getSize() <= INLINE_BYTES_MAX ? label.getSize() : 0)
        && (label.getTask().isEmpty() || label.getTask().size() == TaskId.BYTES);
  }

  public Author origin() {
    return new Author(ProtoBytes.bytes(label.getOrigin()));
  }

  public Author destination() {
    return new Author(ProtoBytes.bytes(label.getDestination()));
  }

  public boolean concerns(Author member) {
    return origin().equals(member) || destination().equals(member);
  }

  /**
   * Whether this goes to a present or former base, and has collected data or the report of one of
   * these members.
   */
  public boolean isForAnyBase(Map<Author, Member> members) {
    Member from = members.get(origin());
    Member to = members.get(destination());
    return (to == null || to.hasAuthority())
        && !(isStatus() && (from == null || from.hasAuthority()))
        && isInheritable(shipment().name());
  }

  /** Whether a later base takes a shipment in place of a former one. */
  static boolean isInheritable(String shipment) {
    return Stream.of(Parcel.COLLECT, Parcel.MESSAGES, Parcel.HEALTH)
        .anyMatch(kind -> shipment.startsWith(kind + "/"));
  }

  /** Returns the name under which carriers get the sealed parcels of a shipment. */
  static String sealedName(String shipment) {
    return SEALED + shipment.replace('/', '.');
  }

  public boolean isSealed() {
    return label.getShipment().startsWith(SEALED);
  }

  /** Returns its shipment, which is the same with and without a seal. */
  ShipmentKey shipment() {
    String name = label.getShipment();
    return new ShipmentKey(
        origin(),
        destination(),
        isSealed() ? name.substring(SEALED.length()).replaceFirst("\\.", "/") : name);
  }

  public ParcelRoute route() {
    return ParcelRoute.newBuilder()
        .setDestination(label.getDestination())
        .setVia(label.getVia())
        .build();
  }

  public Bytes fileId() {
    return ProtoBytes.bytes(label.getFile());
  }

  /** Returns the ID of its content without a seal. */
  Bytes plainFileId() {
    return opened.map(one -> ProtoBytes.bytes(one.label().getFile())).orElseGet(this::fileId);
  }

  /** Returns its content as a feature sees it. */
  Manifest.Content plainContent(Manifest.Content carried) {
    return opened
        .map(one -> SealedContent.opening(one.context(), one.label().getSize(), carried))
        .orElse(carried);
  }

  public boolean isInline() {
    return label.getSize() <= INLINE_BYTES_MAX;
  }

  public boolean isStatus() {
    return label.getEnd() == 0;
  }

  public long diskBytes() {
    return (long) label.getSize() + OVERHEAD_BYTES;
  }

  /** Returns the parcel as a feature sees it. */
  public Parcel parcel() {
    return new Parcel(
        origin(),
        destination(),
        shipment().name(),
        label.getStart(),
        label.getEnd(),
        opened.map(one -> one.label().getSize()).orElse(label.getSize()),
        ProtoBytes.bytes(opened.map(one -> one.label().getDetails()).orElse(label.getDetails())),
        stored.getLoaded());
  }

  public SignedParcel withStored(StoredParcel.Builder changed) {
    return new SignedParcel(id, label, changed.build(), opened);
  }

  SignedParcel withOpened(ParcelSealer.Opened hidden) {
    return new SignedParcel(id, label, stored, Optional.of(hidden));
  }
}
