package io.echofield.swarmkit.app.settings.shared;

import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.app.settings.yaml.Section;
import io.echofield.swarmkit.app.settings.yaml.Yaml;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.feature.shared.SplitText;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.remedy.Orders;
import io.echofield.swarmkit.remedy.host.SharedScript;
import io.echofield.swarmkit.setting.Wording;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Reads {@code scripts}: the files that are sent with a shared configuration. */
public final class ScriptList {
  static final String KEY = "scripts";

  /**
   * Maximum number of scripts in a shared configuration. A node reports at most 64 actions to
   * others.
   */
  private static final int SCRIPTS_MAX = 16;

  private ScriptList() {}

  /**
   * A script in the list.
   *
   * @param name the action's name: the file name without its extension, with hyphens for
   *     underscores
   * @param path the path as written in the configuration
   */
  public record Script(ActionName name, String path, Origin origin) {}

  /** Returns the scripts that a shared configuration lists, ignoring any errors in it. */
  public static List<Script> parse(String source, String yaml) {
    return SharedReader.read(source, yaml, List.of(), ActionName::isLegal, new Faults()).scripts();
  }

  /**
   * Returns the YAML with script file names replaced by their action names, so that a schedule may
   * name a script with underscores as its file does.
   */
  public static String withActionNames(String yaml) {
    SplitText split = NewerKeys.split(yaml);
    String newer = split.newerLines();
    for (Script script : parse("", yaml)) {
      newer =
          newer.replaceAll(
              "(?<![\\w-])" + stem(script.path()) + "(?![\\w/-])", script.name().text());
    }
    return new SplitText(split.baseLines(), newer).original();
  }

  private static String stem(String path) {
    return path.replaceFirst(".*/", "").replaceFirst("\\.[a-z0-9]+$", "");
  }

  /**
   * Returns whether a configuration has the key {@code scripts} and is not obviously a machine's
   * own file.
   */
  public static boolean hasScriptsKey(String yaml) {
    List<String> keys =
        NewerKeys.entries(yaml, new Faults()).stream().map(Yaml.Entry::key).toList();
    return keys.contains(KEY) && !keys.contains("node_id") && !keys.contains("data_dir");
  }

  static List<Script> read(Section root) {
    Map<String, Script> scripts = new LinkedHashMap<>();
    for (Yaml item : root.items(KEY, SCRIPTS_MAX).map(SourcedValue::value).orElse(List.of())) {
      root.value(KEY, item, path -> parseScript(path, item.at(), scripts.keySet()))
          .map(SourcedValue::value)
          .ifPresent(script -> scripts.put(script.name().text(), script));
    }
    return List.copyOf(scripts.values());
  }

  private static Decoded<Script> parseScript(String path, Origin origin, Set<String> taken) {
    String name = stem(path).replace('_', '-');
    boolean builtIn =
        Orders.isBuiltIn(name)
            || ActionCatalog.builtIn("/").stream()
                .anyMatch(action -> action.name().text().equals(name));
    if (!ActionName.isLegal(name)) {
      return new Decoded.Rejected<>(
          Wording.quote(stem(path))
              + " is not a valid action name: up to 32 letters a-z, digits, - and _; rename"
              + " the file");
    }
    return builtIn || taken.contains(name)
        ? new Decoded.Rejected<>("action " + name + " already exists; rename the file")
        : new Decoded.Accepted<>(new Script(new ActionName(name), path, origin));
  }

  /** Checks the texts of the scripts before they are shared. */
  public static void check(
      List<Script> listed, Map<String, String> texts, Origin file, Faults faults) {
    Set<String> unlisted = new TreeSet<>(texts.keySet());
    for (Script script : listed) {
      unlisted.remove(script.name().text());
      String text = texts.getOrDefault(script.name().text(), "");
      if (text.isBlank() || text.contains("\0")) {
        faults.add(script.origin(), KEY + ": " + script.path() + " is empty, missing or not text");
      } else if (SharedScript.toAction(script.name(), text)
          instanceof Decoded.Rejected<Action> fault) {
        faults.add(Origin.file(script.path()), fault.reason());
      }
    }
    unlisted.forEach(name -> faults.add(file, "does not name the script " + name));
  }
}
