package io.echofield.swarmkit.app.plugins;

import io.echofield.swarmkit.core.text.Texts;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds plugins that use a class which only earlier releases had. Java notices that only when the
 * code runs, so this reads the class files, and runs none of them.
 */
public final class MissingLibraries {
  /**
   * The libraries from which a release has removed classes. Other missing classes may be optional.
   */
  private static final Map<String, String> LIBRARY_BY_PACKAGE =
      Map.of(
          "org.eclipse.collections.", "Eclipse Collections 10.4.0",
          "ch.qos.logback.classic.", "Logback 1.5",
          "ch.qos.logback.core.", "Logback 1.5",
          "io.echofield.swarmkit.", "an earlier EchoField");

  private static final Pattern TYPE_IN_DESCRIPTOR = Pattern.compile("L([\\w/$]+)[;<]");
  private static final String CLASS = ".class";

  private MissingLibraries() {}

  /** Returns a sentence for each such plugin in the launcher's plugin folder. */
  public static List<String> find() {
    String folder = System.getProperty(Plugins.FOLDER_PROPERTY);
    return folder == null ? List.of() : find(Path.of(folder), Plugins.loader());
  }

  static List<String> find(Path folder, ClassLoader loader) {
    Set<String> installed = new HashSet<>();
    Map<String, List<String>> classesByPlugin = new TreeMap<>();
    File[] jars = folder.toFile().listFiles((parent, name) -> name.endsWith(".jar"));
    for (File file : jars == null ? new File[0] : jars) {
      try (JarFile jar = new JarFile(file)) {
        List<String> classes =
            jar.stream().map(JarEntry::getName).filter(name -> name.endsWith(CLASS)).toList();
        installed.addAll(classes);
        if (jar.getEntry(Plugins.PROVIDERS) != null) {
          classesByPlugin.put(file.getName(), classes);
        }
      } catch (IOException e) {
        // No release can load this jar, and the agent reports it.
      }
    }
    List<String> found = new ArrayList<>();
    classesByPlugin.forEach((jar, classes) ->
        missingClassByLibrary(classes, installed, loader)
            .forEach((library, file) ->
                found.add(
                    Texts.format(
                        "the plugin %s needs %s: this version lacks the class %s",
                        jar, library, file.replace(CLASS, "").replace('/', '.')))));
    return found;
  }

  /** Follows the references of a plugin's classes through the jars beside it. */
  private static Map<String, String> missingClassByLibrary(
      List<String> classes, Set<String> installed, ClassLoader loader) {
    Map<String, String> missing = new TreeMap<>();
    Set<String> seen = new HashSet<>(classes);
    Deque<String> unread = new ArrayDeque<>(classes);
    while (!unread.isEmpty()) {
      String file = unread.remove();
      if (installed.contains(file)) {
        references(file, loader).stream()
            .map(name -> name + CLASS)
            .filter(seen::add)
            .forEach(unread::add);
      } else {
        LIBRARY_BY_PACKAGE.forEach((prefix, library) -> {
          if (file.replace('/', '.').startsWith(prefix) && loader.getResource(file) == null) {
            missing.putIfAbsent(library, file);
          }
        });
      }
    }
    return missing;
  }

  /** Returns the classes that a class file names in its constant pool (JVM specification, 4.4). */
  private static List<String> references(String file, ClassLoader loader) {
    Map<Integer, String> strings = new HashMap<>();
    List<Integer> classNames = new ArrayList<>();
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(loader.getResourceAsStream(file)))) {
      in.skipNBytes(8);
      int count = in.readUnsignedShort();
      int index = 1;
      while (index < count) {
        int tag = in.readUnsignedByte();
        switch (tag) {
          case 1 -> strings.put(index, in.readUTF());
          case 7 -> classNames.add(in.readUnsignedShort());
          case 8, 16, 19, 20 -> in.skipNBytes(2);
          case 15 -> in.skipNBytes(3);
          case 5, 6 -> in.skipNBytes(8);
          default -> in.skipNBytes(4);
        }
        index += tag == 5 || tag == 6 ? 2 : 1;
      }
    } catch (IOException | SecurityException e) {
      return List.of(); // No release can load a damaged class.
    }
    return Stream.concat(
            classNames.stream().map(index -> strings.getOrDefault(index, "")),
            strings.values().stream()
                .flatMap(text -> TYPE_IN_DESCRIPTOR.matcher(text).results())
                .map(type -> type.group(1)))
        .toList();
  }
}
