package io.echofield.swarmkit.feature.upgrade;

import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.UpgradeConsent;
import io.echofield.swarmkit.remedy.host.ScriptHandler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The order that installs signed packages. It is available on machines whose owner has configured
 * the signing keys.
 */
public final class UpgradeOrder {
  private static final String NAME = UpgradeConsent.ACTION.text();

  /** The main package; the names of add-ons begin with it. */
  public static final String PACKAGE = "echofield";

  private static final String SCRIPT = "/usr/share/echofield/upgrade";

  /** Time limit that covers waiting for dpkg's lock, the installation and its trial. */
  private static final Duration TIMEOUT = Duration.ofHours(2);

  /** X.509 form of a key on the curve P-256, in Base64. */
  private static final Pattern KEY =
      Pattern.compile("MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE[A-Za-z0-9+/]{86}==");

  private UpgradeOrder() {}

  public static Decoded<String> readKey(String text) {
    return KEY.matcher(text).matches()
        ? new Decoded.Accepted<>(text)
        : new Decoded.Rejected<>(
            "not a valid public key; use the one that tools/package --sign prints");
  }

  public static Action of(List<String> keys) {
    return ScriptHandler.ofPackage(NAME, SCRIPT, String.join(",", keys), TIMEOUT)
        .withHelp(UpgradeTexts.help(packages()));
  }

  /** Returns the packages of EchoField that are installed on this machine. */
  static List<String> packages() {
    Stream<String> addOns =
        Stream.of("broker", "lab")
            .filter(name -> Files.isDirectory(Path.of("/usr/lib/echofield/lib", name)));
    return Stream.concat(Stream.of(PACKAGE), addOns.map(name -> PACKAGE + "-" + name)).toList();
  }

  /** Returns the signing keys of the upgrade order; empty if the list has no such order. */
  public static List<String> keys(List<Action> orders) {
    return orders.stream()
        .filter(order -> order.name().text().equals(NAME))
        .flatMap(order -> Stream.ofNullable(order.fixed().get(ScriptHandler.ARGUMENT)))
        .flatMap(keys -> Stream.of(keys.split(",")))
        .toList();
  }
}
