package io.echofield.swarmkit.app.settings.explain;

import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.settings.rules.OwnServices;
import io.echofield.swarmkit.check.host.LocalService;
import io.echofield.swarmkit.check.host.NamedCheck;
import io.echofield.swarmkit.check.host.ServiceProbe;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.machine.network.Interfaces;
import io.echofield.swarmkit.machine.service.Service;
import io.echofield.swarmkit.machine.service.Services;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.host.RestartHandler;
import io.echofield.swarmkit.setting.Wording;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Finds services that a configuration names and this machine does not have, because of a typing
 * mistake or because the file is for another machine, and services that a rule would start again
 * after an operator stopped them.
 */
final class ServicePreflight {
  /** Total timeout for inspecting services. The remaining ones are skipped. */
  private static final long TIMEOUT_SECONDS = 10;

  private static final String CHECK_KEY_PREFIX = "health.checks.service.";

  private final Services services;
  private final Interfaces interfaces;

  /**
   * The first setting that refers to a service, and the consequences if the service is missing.
   *
   * @param key the key of the setting that first names the service
   */
  private record ServiceUse(String key, List<String> consequences) {}

  ServicePreflight(Services services, Interfaces interfaces) {
    // Do not run init scripts: users expect that only the configuration is checked.
    this.services = services.withoutStatusCommands();
    this.interfaces = interfaces;
  }

  /** Returns warnings, by the keys of the settings that name the services. */
  Map<String, String> warnings(Settings settings) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    Map<String, ServiceUse> absent = new LinkedHashMap<>();
    Map<String, ServiceUse> unseen = new LinkedHashMap<>();
    for (Map.Entry<String, ServiceUse> use : uses(settings).entrySet()) {
      Optional<Optional<Service>> seen =
          System.nanoTime() - deadline < 0
              ? tryQuery(() -> services.status(use.getKey(), deadline))
              : Optional.empty();
      if (seen.isPresent() && seen.get().isEmpty()) {
        absent.put(use.getKey(), use.getValue());
      } else if (seen.isPresent() && seen.get().get().state() == Service.State.UNREPORTED) {
        unseen.put(use.getKey(), use.getValue());
      }
    }
    Collection<String> known = new ArrayList<>();
    if (!absent.isEmpty()) {
      tryQuery(() -> services.names(deadline)).ifPresent(known::addAll);
    }
    Map<String, String> lines = new LinkedHashMap<>();
    absent.forEach((name, use) ->
        lines.put(
            use.key(),
            "there is no service "
                + name
                + " on this machine, so "
                + String.join(" and ", use.consequences())
                + suggestName(name, known)));
    unseen.forEach((name, use) -> {
      if (use.key().startsWith(CHECK_KEY_PREFIX)) {
        lines.put(
            use.key(),
            "/etc/init.d/"
                + name
                + " has neither a status nor a pid file, so this node cannot tell a stop from a"
                + " crash and will not restart "
                + name
                + "; make the script write the PID to /run/"
                + name
                + ".pid on start and remove that file on stop");
      }
    });
    for (Action action : restartedByRules(settings)) {
      String name = action.fixed().get("service");
      if (!absent.containsKey(name) && hidesStops(name, deadline)) {
        lines.putIfAbsent(
            "remediation.actions." + action.name(),
            "if you stop "
                + name
                + ", this node starts it again, because its script leaves the pid file"
                + " behind, which looks like a crash; remove the file on stop"
                + " (--remove-pidfile, or rm), or type first: echofield"
                + " agent pause");
      }
    }
    return lines;
  }

  private static List<Action> restartedByRules(Settings settings) {
    List<ActionName> steps =
        settings.remediation().rules().stream().flatMap(rule -> rule.steps().stream()).toList();
    return settings.remediation().actions().stream()
        .filter(action -> action.handler().equals(RestartHandler.NAME))
        .filter(action -> action.fixed().containsKey("service") && steps.contains(action.name()))
        .toList();
  }

  private Map<String, ServiceUse> uses(Settings settings) {
    Map<String, ServiceUse> uses = new LinkedHashMap<>();
    for (NamedCheck check : settings.checks().named()) {
      if (check.subject() instanceof LocalService local) {
        String consequence =
            local.probe() instanceof ServiceProbe.Running
                ? "the check " + check.name() + " cannot run"
                : "the check " + check.name() + " only uses its liveness probe";
        add(uses, local.service(), CHECK_KEY_PREFIX + check.name(), consequence);
      }
    }
    for (Action action : settings.remediation().actions()) {
      for (String name : OwnServices.names(List.of(), List.of(action))) {
        if (!interfaces.exists(name)) {
          add(uses, name, "remediation.actions." + action.name(), action.name() + " will fail");
        }
      }
    }
    return uses;
  }

  private static void add(
      Map<String, ServiceUse> uses, String name, String key, String consequence) {
    uses.computeIfAbsent(name, first -> new ServiceUse(key, new ArrayList<>()))
        .consequences()
        .add(consequence);
  }

  private interface Query<T> {
    T run() throws IOException, InterruptedException;
  }

  /** Runs a query against the service manager; returns empty if it fails. */
  private static <T> Optional<T> tryQuery(Query<T> query) {
    try {
      return Optional.of(query.run());
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  private boolean hidesStops(String name, long deadlineNanos) {
    return System.nanoTime() - deadlineNanos < 0
        && tryQuery(() -> services.reportsStopAsFailure(name, deadlineNanos)).orElse(false);
  }

  private static String suggestName(String name, Collection<String> known) {
    return Wording.correctionFor(name, known)
        .or(() -> known.stream().filter(other -> other.startsWith(name)).findFirst())
        .map(near -> "; the nearest is " + near)
        .orElse("");
  }
}
