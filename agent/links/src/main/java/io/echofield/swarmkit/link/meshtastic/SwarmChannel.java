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
 * @param mark a checksum of the key, for comparing radios without revealing it
 * @param readable whether anyone can read the channel, because it has no key or a well-known one
 * @param published whether the radio passes its packets on to an MQTT broker
 * @param added whether the link created the channel
 */
record SwarmChannel(
    int index, String name, String mark, boolean readable, boolean published, boolean added) {
  static final String NAME = "echofield";

  private static final int UNUSED = 0;
  private static final int SECONDARY = 2;

  /** Common prefix of Meshtastic's well-known keys in their expanded form. */
  private static final ByteString PUBLIC = ByteString.fromHex("d4f1bb3a20290759f0bcffabcf4e69");

  /**
   * Returns the radio's channel with the configured name. An unnamed channel has the name of the
   * preset.
   */
  static SwarmChannel named(String name, RadioSettings radio) throws RadioFault {
    List<String> names = new ArrayList<>();
    for (Place place : radio.places.values()) {
      String own = place.getChannel().getName().toStringUtf8();
      own = own.isEmpty() ? radio.air().preset() : own;
      if (place.getRole() != UNUSED && own.equals(name)) {
        return of(place, name, radio, false);
      } else if (place.getRole() != UNUSED) {
        names.add(own.replaceAll("\\p{C}", "?"));
      }
    }
    throw new RadioFault(
        "the radio has no channel " + name,
        "name one of " + String.join(", ", names) + "; or remove `channel:`");
  }

  /** Returns the link's own channel, if the radio has it with this key. */
  static Optional<SwarmChannel> own(Bytes key, RadioSettings radio) {
    return placeOf(radio)
        .filter(place -> place.getChannel().getKey().equals(key(key, radio)))
        .map(place -> of(place, NAME, radio, true));
  }

  /**
   * Returns the slot settings that add the link's own channel: in its existing slot if only the key
   * differs, otherwise in the first free one. A disabled channel's slot is not free.
   */
  static Place addition(Bytes key, RadioSettings radio) throws RadioFault {

    Place place =
        placeOf(radio)
            .or(() -> radio.places.values().stream().filter(SwarmChannel::isFree).findFirst())
            .orElseThrow(
                () ->
                    new RadioFault(
                        "the radio has no free slot for the channel " + NAME,
                        "delete one of its channels, or name one by `channel:`"));
    return Place.newBuilder()
        .setIndex(place.getIndex())
        .setRole(SECONDARY)
        .setChannel(
            Place.Channel.newBuilder()
                .setName(ByteString.copyFromUtf8(NAME))
                .setKey(key(key, radio))
                .setSharing(Place.Sharing.getDefaultInstance()))
        .build();
  }

  private static boolean isFree(Place place) {
    Place.Channel channel = place.getChannel();
    return place.getIndex() > 0
        && place.getRole() == UNUSED
        && channel.getName().isEmpty()
        && channel.getKey().isEmpty();
  }

  private static Optional<Place> placeOf(RadioSettings radio) {
    return radio.places.values().stream()
        .filter(place -> place.getRole() == SECONDARY)
        .filter(place -> place.getChannel().getName().toStringUtf8().equals(NAME))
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
  private static SwarmChannel of(Place place, String name, RadioSettings radio, boolean added) {
    ByteString key =
        (place.getChannel().getKey().isEmpty() ? radio.places.get(0) : place).getChannel().getKey();
    CRC32 sum = new CRC32();
    sum.update(key.toByteArray());
    String mark = HexFormat.of().toHexDigits((short) sum.getValue());
    boolean readable = key.size() <= 1 || key.startsWith(PUBLIC) || radio.isLicensed();
    return new SwarmChannel(
        place.getIndex(), name, mark, readable, place.getChannel().getToMqtt(), added);
  }
}
