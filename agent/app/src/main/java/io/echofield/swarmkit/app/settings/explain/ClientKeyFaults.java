package io.echofield.swarmkit.app.settings.explain;

import io.echofield.swarmkit.app.EffectiveSetting;
import io.echofield.swarmkit.app.Fault;
import io.echofield.swarmkit.app.LinkSetting;
import io.echofield.swarmkit.app.MqttLinkSetting.Security.Client;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.settings.links.LinkSecrets;
import io.echofield.swarmkit.link.tls.Tls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds client certificates and keys that no node can load. The agent still starts, because its
 * other links work and it reads the files again for each connection.
 */
public final class ClientKeyFaults {
  private ClientKeyFaults() {}

  /**
   * Returns an error for each link whose certificate or key is invalid. Unreadable files are left
   * to {@link Preflight}, since they may be meant for another machine.
   */
  public static List<Fault> of(Settings settings, Map<String, EffectiveSetting> effectiveByKey) {
    List<Fault> faults = new ArrayList<>();
    for (LinkSetting link : settings.links()) {
      Optional<String> why = fault(LinkSecrets.client(link));
      if (why.isPresent()) {
        Origin at = effectiveByKey.get("links." + link.name()).origin();
        faults.add(new Fault(at, "the link " + link.name() + " cannot log in: " + why.get()));
      }
    }
    return faults;
  }

  private static Optional<String> fault(Client client) {
    if (client.certificate().isEmpty()) {
      return Optional.empty();
    }
    Path certificate = client.certificate().get();
    Path key = client.key().orElse(certificate);
    return Files.isReadable(certificate) && Files.isReadable(key)
        ? Tls.validateClientFiles(certificate, key)
        : Optional.empty();
  }
}
