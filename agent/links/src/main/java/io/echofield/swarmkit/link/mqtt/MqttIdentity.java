package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.link.LinkHello;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.ConnectOptions;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.Will;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings.Account;
import java.util.Optional;
import java.util.function.Supplier;

/** Client ID, account and will with which a link introduces its node to a broker. */
final class MqttIdentity implements ConnectNegotiator.Client {
  /** Maximum length of a client ID after {@code <node>~}, as allowed by the embedded broker. */
  private static final int SUFFIX_CHARACTERS_MAX = 31;

  private final MqttLinkSettings settings;
  private final Topics topics;
  private final Supplier<LinkHello> node;
  private final IdleLimit idleLimit;
  private volatile boolean passwordHasWhitespace;

  /**
   * @param node supplies the node's identity for each connection
   * @param idleLimit the network's idle limit, used if the link is metered
   */
  MqttIdentity(
      MqttLinkSettings settings, Topics topics, Supplier<LinkHello> node, IdleLimit idleLimit) {
    this.settings = settings;
    this.topics = topics;
    this.node = node;
    this.idleLimit = idleLimit;
  }

  @Override
  public ConnectOptions connectOptions(DisabledFeatures disabledFeatures, boolean slowLine) {
    Optional<char[]> password = settings.account().map(account -> account.password().get());
    String text = password.map(String::new).orElse("");
    passwordHasWhitespace = !text.equals(text.strip());
    boolean metered = settings.tariff().isPresent();
    return new ConnectOptions(
        clientId(),
        settings.account().map(Account::userName),
        password,
        metered
            ? idleLimit.keepAliveSeconds(LinkThread.monoMillis())
            : (int) (settings.times().keepAliveMillis() / 1_000),
        metered || slowLine,
        settings.radio().isPresent() || !disabledFeatures.isWillEnabled()
            ? Optional.empty()
            : Optional.of(will(disabledFeatures)));
  }

  private Will will(DisabledFeatures disabledFeatures) {
    LinkHello self = node.get();
    String topic = topics.topic(Channel.HEALTH, 0, self.node());
    // Retain the will only if health documents are enabled, because nothing else would replace it.
    return new Will(
        topic,
        self.will(),
        disabledFeatures.isRetainEnabled() && settings.documents(),
        disabledFeatures.qosMax());
  }

  @Override
  public MqttFault.Parties parties(String address) {
    return new MqttFault.Parties(
        address,
        clientId(),
        settings.account().map(Account::userName).orElse("a client without a user name"),
        settings
            .account()
            .map(account -> account.isSwarmAccount() ? MqttFault.Login.MEMBER : userLogin())
            .orElse(MqttFault.Login.ANONYMOUS),
        settings.broker().tls().map(tls -> tls::lastClientState));
  }

  private MqttFault.Login userLogin() {
    return passwordHasWhitespace ? MqttFault.Login.USER_WITH_WHITESPACE : MqttFault.Login.USER;
  }

  /**
   * Returns a stable client ID, so that the broker closes the node's stale connection on reconnect.
   * The ID includes the client tag, topic root and link name, to avoid collisions between nodes
   * with the same name and between links of one node.
   */
  private String clientId() {
    return settings.naming().clientId().orElseGet(this::defaultClientId);
  }

  private String defaultClientId() {
    String given = settings.naming().clientTag();
    String tag = given.isEmpty() ? "" : given + "-";
    String purpose = tag + topics.root() + "-";
    String link = settings.name().text();
    int room = SUFFIX_CHARACTERS_MAX - purpose.length();
    // Keep the end of a long link name, because generated names differ there.
    return node.get().node() + "~" + purpose + link.substring(Math.max(0, link.length() - room));
  }
}
