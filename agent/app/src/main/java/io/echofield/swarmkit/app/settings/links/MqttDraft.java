package io.echofield.swarmkit.app.settings.links;

import io.echofield.swarmkit.app.MqttLinkSetting;
import io.echofield.swarmkit.app.MqttLinkSetting.Radio;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.LinkName;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * An MQTT link as written, before its parts are checked against each other.
 *
 * @param uri of which only the brokers, the path and the encryption count here
 */
record MqttDraft(MqttUri uri, LinkOptions options) {

  /** Reads the options of a URI. */
  static Decoded<MqttDraft> of(
      MqttUri uri, Path base, Path home, Function<String, Decoded<Path>> password) {
    return LinkOptions.of(uri.options(), uri.userName(), base, home, password)
        .fold(
            options -> new Decoded.Accepted<>(new MqttDraft(uri, options)), Decoded.Rejected::new);
  }

  /** Like {@link #draft(Origin, String)}, with the parts from keys beside the address. */
  Decoded<LinkDraft> draft(LinkOptions beside, Origin at, String subject) {
    return options
        .with(beside)
        .fold(both -> new MqttDraft(uri, both).draft(at, subject), Decoded.Rejected::new);
  }

  /** A link that may still lack a name, or the reason why the parts do not fit together. */
  Decoded<LinkDraft> draft(Origin at, String subject) {
    String proposal = LinkDraft.proposal(uri.brokers().get(0).host());
    return contradiction()
        .<Decoded<LinkDraft>>map(Decoded.Rejected::new)
        .orElseGet(
            () ->
                new Decoded.Accepted<>(
                    new LinkDraft(at, subject, options.name(), proposal, this::make)));
  }

  /** Why the parts do not fit together, with what to do; empty if they do. */
  private Optional<String> contradiction() {
    boolean tls = uri.tls();
    boolean bySwarm = options.swarm().orElse(false);
    boolean pinned = options.pin().isPresent();
    if (bySwarm && (options.userName().isPresent() || options.passwordFile().isPresent())) {
      return Optional.of(
          "a swarm's account needs neither user name nor password; leave out these or `swarm`");
    }
    if (isOfSwarm() && (options.clientId().isPresent() || options.topicPrefix().isPresent())) {
      return Optional.of(
          "a broker of the swarm itself takes neither `client_id` nor `topic_prefix`; leave them "
              + "out");
    }
    Optional<String> ofLogin =
        options.contradiction(tls, uri.webSocketPath().isPresent() ? "wss" : "mqtts");
    if (ofLogin.isPresent()) {
      return ofLogin;
    }
    if (pinned && options.caFile().isPresent()) {
      return Optional.of("a broker with a `pin` needs no `ca_file`; leave out one of them");
    }
    if (!options.ofRadio()
        && Stream.of(options.frameBytes(), options.rate(), options.airtime())
            .anyMatch(Optional::isPresent)) {
      return Optional.of(
          "`frame_bytes`, `rate` and `airtime` are for a radio; write `profile: radio` too");
    }
    if (options.ofRadio() && options.tariff().isPresent()) {
      return Optional.of(
          "`metered` is for links that cost money, and a radio costs airtime; leave out `metered` "
              + "or `profile: radio`");
    }
    if (options.ofRadio() && radio().bytesPerSecond() < 1) {
      return Optional.of(
          "this `airtime` leaves less than 1 byte a second of such a `rate`; raise one of them");
    }
    return tls && bySwarm && !pinned
        ? Optional.of("over TLS a swarm's own broker is known by its key; give that as `pin`")
        : Optional.empty();
  }

  /** Whether the node logs in as a member. A certificate is an account too. */
  private boolean isOfSwarm() {
    boolean other = options.userName().isPresent() || options.clientCert().isPresent();
    return options.swarm().orElseGet(() -> options.pin().isPresent() && !other);
  }

  private MqttLinkSetting make(LinkName chosen) {
    return new MqttLinkSetting(
        chosen,
        uri.brokers(),
        uri.webSocketPath(),
        options.security(uri.tls()),
        new MqttLinkSetting.Login(
            options.userName(), options.passwordFile(), isOfSwarm(), options.clientId()),
        options.topicPrefix().orElse(""),
        options.ofRadio() ? Optional.of(radio()) : Optional.empty(),
        options.tariff(),
        options.documents().orElse(true));
  }

  private Radio radio() {
    return new Radio(
        options.frameBytes().orElse(Radio.FRAME_BYTES_DEFAULT),
        options.rate().orElse(Radio.BITS_PER_SECOND_DEFAULT),
        options.airtime().orElse(Radio.AIRTIME_PERCENT_DEFAULT));
  }
}
