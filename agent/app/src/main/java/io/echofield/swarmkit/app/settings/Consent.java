package io.echofield.swarmkit.app.settings;

import io.echofield.swarmkit.app.RemediationSetting;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.check.host.LocalService;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.setting.Wording;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What the owner of a machine accepts from operators, in the words of {@code --accept}.
 *
 * @param orders operators may order a reboot, and a restart of the services that the machine names
 * @param scripts shared settings may bring scripts and schedules
 * @param repairs the services that shared rules restart also in the mode dry-run
 */
public record Consent(boolean orders, boolean scripts, SortedSet<String> repairs) {
  public static final Consent NONE = new Consent(false, false, new TreeSet<>());

  /** Most services in {@link #repairs}. */
  public static final int REPAIRS_MAX = 64;

  private static final String ORDERS = "orders";
  private static final String SCRIPTS = "scripts";
  private static final String REPAIRS = "repairs";

  public Consent {
    repairs = Collections.unmodifiableSortedSet(new TreeSet<>(repairs));
    if (repairs.size() > REPAIRS_MAX) {
      throw new IllegalArgumentException("repairs takes at most " + REPAIRS_MAX + " services");
    }
  }

  /** Returns what a node with these settings accepts, from whichever file. */
  public static Consent of(Settings settings) {
    RemediationSetting own = settings.remediation();
    return new Consent(
        own.orders().accepted(), own.sharing().scripts(), new TreeSet<>(own.sharing().repairs()));
  }

  /**
   * Reads arguments such as {@code orders,scripts} and {@code repairs=nginx,gpsd}.
   *
   * @throws IllegalArgumentException with the wrong word and what to write
   */
  public static Consent parse(List<String> arguments) {
    Set<String> words = new TreeSet<>();
    SortedSet<String> services = new TreeSet<>();
    for (String argument : arguments) {
      boolean ofRepairs = false;
      for (String word : argument.split(",", -1)) {
        if (word.equals(ORDERS) || word.equals(SCRIPTS)) {
          words.add(word);
          ofRepairs = false;
        } else if (ofRepairs || word.startsWith(REPAIRS + "=")) {
          services.add(service(word.replaceFirst("^" + REPAIRS + "=", "")));
          ofRepairs = true;
        } else {
          throw new IllegalArgumentException(
              "cannot accept "
                  + Wording.shown(word)
                  + "; write orders, scripts or repairs=SERVICE,SERVICE");
        }
      }
    }
    return new Consent(words.contains(ORDERS), words.contains(SCRIPTS), services);
  }

  private static String service(String name) {
    if (readService(name) instanceof Decoded.Rejected<String> fault) {
      throw new IllegalArgumentException(REPAIRS + ": " + fault.reason());
    }
    return name;
  }

  static Decoded<String> readService(String name) {
    return LocalService.isLegalName(name)
        ? new Decoded.Accepted<>(name)
        : new Decoded.Rejected<>(
            Wording.shown(name) + " is not the name of a service; write one like nginx");
  }

  public Consent plus(Consent more) {
    SortedSet<String> all = new TreeSet<>(repairs);
    all.addAll(more.repairs);
    return new Consent(orders || more.orders, scripts || more.scripts, all);
  }

  /** Takes back what these arguments name; {@code repairs} alone means all services. */
  public Consent minus(List<String> arguments) {
    Consent less = parse(arguments.stream().filter(word -> !word.equals(REPAIRS)).toList());
    SortedSet<String> rest = new TreeSet<>(repairs);
    rest.removeAll(arguments.contains(REPAIRS) ? repairs : less.repairs);
    return new Consent(orders && !less.orders, scripts && !less.scripts, rest);
  }

  /** Returns its words, which {@link #parse} reads. */
  public List<String> words() {
    return Stream.of(
            orders ? ORDERS : "",
            scripts ? SCRIPTS : "",
            repairs.isEmpty() ? "" : REPAIRS + "=" + String.join(",", repairs))
        .filter(word -> !word.isEmpty())
        .toList();
  }
}
