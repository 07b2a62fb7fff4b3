package io.echofield.swarmkit.remedy.host;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.machine.RootFiles;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.machine.process.Program;
import io.echofield.swarmkit.machine.process.ScriptHead;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.Orders;
import io.echofield.swarmkit.remedy.RiskClass;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A folder of scripts. Each executable defines an action named after the file, with {@code _}
 * replaced by {@code -}.
 *
 * <p>On an installed node, the scripts, their parent folders and all link targets must be writable
 * only by root, so that nobody else can replace a script after it was checked. Other script folders
 * may also be writable by the node's user.
 *
 * @param path the folder's absolute path
 */
public record ScriptFolder(Path path) {
  /**
   * Maximum number of scripts, which is as many as a node can report to its peers. Further files
   * are ignored.
   */
  static final int FILES_MAX = 64;

  private static final int NAME_BYTES_MAX = 64;
  private static final int GROUP_OR_OTHERS_WRITE = 0022;
  private static final int ANY_EXECUTE = 0111;

  /** Matches files to ignore: hidden files, editor backups and READMEs. */
  private static final Pattern IGNORED = Pattern.compile("(?s)\\..*|.*~|README.*");

  /**
   * The content of the folder.
   *
   * @param faults errors by script name, see {@link Orders#errorByScript}; an error of the folder
   *     itself has the empty name
   */
  public record Contents(List<Action> scripts, SortedMap<String, String> faults) {}

  /**
   * Reads the scripts in the folder. A missing folder is treated as empty.
   *
   * @param isNameTaken whether another action has the name of this script
   */
  public Contents read(Predicate<Path> isNameTaken) {
    Contents found = new Contents(new ArrayList<>(), new TreeMap<>());
    List<Path> files;
    try {
      files = files();
    } catch (IOException e) {
      found.faults().put("", unreadableMessage(path));
      return found;
    }
    if (files.size() > FILES_MAX) {
      found.faults().put("", path + " has more than " + FILES_MAX + " files; remove some");
    }
    Set<String> names = new HashSet<>();
    for (Path file : files.subList(0, Math.min(files.size(), FILES_MAX))) {
      // If two files map to the same action, the first wins; hyphens sort before underscores.
      boolean isFirst = ActionName.isLegal(actionOf(file)) && names.add(actionOf(file));
      String name =
          isFirst ? actionOf(file) : OneLine.of(file.getFileName().toString(), NAME_BYTES_MAX);
      try {
        found.scripts().add(loadScript(file, isNameTaken.or(any -> !isFirst)));
      } catch (AccessDeniedException e) {
        found.faults().put(name, OneLine.result(unreadableMessage(file)));
      } catch (IOException e) {
        found.faults().put(name, OneLine.result(String.valueOf(e.getMessage())));
      }
    }
    return found;
  }

  /** Derives an action name from a script's file name, without validating it. */
  public static String actionOf(Path file) {
    return file.getFileName().toString().replace('_', '-');
  }

  /** Returns the script file for an action name, treating {@code _} as {@code -}. */
  public Optional<Path> find(String name) {
    try {
      return files().stream().filter(file -> actionOf(file).equals(name)).findFirst();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private List<Path> files() throws IOException {
    if (!path.toFile().exists()) {
      return List.of(); // The folder is usually missing, so avoid the cost of an exception.
    }
    return FolderListing.of(path).stream()
        .filter(file -> !IGNORED.matcher(file.getFileName().toString()).matches())
        .toList();
  }

  private boolean isSystemFolder() {
    return path.toString().equals(Orders.FOLDER);
  }

  private static String unreadableMessage(Path file) {
    return ThisUser.name()
        + " cannot read "
        + file
        + "; type: "
        + ThisUser.chmodCommand("a+rx", file);
  }

  private Action loadScript(Path file, Predicate<Path> isNameTaken) throws IOException {
    String name = actionOf(file);
    if (!ActionName.isLegal(name)) {
      throw new IOException(
          file
              + ": a name has up to 32 letters a-z, digits, - and _; rename it"
              + suggestName(name));
    } else if (Orders.isBuiltIn(name) || isNameTaken.test(file)) {
      throw new IOException(file + ": there is an action " + name + " already; rename the script");
    }
    checkPermissions(file);
    ScriptHeader header = header(file);
    Map<String, String> fixed = new TreeMap<>();
    fixed.put(ScriptHandler.FILE, file.toString());
    fixed.put(ScriptHandler.TIMEOUT, Long.toString(header.timeoutMillis()));
    if (header.asRoot() && !isSystemFolder() && !ThisUser.isRoot()) {
      throw new IOException(
          file + ": `# as: root` works only in " + Orders.FOLDER + "; remove that line");
    } else if (header.asRoot()) {
      Program.checkInterpreter(file);
      fixed.put(ProgramHandler.RUN_AS, ProgramHandler.ROOT);
    } else {
      Program.check(file.toString());
    }
    return Action.of(name, Orders.SCRIPT, RiskClass.R2, fixed, List.of())
        .withHelp(header.help().isEmpty() ? "runs a script" : header.help());
  }

  /** Returns " to NAME" with a valid name for the script, or an empty string if none is obvious. */
  private static String suggestName(String name) {
    String plain = name.replaceFirst("\\.[^.]*$", "").toLowerCase(Locale.ROOT);
    String hyphens = plain.replaceAll("[_. ]+", "-");
    return ActionName.isLegal(hyphens) ? " to " + hyphens : "";
  }

  private void checkPermissions(Path file) throws IOException {
    if (isSystemFolder()) {
      RootFiles.check(file);
    } else if ((mode(path) & GROUP_OR_OTHERS_WRITE) != 0) {
      throw new IOException(
          "others may change " + path + "; type: " + ThisUser.chmodCommand("go-w", path));
    }
    // Reading a pipe would block for ever.
    if (!Files.isRegularFile(file)) {
      throw new IOException(file + " is not a regular file; remove it");
    } else if ((mode(file) & ANY_EXECUTE) == 0) {
      throw new IOException(
          file + " is not executable; type: " + ThisUser.chmodCommand("a+rx", file));
    }
  }

  private static int mode(Path file) throws IOException {
    return (Integer) Files.getAttribute(file, "unix:mode");
  }

  private static String readPrefix(Path file, int chars) throws IOException {
    return ScriptHead.read(file, chars, ScriptHeader::containsCommand).orElse("");
  }

  private static ScriptHeader header(Path file) throws IOException {
    String text = readPrefix(file, ScriptHeader.INITIAL_READ_CHARS);
    if (!text.isEmpty() && !ScriptHeader.containsCommand(text)) {
      text = readPrefix(file, ScriptHeader.CHARS_MAX);
    }
    return Decoding.orThrow(ScriptHeader.read(text), why -> new IOException(file + ", " + why));
  }
}
