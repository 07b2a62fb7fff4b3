package io.echofield.swarmkit.machine.service;

import io.echofield.swarmkit.machine.process.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Asks systemd whether a name stands for a long-running service that root has enabled or started.
 * These are the services that {@code repairs=*} covers. Source: org.freedesktop.systemd1(5).
 */
public final class ManagedUnits {
  /** Excludes a unit if the value of a property matches a regular expression. */
  private record Exclusion(String property, String values, String reason) {}

  /**
   * Units whose restart can open or stop the machine. {@code Id} is never an alias. The ledger
   * stores these reasons and other nodes read them, so their words must not change.
   */
  private static final List<Exclusion> DANGEROUS_UNITS =
      List.of(
          new Exclusion("Id", ".*(?<!\\.service)", "it is no service"),
          new Exclusion("Id", "echofield[-@.].*", "it belongs to EchoField"),
          new Exclusion(
              "Id", "(debug-shell|rescue|emergency|user)[@.].*", "it is a shell or login"),
          new Exclusion("StandardInput", "tty.*|socket", "it serves one terminal or connection"),
          new Exclusion("SuccessAction", "(?!none$).+", "its end stops the machine"),
          new Exclusion("FailureAction", "(?!none$).+", "its end stops the machine"));

  private static final List<Exclusion> UNSUITABLE_UNITS =
      List.of(
          new Exclusion("Transient", "yes", "it is transient"),
          new Exclusion("Type", "oneshot", "it is a one-shot unit"),
          new Exclusion("TriggeredBy", ".*\\.timer\\b.*", "it is the job of a timer"),
          new Exclusion("CanStart", "no", "it refuses a manual start"),
          new Exclusion("CanStop", "no", "it refuses a manual stop"));

  private ManagedUnits() {}

  /**
   * Returns why users should not be advised to allow restarts of a unit; empty if it is not known
   * to be dangerous.
   *
   * @param refusal the reason for which the unit's machine refused it; if empty, only the name is
   *     checked
   */
  public static Optional<String> dangerReason(String name, String refusal) {
    String id = name.matches(".*\\.(service|target)") ? name : name + ".service";
    return DANGEROUS_UNITS.stream()
        .filter(one ->
            refusal.endsWith(one.reason())
                || (one.property().equals("Id") && id.matches(one.values())))
        .map(Exclusion::reason)
        .findFirst();
  }

  /**
   * Checks that {@code repairs=*} covers a service, and returns its canonical name.
   *
   * @param root the directory that contains usr/bin/systemctl
   * @throws IOException with the reason, if the service is not covered
   */
  public static String requireCovered(Path root, String name, long deadlineNanos)
      throws IOException, InterruptedException {
    if (!Services.isLegalName(name)) {
      throw new IOException("it is not the name of a service");
    }
    String properties =
        "--property=Id,StandardInput,Transient,Type,CanStart,CanStop,SuccessAction,FailureAction,"
            + "UnitFileState,WantedBy,RequiredBy,"
            + UnitReport.PROPERTIES;
    List<String> show =
        List.of(root.resolve("usr/bin/systemctl").toString(), "show", properties, "--", name);
    UnitReport unit = UnitReport.parse(Program.run(show, deadlineNanos).output());
    if (!unit.value("LoadState").equals("loaded")) {
      throw new IOException("systemd cannot load such a unit");
    }
    for (Exclusion exclusion :
        Stream.concat(DANGEROUS_UNITS.stream(), UNSUITABLE_UNITS.stream()).toList()) {
      if (unit.value(exclusion.property()).matches(exclusion.values())) {
        throw new IOException(exclusion.reason());
      }
    }
    // A unit that has crashed is "failed", until somebody resets or starts it.
    if (unit.value("ActiveState").equals("inactive") && !isEnabled(unit)) {
      throw new IOException("it is neither enabled nor started");
    }
    // If an init script's daemon crashes, systemd still reports the unit as successfully exited.
    if (unit.value("SubState").equals("exited")
        && new Services(root)
            .status(name, deadlineNanos)
            .filter(one -> one.state() == Service.State.DOWN)
            .isEmpty()) {
      throw new IOException("systemd knows no process of it");
    }
    return unit.units("Id").getFirst().replaceFirst("\\.service$", "");
  }

  /**
   * systemctl cannot enable a generated unit, such as Podman's or that of an init script. Its
   * generator adds it to a target instead.
   */
  private static boolean isEnabled(UnitReport unit) {
    String state = unit.value("UnitFileState");
    return state.startsWith("enabled")
        || (state.equals("generated")
            && Stream.of("WantedBy", "RequiredBy")
                .flatMap(property -> unit.units(property).stream())
                .anyMatch(other -> other.endsWith(".target")));
  }
}
