package io.echofield.swarmkit.link.meshtastic;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.wire.meshtastic.Place;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;

/**
 * The Meshtastic channel that the swarm uses.
 *
 * @param keyChecksum a checksum of the key, for comparing radios without revealing it
 * @param publiclyReadable whether anyone can read the channel, because it has no key or a
 *     well-known one
 * @param uplinkEnabled whether the radio passes its packets on to an MQTT broker
 * @param addedByLink whether the link created the channel
 */
record SwarmChannel(
    int index,
    String name,
    String keyChecksum,
    boolean publiclyReadable,
    boolean uplinkEnabled,
    boolean addedByLink) {
  static final String NAME = "echofield";

  private static final int UNUSED = 0;
  private static final int SECONDARY = 2;

  /** Common prefix of Meshtastic's well-known keys in their expanded form. */
  private static final ByteString PUBLIC_KEY_PREFIX =
      ByteString.fromHex("d4f1bb3a20290759f0bcffabcf4e69");

  /**
   * Returns the radio's channel with the configured name. An unnamed channel has the name of the
   * preset.
   */
  static SwarmChannel findByName(String name, RadioSettings radio) throws RadioFault {
    List<String> names = new ArrayList<>();
    for (Place slot : radio.slotByIndex.values()) {
      String own = slot.getChannel().getName().toStringUtf8();
      own = own.isEmpty() ? radio.radioChannel().preset() : own;
      if (slot.getRole() != UNUSED && own.equals(name)) {
        return of(slot, name, radio, false);
      } else if (slot.getRole() != UNUSED) {
        names.add(own.replaceAll("\\p{C}", "?"));
      }
    }
    throw new RadioFault(
        "the radio has no channel " + name,
        "name one of " + String.join(", ", names) + "; or remove `channel:`");
  }

  /** Returns the link's own channel, if the radio has it with this key. */
  static Optional<SwarmChannel> findOwn(Bytes key, RadioSettings radio) {
    return findOwnSlot(radio)
        .filter(slot -> slot.getChannel().getKey().equals(key(key, radio)))
        .map(slot -> of(slot, NAME, radio, true));
  }

  /**
   * Returns the slot settings that add the link's own channel: in its existing slot if only the key
   * differs, otherwise in the first free one. A disabled channel's slot is not free.
   */
  static Place slotToAdd(Bytes key, RadioSettings radio) throws RadioFault {

    Place slot =
        findOwnSlot(radio)
            .or(() -> radio.slotByIndex.values().stream().filter(SwarmChannel::isFree).findFirst())
            .orElseThrow(() ->
                new RadioFault(
                    "the radio has no free slot for the channel " + NAME,
                    "delete one of its channels, or name one by `channel:`"));
    return Place.newBuilder()
        .setIndex(slot.getIndex())
        .setRole(SECONDARY)
        .setChannel(
            Place.Channel.newBuilder()
                .setName(ByteString.copyFromUtf8(NAME))
                .setKey(key(key, radio))
                .setSharing(Place.Sharing.getDefaultInstance()))
        .build();
  }

  private static boolean isFree(Place slot) {
    Place.Channel channel = slot.getChannel();
    return slot.getIndex() > 0
        && slot.getRole() == UNUSED
        && channel.getName().isEmpty()
        && channel.getKey().isEmpty();
  }

  private static Optional<Place> findOwnSlot(RadioSettings radio) {
    return radio.slotByIndex.values().stream()
        .filter(slot -> slot.getRole() == SECONDARY)
        .filter(slot -> slot.getChannel().getName().toStringUtf8().equals(NAME))
        .findFirst();
  }

  /**
   * Returns the channel key, adjusted so that the channel hash has its top bit set. The hash is the
   * XOR of name and key. Firmware 2.8 does not relay foreign packets whose hash matches one of its
   * own channels, and public channels have hashes below 128.
   */
  private static ByteString key(Bytes derived, RadioSettings radio) {
    byte[] key = derived.toArray();
    int xor = 0;
    for (byte each : key) {
      xor ^= each;
    }
    key[key.length - 1] ^= (byte) (~xor & 0x80);
    return radio.isLicensed() ? ByteString.EMPTY : ByteString.copyFrom(key);
  }

  /**
   * Describes the channel in a slot. A channel without a key uses the primary channel's; a one-byte
   * key selects a well-known key.
   */
  private static SwarmChannel of(
      Place slot, String name, RadioSettings radio, boolean addedByLink) {
    ByteString key =
        (slot.getChannel().getKey().isEmpty() ? radio.slotByIndex.get(0) : slot)
            .getChannel()
            .getKey();
    CRC32 sum = new CRC32();
    sum.update(key.toByteArray());
    String keyChecksum = HexFormat.of().toHexDigits((short) sum.getValue());
    boolean publiclyReadable =
        key.size() <= 1 || key.startsWith(PUBLIC_KEY_PREFIX) || radio.isLicensed();
    return new SwarmChannel(
        slot.getIndex(),
        name,
        keyChecksum,
        publiclyReadable,
        slot.getChannel().getToMqtt(),
        addedByLink);
  }
}
