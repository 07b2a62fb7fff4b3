package io.echofield.swarmkit.app.settings.explain;

import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.machine.mount.Mounts;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.remedy.RemedyException;
import io.echofield.swarmkit.remedy.host.CleanDirectoryHandler;
import io.echofield.swarmkit.remedy.host.CleanableFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs the cleaning handler as a dry run, to report what it would delete now. Deletes nothing, and
 * uses only the permissions of this user.
 */
public final class CleaningDryRun {
  /** Total timeout for all folders, since a disk may be slow or hang. */
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(4);

  /** Extra time that the handler gets beyond its deadline. */
  private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private static final String UNTIL = "until";

  private final Settings settings;
  private final long deadlineNanos = System.nanoTime() + TIMEOUT_NANOS;
  private final Map<ActionName, Optional<Preview>> previewByAction = new TreeMap<>();

  /** Creates a dry run and starts its timeout, without reading any files. */
  public CleaningDryRun(Settings settings) {
    this.settings = settings;
  }

  /**
   * The result of an action's dry run.
   *
   * @param isRefused whether the handler refuses to clean, or fails
   * @param text a whole sentence, or the reason without a full stop
   */
  public record Preview(boolean isRefused, String text) {}

  /**
   * Returns the dry-run result of an action; empty if it is not a cleaning action or its folder
   * does not exist.
   */
  public Optional<Preview> of(ActionName name) {
    return previewByAction.computeIfAbsent(
        name,
        asked ->
            settings.remediation().actions().stream()
                .filter(action -> action.name().equals(asked))
                .filter(action -> action.handler().equals(CleanDirectoryHandler.NAME))
                .findFirst()
                .flatMap(this::dryRun));
  }

  private Optional<Preview> dryRun(Action action) {
    SortedMap<String, String> parameters =
        new ActionCatalog(List.of(action))
            .check(action.name(), Map.of())
            .fold(TreeMap::new, reason -> new TreeMap<>(ActionText.effectiveParameters(action)));
    // Ignore "until": a disk with enough free space now would hide what is deleted once it fills
    // up.
    boolean mayStopEarly = parameters.remove(UNTIL) != null;
    Path folder = Path.of(parameters.getOrDefault("path", "/"));
    if (ThisUser.isExistenceUnknown(folder)
        || (Files.isDirectory(folder) && !Files.isReadable(folder))) {
      return Optional.of(unknown(ThisUser.name() + " may not read " + folder));
    }
    if (!Files.isDirectory(folder)) {
      return Optional.empty();
    }
    Preview preview = run(folder, parameters, mayStopEarly);
    if (preview.isRefused()) {
      return Optional.of(preview);
    }
    return Optional.of(
        CleanableFolder.dryRunReason(parameters, settings.dataDir())
            .map(why -> new Preview(false, preview.text() + " Dry run only: " + why + "."))
            .orElse(preview));
  }

  /**
   * Runs the handler on a separate thread, since a call to a lost network disk may never return.
   *
   * @param mayStopEarly whether the action may stop before it has deleted all matching files
   */
  private Preview run(Path folder, SortedMap<String, String> parameters, boolean mayStopEarly) {
    FutureTask<Optional<String>> result = new FutureTask<>(() -> clean(parameters));
    Daemons.start("rehearsal", result);
    long left = deadlineNanos - System.nanoTime() + GRACE_NANOS;
    try {
      return new Preview(
          false,
          result
              .get(Math.max(0, left), TimeUnit.NANOSECONDS)
              .map(files -> "It would delete " + (mayStopEarly ? "at most " : "") + files + ".")
              .orElse("It would delete nothing in " + folder + " now."));
    } catch (ExecutionException e) {
      return new Preview(true, String.valueOf(e.getCause().getMessage()));
    } catch (TimeoutException e) {
      return unknown(folder + " takes too long to read");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return unknown("the command was interrupted");
    }
  }

  private static Preview unknown(String why) {
    return new Preview(false, "Cannot determine what it would delete: " + why + ".");
  }

  private Optional<String> clean(SortedMap<String, String> parameters) throws RemedyException {
    Path home = Path.of(System.getProperty("user.home"));
    return new CleanDirectoryHandler(settings.dataDir(), home, InstantSource.system(), new Mounts())
        .preview(parameters, deadlineNanos);
  }
}
