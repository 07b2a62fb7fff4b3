package io.echofield.swarmkit.app.plugins;

import com.google.inject.Binder;
import com.google.inject.CreationException;
import com.google.inject.Module;
import com.google.inject.ProvisionException;
import com.google.inject.Stage;
import com.google.inject.multibindings.MapBinder;
import com.google.inject.multibindings.Multibinder;
import com.google.inject.spi.Elements;
import io.echofield.swarmkit.app.SwarmPlugin;
import io.echofield.swarmkit.check.CheckException;
import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.machine.FileText;
import io.echofield.swarmkit.remedy.Action;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The third-party jars on the class path, each of which provides a {@link SwarmPlugin}.
 *
 * <p>A broken plugin is skipped, since running without a plugin is better than running no agent. A
 * failing health check then names the jar and the reason.
 *
 * <p>Plugins are declared as for {@link java.util.ServiceLoader}. That class is not used because it
 * does not report the jar of a provider that fails to load.
 */
public final class Plugins {
  /** The system property that names the folder from which the start script loads plugin jars. */
  static final String FOLDER_PROPERTY = "echofield.plugins";

  /**
   * Name of the health check that reports broken plugins. No configured check can have this name.
   */
  private static final String CHECK_NAME = "plugin jars";

  static final String PROVIDERS = "META-INF/services/" + SwarmPlugin.class.getName();
  private static final int REASON_CHARACTERS_MAX = 200;

  /** Guice's message about two checks or handlers with one name. */
  private static final Pattern DUPLICATE_KEY = Pattern.compile("Duplicate key (\"[^\"]*\") found");

  private record Plugin(String jar, SwarmPlugin plugin, List<Action> actions) {}

  private record PluginModule(String jar, Module module) {}

  private final List<Plugin> plugins = new ArrayList<>();

  /** The reason why each skipped jar failed, by jar name. */
  private final SortedMap<String, String> errorByJar = new TreeMap<>();

  private Plugins() {}

  /** Returns whether the class path contains any plugin, without loading one. */
  public static boolean areInstalled() {
    return loader().getResource(PROVIDERS) != null;
  }

  static ClassLoader loader() {
    return Optional.ofNullable(Thread.currentThread().getContextClassLoader())
        .orElseGet(ClassLoader::getSystemClassLoader);
  }

  /** Loads the plugins on the class path. This is slow. */
  public static Plugins find() {
    Plugins found = new Plugins();
    Optional.ofNullable(System.getProperty(FOLDER_PROPERTY))
        .map(Path::of)
        .ifPresent(found::checkJarsReadable);
    ClassLoader loader = loader();
    Set<String> loaded = new HashSet<>();
    if (!hasThirdPartyJars()) {
      return found;
    }
    try {
      for (URL providers : Collections.list(loader.getResources(PROVIDERS))) {
        String jar = jar(providers);
        for (String name : found.attempt(jar, () -> providerNames(providers)).orElse(List.of())) {
          if (loaded.add(name)) {
            found.attempt(jar, () -> load(jar, name, loader)).ifPresent(found.plugins::add);
          }
        }
      }
    } catch (IOException e) {
      found.errorByJar.put("class path", reason(e));
    }
    return found;
  }

  /**
   * Whether the class path has more than the program's own jars. Scanning all of those costs 1.5
   * MB, since Java keeps a list of what is in each jar that it ever opened.
   */
  private static boolean hasThirdPartyJars() {
    String home = System.getProperty("echofield.home");
    return home == null
        || Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .anyMatch(entry -> !entry.isEmpty() && !entry.startsWith(home));
  }

  /** Records the unreadable jars in a folder, which Java would skip silently. */
  private void checkJarsReadable(Path folder) {
    try (DirectoryStream<Path> jars = Files.newDirectoryStream(folder, "*.jar")) {
      for (Path jar : jars) {
        attempt(
            jar.getFileName().toString(),
            () -> {
              new JarFile(jar.toFile()).close();
              return jar;
            });
      }
    } catch (IOException e) {
      errorByJar.put(folder.toString(), reason(e));
    }
  }

  /** The file or folder that holds a list of providers. */
  private static String jar(URL providers) {
    String place = providers.getPath().replaceFirst("!?/" + PROVIDERS + "$", "");
    return place.substring(place.lastIndexOf('/') + 1);
  }

  private static List<String> providerNames(URL providers) throws IOException {
    try (InputStream in = providers.openStream()) {
      return FileText.read(in.readAllBytes())
          .lines()
          .map(line -> line.replaceFirst("#.*", "").strip())
          .filter(line -> !line.isEmpty())
          .toList();
    }
  }

  private static Plugin load(String jar, String name, ClassLoader loader)
      throws ReflectiveOperationException {
    Object made = Class.forName(name, true, loader).getConstructor().newInstance();
    SwarmPlugin plugin = (SwarmPlugin) made;
    return new Plugin(jar, plugin, List.copyOf(plugin.actions()));
  }

  /** Whether a jar may add checks that the configuration does not name. */
  public boolean hasAny() {
    return !plugins.isEmpty() || !errorByJar.isEmpty();
  }

  /** Returns the plugins' actions, which tasks and configured rules may use. */
  public List<Action> actions() {
    return plugins.stream().flatMap(plugin -> plugin.actions().stream()).toList();
  }

