package io.echofield.swarmkit.link.meshtastic;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.link.RadioAddress;
import io.echofield.swarmkit.wire.meshtastic.Admin;
import io.echofield.swarmkit.wire.meshtastic.Packet;
import io.echofield.swarmkit.wire.meshtastic.Place;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The configuration of a radio that is ready for the link.
 *
 * @param number the radio's Meshtastic node number
 * @param hops how often other radios may relay a packet
 * @param notes warnings about the radio's settings, each with advice
 * @param command the start of a {@code meshtastic} command line for this radio
 */
record RadioSetup(
    int number,
    String device,
    RadioChannel radioChannel,
    SwarmChannel channel,
    int hops,
    Map<String, String> notes,
    String command) {
  private static final Logger LOG = LoggerFactory.getLogger(RadioSetup.class);
  private static final int ADMIN_PORT = 6;

  /**
   * Delay before a change is verified. A radio reports its old settings until it has stored the new
   * ones.
   */
  private static final long VERIFY_DELAY_MILLIS = 500;

  private static final int VERIFY_ATTEMPTS = 8;

  /**
   * Checks a radio, and adds the swarm's channel unless the configuration names another one.
   *
   * @param radio the radio's current settings
   * @param key the key of the link's own channel
   * @return empty if the link is being stopped
   */
  static Optional<RadioSetup> of(
      RadioClient client, RadioSettings radio, MeshtasticSettings link, Bytes key)
      throws RadioFault, InterruptedException {
    String command =
        "meshtastic"
            + (link.address() instanceof RadioAddress.Usb ? "" : " " + client.port.cliOption());
    radio.check(command);
    Optional<SwarmChannel> channel =
        link.channel().isPresent()
            ? Optional.of(SwarmChannel.findByName(link.channel().get(), radio))
            : SwarmChannel.findOwn(key, radio);
    if (channel.isEmpty()) {
      Place place = SwarmChannel.slotToAdd(key, radio);
      channel = addChannel(client, radio, place, key);
      LOG.info(
          "link={} radio=changed channel={} remove=\"{}\"",
          link.name(),
          SwarmChannel.NAME,
          removalCommand(command, place.getIndex()));
    }
    return channel.map(found ->
        new RadioSetup(
            radio.number(),
            radio.device(),
            radio.radioChannel(),
            found,
            radio.lora().getHops(),
            notes(radio, found, link.openSwarm(), command),
            command));
  }

  private static Map<String, String> notes(
      RadioSettings radio, SwarmChannel channel, boolean openSwarm, String command) {
    Map<String, String> notes = radio.warnings(command);
    if (channel.publiclyReadable()) {
      String advice = radio.isLicensed() ? "switch off the radio's ham mode" : "remove `channel:`";
      notes.put("everyone in range can read the tasks", advice);
    } else if (openSwarm && channel.addedByLink()) {
      notes.put(
          "the swarm is open, so other nodes in range can read the tasks",
          "echofield swarm create NAME");
    }
    if (channel.uplinkEnabled()) {
      notes.put("the radio may pass the tasks on to MQTT", "switch off the channel's uplink");
    }
    return Collections.unmodifiableMap(notes);
  }

  /**
   * Adds the swarm's channel and verifies it by rereading the settings, because a radio
   * acknowledges even a change that it ignores.
   */
  private static Optional<SwarmChannel> addChannel(
      RadioClient client, RadioSettings radio, Place place, Bytes key)
      throws RadioFault, InterruptedException {
    if (!radio.isManaged()) {
      Admin change = Admin.newBuilder().setSetPlace(place).build();
      var _ =
          client.send(Packet.newBuilder().setTo(radio.number()), ADMIN_PORT, change.toByteString());
      for (int attempt = 0; attempt < VERIFY_ATTEMPTS; attempt++) {
        client.thread.pause(VERIFY_DELAY_MILLIS);
        Optional<RadioSettings> changed = client.readSettings();
        Optional<SwarmChannel> channel = changed.flatMap(now -> SwarmChannel.findOwn(key, now));
        if (changed.isEmpty() || channel.isPresent()) {
          return channel;
        }
      }
    }
    throw new RadioFault(
        "the radio refuses the channel "
            + SwarmChannel.NAME
            + (radio.isManaged() ? ": it is managed" : ""),
        "switch off its managed mode, or name one of its channels by `channel:`");
  }

  /**
   * Returns the command that removes the channel added by this link; empty if no channel was added.
   */
  String removalCommand() {
    return channel.addedByLink() ? removalCommand(command, channel.index()) : "";
  }

  private static String removalCommand(String command, int index) {
    return command + " --ch-index " + index + " --ch-del";
  }
}
