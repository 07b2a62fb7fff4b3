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
 * The channel of a radio on which the swarm talks.
 *
 * @param mark shows whether two radios have the same key, without revealing it
 * @param readable whether it has no key, or one that is published
 * @param published whether the radio passes its packets on to an MQTT broker
 * @param added whether the link made it
 */
record SwarmChannel(
    int index, String name, String mark, boolean readable, boolean published, boolean added) {
  static final String NAME = "echofield";

  private static final int UNUSED = 0;
  private static final int SECONDARY = 2;

  /** What the published keys begin with, if they are written in full. */
  private static final ByteString PUBLIC = ByteString.fromHex("d4f1bb3a20290759f0bcffabcf4e69");

  /** Returns a channel that the configuration names; without a name it has the preset's. */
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
   * Returns what adds the link's own channel: where it is with another key, or else in the first
   * free place. A channel that is only switched off keeps its place.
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
   * A packet shows the XOR of its channel's name and key, and firmware 2.8 does not relay what
   * looks like its own channel but is not. The public ones are below 128, so this one gets the top
   * bit.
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

  /** A channel without a key has that of the primary one; a key of one byte is a published one. */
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