  public Optional<Action> action(ActionName name) {
    return actions().stream().filter(action -> action.name().equals(name)).findFirst();
  }

  /**
   * Builds an object from the modules of all compatible plugins.
   *
   * @param known the actions that exist without plugins
   * @param validator validates modules without building anything; throws Guice's exception if a
   *     plugin conflicts with earlier ones
   * @param factory builds the object from the modules; called again without a plugin that fails
   *     only at this stage
   */
  public <T> T build(
      List<Action> known, Consumer<List<Module>> validator, Function<List<Module>, T> factory) {
    List<PluginModule> compatible = compatibleModules(known, validator);
    try {
      return factory.apply(modules(compatible));
    } catch (CreationException | ProvisionException | LinkageError e) {
      if (compatible.isEmpty()) {
        throw e;
      }
      return buildWithoutFailing(compatible, e, factory);
    }
  }

  /**
   * Builds the object without the failing plugin, or without any plugin if omitting one is not
   * enough.
   */
  private <T> T buildWithoutFailing(
      List<PluginModule> compatible, Throwable failure, Function<List<Module>, T> factory) {
    for (PluginModule one : compatible) {
      try {
        T made =
            factory.apply(
                modules(compatible.stream().filter(other -> !other.equals(one)).toList()));
        skip(one.jar(), failure);
        return made;
      } catch (CreationException | ProvisionException | LinkageError e) {
        // The build also fails without this plugin, so try omitting the next one.
      }
    }
    compatible.forEach(one -> skip(one.jar(), failure));
    return factory.apply(modules(List.of()));
  }

  private List<PluginModule> compatibleModules(
      List<Action> known, Consumer<List<Module>> validator) {
    Set<ActionName> names = known.stream().map(Action::name).collect(Collectors.toSet());
    List<PluginModule> compatible = new ArrayList<>();
    for (Plugin plugin : plugins) {
      attempt(
              plugin.jar(),
              () -> {
                PluginModule next = new PluginModule(plugin.jar(), module(plugin, names));
                validator.accept(
                    modules(Stream.concat(compatible.stream(), Stream.of(next)).toList()));
                return next;
              })
          .ifPresent(next -> {
            compatible.add(next);
            plugin.actions().forEach(action -> names.add(action.name()));
          });
    }
    return compatible;
  }

  /**
   * Returns a recorded copy of the plugin's module, so that its side effects happen once and not at
   * each validation.
   */
  private static Module module(Plugin plugin, Set<ActionName> taken) {
    for (Action action : plugin.actions()) {
      if (taken.contains(action.name())) {
        throw new IllegalArgumentException("action " + action.name() + " already exists");
      }
    }
    Module actions =
        binder -> {
          Multibinder<Action> set = Multibinder.newSetBinder(binder, Action.class);
          plugin.actions().forEach(action -> set.addBinding().toInstance(action));
        };
    return Elements.getModule(
        Elements.getElements(Stage.PRODUCTION, plugin.plugin().module(), actions));
  }

  private List<Module> modules(List<PluginModule> compatible) {
    List<Module> modules = new ArrayList<>(compatible.stream().map(PluginModule::module).toList());
    if (hasAny()) {
      modules.add(this::bindHealthCheck);
    }
    return modules;
  }

  private void bindHealthCheck(Binder binder) {
    HealthCheck check = deadline -> checkHealth();
    MapBinder.newMapBinder(binder, String.class, HealthCheck.class)
        .addBinding(CHECK_NAME)
        .toInstance(check);
  }

  private List<Reading> checkHealth() throws CheckException {
    if (errorByJar.isEmpty()) {
      return List.of();
    }
    throw new CheckException(String.join("; ", describeSkipped()));
  }

  /** One line for each jar that was left out. */
  public List<String> describeSkipped() {
    return errorByJar.entrySet().stream()
        .map(jar -> jar.getKey() + " is left out: " + jar.getValue())
        .toList();
  }

  /**
   * Runs a loading step for a jar. If the step fails, marks the jar as skipped and returns empty.
   */
  private <T> Optional<T> attempt(String jar, Callable<T> work) {
    try {
      return Optional.of(work.call());
    } catch (Exception | LinkageError e) {
      skip(jar, e);
      return Optional.empty();
    }
  }

  private void skip(String jar, Throwable cause) {
    errorByJar.put(jar, reason(cause));
  }

  /** Returns a one-line description of a failure, unwrapping Guice errors. */
  public static String reason(Throwable thrown) {
    String text;
    switch (thrown) {
      case CreationException guice ->
          text = guice.getErrorMessages().iterator().next().getMessage();
      case ProvisionException guice ->
          text = guice.getErrorMessages().iterator().next().getMessage();
      case InvocationTargetException made -> {
        return reason(made.getCause());
      }
      case ClassNotFoundException _ -> text = "it has no class " + thrown.getMessage();
      case IllegalArgumentException _ when thrown.getMessage() != null ->
          text = thrown.getMessage();
      default -> text = thrown.getClass().getSimpleName() + ": " + thrown.getMessage();
    }
    Matcher duplicate = DUPLICATE_KEY.matcher(text);
    if (duplicate.lookingAt()) {
      text = "duplicate check or handler " + duplicate.group(1);
    }
    String first = text.strip().lines().findFirst().orElse("no reason given");
    return first.substring(0, Math.min(REASON_CHARACTERS_MAX, first.length()));
  }
}
