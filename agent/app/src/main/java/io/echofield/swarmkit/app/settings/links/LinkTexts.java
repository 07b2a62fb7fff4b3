package io.echofield.swarmkit.app.settings.links;

import io.echofield.swarmkit.app.MqttLinkSetting.Profile;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.settings.value.PathText;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.link.Tariff;
import io.echofield.swarmkit.link.tls.PemFile;
import io.echofield.swarmkit.remedy.YesNo;
import io.echofield.swarmkit.setting.SizeSyntax;
import io.echofield.swarmkit.setting.ValueReader;
import io.echofield.swarmkit.setting.Wording;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses link addresses and option values, from the command line and from files. */
public final class LinkTexts {
  private static final String FILE_SCHEME = "file:";

  /** A key pin: 32 bytes in unpadded Base64url. */
  private static final Pattern PIN = Pattern.compile("[A-Za-z0-9_-]{42}[AEIMQUYcgkosw048]");

  private static final Pattern CLIENT_ID = Pattern.compile("[^\\p{C}]{1,128}");
  private static final Pattern ALPN = Pattern.compile("[!-+\\--~]{1,255}");
  private static final Pattern RATE =
      Pattern.compile("([0-9]{1,8}(?:\\.[0-9]{1,3})?)\\s*(?:(k)?(?:bps|bit/s))?");

  private static final int RADIO_FRAME_BYTES_MAX = 4_096;
  private static final int RATE_MIN = 50;
  private static final int RATE_MAX = 10_000_000;

  /** A percent-encoded byte in a URL. */
  private static final Pattern PERCENT_ENCODED = Pattern.compile("%[0-9A-Fa-f]{2}");

  private LinkTexts() {}

  /** Parses a link name, which has the same syntax as a node ID. */
  static Decoded<LinkName> name(String text) {
    return Decoding.map(ValueReader.nodeId(text), good -> new LinkName(text));
  }

  static Decoded<Profile> profile(String text) {
    return switch (text) {
      case "lan" -> new Decoded.Accepted<>(Profile.LAN);
      case "radio" -> new Decoded.Accepted<>(Profile.RADIO);
      default ->
          new Decoded.Rejected<>(
              "must be lan or radio, not " + Wording.quote(text) + "; write one of them");
    };
  }

  /** Parses the maximum payload size of a radio frame. */
  static Decoded<Integer> frameBytes(String text) {
    return ValueReader.integer(text, LinkLimits.FRAME_BYTES_MIN, RADIO_FRAME_BYTES_MAX);
  }

  /** Parses a radio channel's bit rate: {@code 1200bps}, {@code 5.5 kbps} or a bare number. */
  static Decoded<Integer> rate(String text) {
    Matcher form = RATE.matcher(text.toLowerCase(Locale.ROOT));
    if (form.matches()) {
      double bits = Double.parseDouble(form.group(1)) * (form.group(2) == null ? 1 : 1_000);
      if (bits >= RATE_MIN && bits <= RATE_MAX) {
        return new Decoded.Accepted<>((int) bits);
      }
    }
    return new Decoded.Rejected<>(
        "must be the bits per second of the channel, from 50bps to 10000kbps, not "
            + Wording.quote(text)
            + "; write it like 1200bps");
  }

  /** Parses the percentage of a radio channel's airtime that a node may use. */
  static Decoded<Integer> airtime(String text) {
    return airtime(text, 100);
  }

  static Decoded<Integer> airtime(String text, int percentMax) {
    return ValueReader.integer(text.replaceFirst(ValueReader.PER_CENT + "$", ""), 1, percentMax);
  }

  /**
   * Parses {@code metered}, which is a boolean or a monthly budget. Units are decimal, as in mobile
   * tariffs.
   */
  static Decoded<Optional<Tariff>> metered(String text) {
    Optional<Boolean> yes = YesNo.of(text);
    if (yes.isPresent()) {
      return new Decoded.Accepted<>(yes.get() ? Optional.of(Tariff.OPEN) : Optional.empty());
    }
    long bytes = SizeSyntax.MONTHLY_BUDGET.parse(text.strip()).orElse(0L);
    if (bytes > 0) {
      return new Decoded.Accepted<>(Optional.of(new Tariff(bytes)));
    }
    return new Decoded.Rejected<>(
        "must be true, false or a monthly budget, not "
            + Wording.quote(text)
            + "; write it like 50MB a month, 50MB/month or 1.5GB");
  }

  /** Parses an MQTT client ID. */
  static Decoded<String> clientId(String text) {
    return ValueReader.matching(text, CLIENT_ID, "1 to 128 characters", "write the id in full");
  }

  /** Parses the path of a PEM file, and checks that the file contains certificates. */
  static Decoded<Path> caFile(String text, Path base, Path home) {
    return Decoding.flatMap(
        PathText.read(text, base, home),
        path -> Decoding.map(PemFile.certificates(path), any -> path));
  }

  /** Parses an ALPN protocol name, as defined by the broker's provider. */
  static Decoded<String> alpn(String text) {
    return ValueReader.matching(
        text, ALPN, "the name of one protocol", "write it like x-amzn-mqtt-ca");
  }

  /** Parses a pin: the SHA-256 hash of a broker's public key, in Base64url. */
  static Decoded<Bytes> pin(String text) {
    return Decoding.map(
        ValueReader.matching(text, PIN, "the 43 characters of a broker's key", "copy all of them"),
        good -> Bytes.copyOf(Base64.getUrlDecoder().decode(good)));
  }

  /** Parses the value of {@code --link}, such as {@code mqtt://HOST} or {@code file:DIR}. */
  public static Decoded<LinkDraft> uri(String text, Origin origin, Path base, Path home) {
    if (text.startsWith(FILE_SCHEME)) {
      return file(text.substring(FILE_SCHEME.length()), origin, base, home);
    }
    if (text.startsWith(MeshtasticUri.KIND + ":")) {
      return MeshtasticUri.parseOption(text.substring(MeshtasticUri.KIND.length() + 1), origin);
    }
    if (HttpUri.hasHttpScheme(text)) {
      LinkOptions.Paths paths =
          new LinkOptions.Paths(base, home, file -> PathText.read(file, base, home));
      return Decoding.flatMap(
          HttpUri.parse(text), uri -> uri.draft(LinkOptions.NONE, paths, origin, ""));
    }
    if (!text.contains("://")) {
      return new Decoded.Rejected<>(
          "must begin with mqtt://, https:// or file:; write it like mqtt://192.0.2.7:1883 or "
              + "file:/srv/swarm");
    }
    LinkOptions.Paths paths =
        new LinkOptions.Paths(base, home, file -> PathText.readOrExisting(file, base, home));
    return Decoding.flatMap(
        MqttUri.parse(text), uri -> MqttDraft.of(uri, LinkOptions.NONE, paths, origin, ""));
  }

  /** Parses a folder link. Also accepts the {@code file:///DIR} form that browsers use. */
  private static Decoded<LinkDraft> file(String path, Origin origin, Path base, Path home) {
    if (path.startsWith("//") && !path.startsWith("///")) {
      return new Decoded.Rejected<>("must name a folder of this machine; write file:/DIR");
    }
    if (path.startsWith("//") && PERCENT_ENCODED.matcher(path).find()) {
      return new Decoded.Rejected<>(
          "must be written without percent-encoding, not "
              + Wording.quote(path)
              + "; write file:/DIR");
    }
    return Decoding.map(
        PathText.readOrExisting(path.startsWith("//") ? path.substring(2) : path, base, home),
        folder -> LinkDraft.drop(origin, "", Optional.empty(), folder));
  }
}
