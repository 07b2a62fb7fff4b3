package io.echofield.swarmkit.app.root;

import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.settings.rules.OwnServices;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.text.FailureText;
import io.echofield.swarmkit.machine.network.Interfaces;
import io.echofield.swarmkit.machine.service.ManagedUnits;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.RemedyException;
import io.echofield.swarmkit.remedy.RemedyMode;
import io.echofield.swarmkit.remedy.host.RestartHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Checks whether {@code repairs=*} covers a service. Runs in the process that is about to restart
 * the service.
 */
final class AllServices {
  static final String SERVICE = "service";

  private final Settings settings;

  /** The actions that the machine's own files define, by name. */
  private final SortedMap<String, Optional<Action>> actionByName = new TreeMap<>();

  AllServices(Settings settings) {
    this.settings = settings.own();
    OwnServices.withRestarts(settings)
        .forEach(action -> actionByName.put(action.name().text(), Optional.of(action)));
  }

  /**
   * Returns whether a rule's action is unknown to the root process, so that the request must name
   * the service.
   */
  boolean isUnknownToRoot(ActionName action) {
    return OwnServices.acceptsAll(settings) && !actionByName.containsKey(action.text());
  }

  /**
   * Returns the restart action for a request that names a service; empty if the machine does not
   * accept that repair from shared rules.
   */
  Optional<Action> requestedRestart(RootRequest request) {
    return Optional.ofNullable(request.values().get(SERVICE))
        .filter(service -> !request.order() && isUnknownToRoot(request.action()))
        .map(service -> OwnServices.restart(service, actionByName))
        .filter(restart -> OwnServices.isAcceptedRepair(restart, settings));
  }

  /**
   * Checks a restart that depends on {@code repairs=*}, and refuses it if the wildcard does not
   * currently cover the service.
   *
   * @return the action whose rate limits apply; aliases of a service share its limits
   */
  Action check(Action action, Map<String, String> parameters, boolean order, long deadlineNanos)
      throws RemedyException {
    String service = parameters.get(SERVICE);
    if (!action.handler().equals(RestartHandler.NAME) || !needsWildcard(action, service, order)) {
      return action;
    }
    try {
      if (new Interfaces().exists(service)) {
        throw new IOException("it is a network interface");
      }
      String unit = ManagedUnits.requireCovered(Path.of("/"), service, deadlineNanos);
      return order ? action : OwnServices.restart(unit, actionByName);
    } catch (IOException e) {
      throw RemedyException.untried(FailureText.notCovered(service, e.getMessage()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RemedyException(FailureText.INTERRUPTED, e);
    }
  }

  /**
   * Returns whether only {@code repairs=*} could allow this restart. In dry-run mode, naming a
   * service in the machine's own file allows only orders.
   */
  private boolean needsWildcard(Action action, String service, boolean order) {
    boolean isOwn =
        actionByName.containsKey(action.name().text())
            || OwnServices.names(settings).contains(service);
    return OwnServices.acceptsAll(settings)
        && (service.equals(OwnServices.ALL)
            || !settings.remediation().sharing().repairs().contains(service))
        && !(isOwn && (order || settings.remediation().mode() != RemedyMode.DRY_RUN));
  }
}
