package io.echofield.swarmkit.app.settings;

import io.echofield.swarmkit.api.problem.ProblemCode;
import io.echofield.swarmkit.app.Fault;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.security.UnixPermissions;
import io.echofield.swarmkit.setting.Setting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The errors in a configuration that an earlier release accepted. A node starts with them, since an
 * upgrade must not leave a machine without its agent, and reports them as problems.
 */
public final class ToleratedErrors {
  private static final Setting<List<Fault>> ERRORS = new Setting.Derived<>("tolerated.errors");
  private static final Setting<List<Path>> FILE = new Setting.Derived<>("tolerated.file");

  private ToleratedErrors() {}

  /** Returns the settings with the tolerated errors of their configuration file attached. */
  public static Settings addTo(Settings settings, List<Fault> errors, Optional<Path> file) {
    List<Path> faulty = errors.isEmpty() ? List.of() : file.stream().toList();
    return settings.with(settings.features().with(ERRORS, errors).with(FILE, faulty));
  }

  /** Returns a result that treats tolerated errors as fatal. */
  public static SettingsResult strict(SettingsResult read) {
    List<Fault> errors = read.fold(loaded -> of(loaded.settings()), faulty -> List.of());
    return errors.isEmpty() ? read : new SettingsResult.Faulty(errors);
  }

  /** Returns the errors that the earlier settings did not have, ignoring line numbers. */
  public static List<Fault> newErrors(Settings before, Settings after) {
    List<String> known = new ArrayList<>(of(before).stream().map(Fault::message).toList());
    List<Fault> added = new ArrayList<>(of(after));
    added.removeIf(error -> known.remove(error.message()));
    return added;
  }

  /** Returns the problems of a node that starts with these settings. */
  public static List<Reason> problems(Settings settings) {
    List<Reason> problems = new ArrayList<>();
    List<Fault> errors = of(settings);
    for (Path file : settings.features().get(FILE)) {
      Reason problem = ProblemCode.CONFIG_ERROR.reason().with("count", errors.size());
      problems.add(problem.with("cause", errors.get(0).line()).with("file", file.toString()));
    }
    try {
      if (!settings.unprotectedData() && UnixPermissions.areMissing(settings.dataDir())) {
        problems.add(
            ProblemCode.DATA_UNPROTECTED.reason().with("folder", settings.dataDir().toString()));
      }
    } catch (IOException e) {
      // Ignored here: the store reports an unreadable folder itself.
    }
    return problems;
  }

  private static List<Fault> of(Settings settings) {
    return settings.features().get(ERRORS);
  }
}
