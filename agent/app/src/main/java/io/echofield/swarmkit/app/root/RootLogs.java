package io.echofield.swarmkit.app.root;

import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.feature.transfer.TransferModule;
import io.echofield.swarmkit.feature.transfer.output.LogSource;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.machine.service.ServiceLog;
import io.echofield.swarmkit.remedy.RemedyException;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * Reads service logs, through the root process if available, because other users cannot read the
 * journal.
 */
public final class RootLogs implements LogSource {
  private static final String KIND = "logs";
  private static final String SERVICE = "service";
  private static final String SINCE = "since";
  private static final String LINES = "lines";
  private static final String TITLE = "title";
  private static final Path ROOT = Path.of("/");

  /**
   * Timeout for reading a log. Leaves time to stop the reader program before the root process's own
   * limit.
   */
  private static final long SECONDS_MAX = 45;

  @Override
  public String lines(String service, long sinceSeconds, int lines)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(2 * SECONDS_MAX);
    Optional<RootCall> call = ThisUser.isRoot() ? Optional.empty() : RootCall.find(deadline);
    if (call.isEmpty()) {
      return read(service, sinceSeconds, lines);
    }
    String title = UUID.randomUUID().toString();
    Map<String, String> values =
        Map.of(SERVICE, service, SINCE, "" + sinceSeconds, LINES, "" + lines, TITLE, title);
    RootRequest request =
        new RootRequest(
            TransferKind.LOGS.action(), false, false, new TreeMap<>(values), Optional.empty());
    try {
      var _ = RootAnswer.read(call.get().send(request.text(), deadline));
    } catch (RemedyException e) {
      throw new IOException(e.getMessage(), e);
    }
    return new RootResults(ROOT)
        .readText(KIND, title)
        .orElseThrow(() -> new IOException("the root process returned no log"));
  }

  private static String read(String service, long sinceSeconds, int lines)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS_MAX);
    return new ServiceLog(ROOT).lines(service, sinceSeconds, lines, deadline);
  }

  /**
   * Whether this is a log request. Unlike a request for an action of the same name, a log request
   * has no attempt ID.
   */
  static boolean isLogRequest(RootRequest request) {
    return request.action().equals(TransferKind.LOGS.action())
        && request.attempt().isEmpty()
        && request.values().keySet().equals(Set.of(SERVICE, SINCE, LINES, TITLE));
  }

  /** Serves a log request in the root process, if the machine's own configuration allows it. */
  static String serve(RootRequest request, Settings settings, UserPrincipal caller)
      throws IOException {
    Map<String, String> values = request.values();
    String service = values.get(SERVICE);
    if (!TransferModule.acceptsLog(settings.features().get(TransferModule.LOGS), service)) {
      throw new IOException("accept.logs does not name " + service);
    } else if (!values.get(SINCE).matches("[0-9]{1,12}")
        || !values.get(LINES).matches("[0-9]{1,6}")) {
      throw new IOException("since and lines must be numbers");
    }
    try {
      String text =
          read(service, Long.parseLong(values.get(SINCE)), Integer.parseInt(values.get(LINES)));
      new RootResults(ROOT).store(KIND, values.get(TITLE), text, caller);
      return "read the log of " + service;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
