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
 * A link as a data folder keeps it.
 *
 * @param text as it would be typed behind {@code --link}
 */
public record StoredLink(String text) {
  private static final Pattern PIN = Pattern.compile("[?&]pin=([A-Za-z0-9_-]+)");
  private static final Pattern NAME = Pattern.compile("(?<=[?&])name=([^&]*)&?");
  private static final Pattern METERED = Pattern.compile("[?&]metered=([^&]*)");
  private static final Pattern HOSTS = Pattern.compile("(?<=://)[^/ ]*");
  private static final Path ROOT = Path.of("/");

  /** Where it leads, without secrets and options; the text itself if it is no link. */
  public String place() {
    return setting().map(LinkSetting::address).orElse(text);
  }

  /** {@code mqtts}, {@code https}, {@code file}... */
  public String kind() {
    return text.replaceFirst(":.*", "");
  }

  /**
   * Whether this newer link takes the place of an earlier one: both lead to one place, or in the
   * same way to the owner of one key, who has moved then.
   */
  public boolean replaces(StoredLink earlier) {
    String here = place();
    String there = earlier.place();
    return here.equals(there)
        || (pin().isPresent()
            && pin().equals(earlier.pin())
            && withoutHosts(here).equals(withoutHosts(there)));
  }

  private static String withoutHosts(String place) {
    return HOSTS.matcher(place).replaceFirst("");
  }

  /** Whether each byte costs money; false if the text is no link. */
  public boolean isMetered() {
    return setting().flatMap(LinkSetting::tariff).isPresent();
  }

  private Optional<LinkSetting> setting() {
    return LinkTexts.uri(text, Origin.flag("--link"), ROOT, ROOT)
        .fold(draft -> Optional.of(draft.make().apply(OwnLinks.LOCAL)), why -> Optional.empty());
  }

  /** Returns the names and addresses that it dials, without ports. */
  public List<String> hosts() {
    return HOSTS
        .matcher(place())
        .results()
        .flatMap(found -> Stream.of(found.group().split(",", -1)))
        .map(host -> host.replaceAll(":[0-9]+$|[\\[\\]]", ""))
        .toList();
  }

  /** Returns the key by which it knows its broker or hub. */
  public Optional<String> pin() {
    return group(PIN);
  }

  /** As it was given one; folders have none. */
  public Optional<String> name() {
    return group(NAME);
  }

  /** Whether its bytes cost money, as it was given; absent otherwise. */
  private Optional<String> metered() {
    return group(METERED);
  }

  /**
   * This newer link with the name and the tariff of the one that it replaces, unless it has its
   * own.
   */
  public StoredLink inPlaceOf(StoredLink earlier) {
    StoredLink named =
        name().isPresent()
            ? this
            : earlier.name().map(same -> named(new LinkName(same))).orElse(this);
    return named.withTariffOf(earlier);
  }

  /** Whether it names the key of its broker or hub as another link does. */
  public boolean hasKeyOf(StoredLink other) {
    return pin().isPresent() && pin().equals(other.pin()) && kind().equals(other.kind());
  }

  /** This link with the key of another one, unless it has its own or options that exclude one. */
  public StoredLink withKeyOf(StoredLink other) {
    return other.pin().map(this::withKey).orElse(this);
  }

  /** Like {@link #withKeyOf}, for a pin. */
  public StoredLink withKey(String pin) {
    if (pin().isPresent()) {
      return this;
    }
    StoredLink pinned = with("pin=" + pin);
    return pinned.setting().isPresent() ? pinned : this;
  }

  /** This link with the tariff of another one, unless it has its own. */
  public StoredLink withTariffOf(StoredLink other) {
    return metered().isPresent()
        ? this
        : other.metered().map(same -> with("metered=" + same)).orElse(this);
  }

  private StoredLink with(String option) {
    return new StoredLink(text + (text.contains("?") ? "&" : "?") + option);
  }

  private Optional<String> group(Pattern pattern) {
    Matcher found = pattern.matcher(text);
    return found.find() ? Optional.of(found.group(1)) : Optional.empty();
  }

  /** The same link under this name; a folder stays as it is. */
  public StoredLink named(LinkName name) {
    if (!text.contains("://") || kind().equals("file")) {
      return this;
    }
    String bare = NAME.matcher(text).replaceAll("").replaceFirst("[?&]$", "");
    return new StoredLink(bare).with("name=" + name);
  }
}
