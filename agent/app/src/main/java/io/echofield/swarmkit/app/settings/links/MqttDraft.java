package io.echofield.swarmkit.app.settings.links;

import static io.echofield.swarmkit.app.settings.links.LinkOptions.AIRTIME;
import static io.echofield.swarmkit.app.settings.links.LinkOptions.CA_FILE;
import static io.echofield.swarmkit.app.settings.links.LinkOptions.CLIENT_CERT;
import static io.echofield.swarmkit.app.settings.links.LinkOptions.CLIENT_ID;
import static io.echofield.swarmkit.app.settings.links.LinkOptions.DOCUMENTS;
import static io.echofield.swarmkit.app.settings.links.LinkOptions.FRAME_BYTES;
import static io.echofield.swarmkit.app.settings.links.LinkOptions.NAME;
import static io.echofield.swarmkit.app.settings.links.LinkOptions.PASSWORD_FILE;
import static io.echofield.swarmkit.app.settings.links.LinkOptions.PIN;
import static io.echofield.swarmkit.app.settings.links.LinkOptions.RATE;
import static io.echofield.swarmkit.app.settings.links.LinkOptions.SWARM;
import static io.echofield.swarmkit.app.settings.links.LinkOptions.TOPIC_PREFIX;
import static io.echofield.swarmkit.app.settings.links.LinkOptions.USER_NAME;

import io.echofield.swarmkit.app.MqttLinkSetting;
import io.echofield.swarmkit.app.MqttLinkSetting.Radio;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.core.id.LinkName;
import java.util.Optional;

/**
 * An MQTT link as written, before its parts are checked against each other.
 *
 * @param uri the parsed URL; only its brokers, path and TLS flag are used here
 */
record MqttDraft(MqttUri uri, LinkOptions options) {

  /** Builds a link that may still lack a name, or rejects contradictory options. */
  static Decoded<LinkDraft> of(
      MqttUri uri,
      LinkOptions siblingOptions,
      LinkOptions.Paths paths,
      Origin origin,
      String errorPrefix) {
    return Decoding.flatMap(
        siblingOptions.with(uri.options(), paths),
        options -> new MqttDraft(uri, options).draft(origin, errorPrefix));
  }

  private Decoded<LinkDraft> draft(Origin origin, String errorPrefix) {
    String proposal = LinkDraft.proposal(uri.brokers().getFirst().host());
    return Decoding.acceptUnless(
        contradiction(),
        new LinkDraft(origin, errorPrefix, options.get(NAME), proposal, this::make));
  }

  /** Returns an error with advice if the options contradict each other. */
  private Optional<String> contradiction() {
    boolean tls = uri.tls();
    boolean bySwarm = options.get(SWARM).orElse(false);
    boolean pinned = options.has(PIN);
    if (bySwarm && (options.has(USER_NAME) || options.has(PASSWORD_FILE))) {
      return Optional.of(
          "a swarm's account needs neither user name nor password; remove them, or remove `swarm`");
    }
    if (usesSwarmAccount() && (options.has(CLIENT_ID) || options.has(TOPIC_PREFIX))) {
      return Optional.of(
          "a broker of the swarm itself takes neither `client_id` nor `topic_prefix`; leave them "
              + "out");
    }
    Optional<String> loginError =
        options.contradiction(tls, uri.webSocketPath().isPresent() ? "wss" : "mqtts");
    if (loginError.isPresent()) {
      return loginError;
    }
    if (pinned && options.has(CA_FILE)) {
      return Optional.of("a broker with a `pin` needs no `ca_file`; leave out one of them");
    }
    if (!options.isRadio()
        && (options.has(FRAME_BYTES) || options.has(RATE) || options.has(AIRTIME))) {
      return Optional.of(
          "`frame_bytes`, `rate` and `airtime` are for a radio; write `profile: radio` too");
    }
    if (options.isRadio() && options.tariff().isPresent()) {
      return Optional.of(
          "`metered` does not apply to radio links; leave out `metered` " + "or `profile: radio`");
    }
    if (options.isRadio() && radio().bytesPerSecond() < 1) {
      return Optional.of(
          "this `airtime` leaves less than 1 byte a second at this `rate`; raise one of them");
    }
    return tls && bySwarm && !pinned
        ? Optional.of("a TLS link to the swarm's own broker needs the broker's key; set `pin`")
        : Optional.empty();
  }

  /**
   * Returns whether the node logs in as a swarm member. A pin implies that, unless a user name or
   * client certificate is given.
   */
  private boolean usesSwarmAccount() {
    boolean other = options.has(USER_NAME) || options.has(CLIENT_CERT);
    return options.get(SWARM).orElseGet(() -> options.has(PIN) && !other);
  }

  private MqttLinkSetting make(LinkName chosen) {
    return new MqttLinkSetting(
        chosen,
        uri.brokers(),
        uri.webSocketPath(),
        options.security(uri.tls()),
        new MqttLinkSetting.Login(
            options.get(USER_NAME),
            options.get(PASSWORD_FILE),
            usesSwarmAccount(),
            options.get(CLIENT_ID)),
        options.get(TOPIC_PREFIX).orElse(""),
        options.isRadio() ? Optional.of(radio()) : Optional.empty(),
        options.tariff(),
        options.get(DOCUMENTS).orElse(true));
  }

  private Radio radio() {
    return new Radio(
        options.get(FRAME_BYTES).orElse(Radio.FRAME_BYTES_DEFAULT),
        options.get(RATE).orElse(Radio.BITS_PER_SECOND_DEFAULT),
        options.get(AIRTIME).orElse(Radio.AIRTIME_PERCENT_DEFAULT));
  }
}
