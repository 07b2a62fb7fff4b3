package io.echofield.swarmkit.app.settings.links;

import io.echofield.swarmkit.app.LinkSetting;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.OwnLinks;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A link in the text form in which it is stored in the data folder.
 *
 * @param text the link in the syntax of {@code --link}
 */
public record StoredLink(String text) {
  private static final Pattern PIN = Pattern.compile("[?&]pin=([A-Za-z0-9_-]+)");
  private static final Pattern NAME = Pattern.compile("(?<=[?&])name=([^&]*)&?");
  private static final Pattern METERED = Pattern.compile("[?&]metered=([^&]*)");
  private static final Pattern HOSTS = Pattern.compile("(?<=://)[^/ ]*");
  private static final Path ROOT = Path.of("/");

  /**
   * Returns the address without secrets and options, or the text itself if it is not a valid link.
   */
  public String address() {
    return setting().map(LinkSetting::address).orElse(text);
  }

  /** Returns the URL scheme, such as {@code mqtts}, {@code https} or {@code file}. */
  public String scheme() {
    return text.replaceFirst(":.*", "");
  }

  /**
   * Returns whether this link supersedes an earlier one: both have the same address, or the same
   * pin, scheme and path, which means that the server has moved.
   */
  public boolean replaces(StoredLink earlier) {
    String address = address();
    String earlierAddress = earlier.address();
    return address.equals(earlierAddress)
        || (pin().isPresent()
            && pin().equals(earlier.pin())
            && withoutHosts(address).equals(withoutHosts(earlierAddress)));
  }

  private static String withoutHosts(String address) {
    return HOSTS.matcher(address).replaceFirst("");
  }

  /** Returns whether the link is metered; false if the text is not a valid link. */
  public boolean isMetered() {
    return setting().flatMap(LinkSetting::tariff).isPresent();
  }

  private Optional<LinkSetting> setting() {
    return LinkTexts.uri(text, Origin.flag("--link"), ROOT, ROOT)
        .fold(draft -> Optional.of(draft.factory().apply(OwnLinks.LOCAL)), why -> Optional.empty());
  }

  /** Returns the link's host names and IP addresses, without ports. */
  public List<String> hosts() {
    return HOSTS
        .matcher(address())
        .results()
        .flatMap(found -> Stream.of(found.group().split(",", -1)))
        .map(host -> host.replaceAll(":[0-9]+$|[\\[\\]]", ""))
        .toList();
  }

  /** Returns the pin that identifies the link's broker or hub. */
  public Optional<String> pin() {
    return group(PIN);
  }

  /** Returns the link's explicit name. Folder links have none. */
  public Optional<String> name() {
    return group(NAME);
  }

  /** Returns the raw value of the {@code metered} option, if present. */
  private Optional<String> metered() {
    return group(METERED);
  }

  /** Returns a copy that inherits any unset name and tariff from the link that it replaces. */
  public StoredLink inPlaceOf(StoredLink earlier) {
    StoredLink named =
        name().isPresent()
            ? this
            : earlier.name().map(same -> withName(new LinkName(same))).orElse(this);
    return named.withTariffOf(earlier);
  }

  /** Returns whether both links have the same pin and scheme. */
  public boolean hasKeyOf(StoredLink other) {
    return pin().isPresent() && pin().equals(other.pin()) && scheme().equals(other.scheme());
  }

  /**
   * Returns this link with another link's pin, unless it has its own or its options exclude one.
   */
  public StoredLink withKeyOf(StoredLink other) {
    return other.pin().map(this::withKey).orElse(this);
  }

  /** Returns a copy with this key pin, unless the link already has a pin or cannot take one. */
  public StoredLink withKey(String pin) {
    if (pin().isPresent()) {
      return this;
    }
    StoredLink pinned = withOption("pin=" + pin);
    return pinned.setting().isPresent() ? pinned : this;
  }

  /** Returns a copy that inherits the tariff of {@code other}, unless a tariff is already set. */
  public StoredLink withTariffOf(StoredLink other) {
    return metered().isPresent()
        ? this
        : other.metered().map(same -> withOption("metered=" + same)).orElse(this);
  }

  private StoredLink withOption(String option) {
    return new StoredLink(text + (text.contains("?") ? "&" : "?") + option);
  }

  private Optional<String> group(Pattern pattern) {
    Matcher found = pattern.matcher(text);
    return found.find() ? Optional.of(found.group(1)) : Optional.empty();
  }

  /** Returns this link with the given name. A folder link is returned unchanged. */
  public StoredLink withName(LinkName name) {
    if (!text.contains("://") || scheme().equals("file")) {
      return this;
    }
    String bare = NAME.matcher(text).replaceAll("").replaceFirst("[?&]$", "");
    return new StoredLink(bare).withOption("name=" + name);
  }
}
