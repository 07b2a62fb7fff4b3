package io.echofield.swarmkit.app.settings.links;

import io.echofield.swarmkit.app.DropLinkSetting;
import io.echofield.swarmkit.app.HttpLinkSetting;
import io.echofield.swarmkit.app.LinkSetting;
import io.echofield.swarmkit.app.MeshtasticLinkSetting;
import io.echofield.swarmkit.app.MqttLinkSetting;
import io.echofield.swarmkit.app.MqttLinkSetting.Security.Client;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Finds the credential files of links. */
public final class LinkSecrets {
  private LinkSecrets() {}

  public static Optional<Path> passwordFile(LinkSetting link) {
    return switch (link) {
      case MqttLinkSetting mqtt -> mqtt.passwordFile();
      case HttpLinkSetting http -> http.passwordFile();
      case DropLinkSetting _, MeshtasticLinkSetting _ -> Optional.empty();
    };
  }

  /** Returns a link's TLS client settings, such as its certificate and key. */
  public static Client client(LinkSetting link) {
    return switch (link) {
      case MqttLinkSetting mqtt -> mqtt.security().client();
      case HttpLinkSetting http -> http.security().client();
      case DropLinkSetting _, MeshtasticLinkSetting _ -> Client.NOTHING;
    };
  }

  /**
   * Returns the broker addresses that can be shared with other machines. Links with an account are
   * excluded, since accounts are specific to this node.
   */
  public static List<String> withoutAccount(List<LinkSetting> links) {
    return links.stream()
        .filter(link ->
            link instanceof MqttLinkSetting mqtt && !mqtt.swarm() && mqtt.userName().isEmpty())
        .map(LinkSetting::address)
        .toList();
  }
}
