package io.echofield.swarmkit.app.settings;

import io.echofield.swarmkit.app.settings.value.Bounds;
import io.echofield.swarmkit.app.settings.value.Layer;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.app.settings.yaml.Section;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.link.proxy.DirectHosts;
import io.echofield.swarmkit.setting.Wording;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the proxy settings, including the hosts that bypass the proxy. */
final class ProxyReader {
  private static final Pattern SEPARATOR = Pattern.compile("[\\s,]+");

  private ProxyReader() {}

  /**
   * Reads {@code no_proxy}, which is either a list or one string in the format of the environment
   * variable.
   */
  static void readNoProxy(Section root, Layer layer) {
    root.valueList(SettingKey.NO_PROXY.name(), Bounds.DIRECT_HOSTS_MAX, ProxyReader::hosts)
        .ifPresent(
            all -> layer.put(SettingKey.NO_PROXY, String.join(",", all.value()), all.origin()));
  }

  private static Decoded<String> hosts(String text) {
    for (String host : SEPARATOR.split(text.strip())) {
      if (!host.isEmpty() && !DirectHosts.isValidEntry(host)) {
        return new Decoded.Rejected<>(
            "must be a host, an address or a network, not "
                + Wording.quote(host)
                + "; write it like example.org, 192.0.2.7 or 10.0.0.0/8");
      }
    }
    return new Decoded.Accepted<>(String.join(",", List.of(SEPARATOR.split(text.strip()))));
  }
}
