package io.echofield.swarmkit.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.setting.Setting;
import io.echofield.swarmkit.setting.ValueReader;
import java.net.URLEncoder;
import java.util.List;
import java.util.regex.Pattern;

/** The URL at which users open this node's dashboard. */
public final class DashboardAddress {
  /** The dashboard's URL without a trailing slash; empty if it is not set. */
  public static final Setting<String> SETTING =
      Setting.string("http.url", "", DashboardAddress::parse);

  /** Matches a URL without user, query or key, because alerts send it to third-party servers. */
  private static final Pattern URL_PATTERN =
      Pattern.compile(
          "https?://([A-Za-z0-9.-]{1,120}|\\[[0-9A-Fa-f:]{2,45}])(:[0-9]{1,5})?(/[\\w.~/-]{0,80})?");

  private DashboardAddress() {}

  private static Decoded<String> parse(String text) {
    return text.isEmpty() || URL_PATTERN.matcher(text).matches()
        ? new Decoded.Accepted<>(text.replaceFirst("/+$", ""))
        : ValueReader.refused(
            "the dashboard's address, without a key", "write one like https://base.example:8443");
  }

  /** Returns the link to the problems of these machines; empty if the address is not set. */
  public static String link(String url, List<String> machines) {

    String view =
        machines.size() == 1 ? "node/" + URLEncoder.encode(machines.getFirst(), UTF_8) : "fleet";
    return url.isEmpty() ? "" : url + "/#" + view;
  }
}
