package io.echofield.swarmkit.tools.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.mapdb.DB;
import org.mapdb.DBMaker;
import org.mapdb.Serializer;

/** The jars that {@code LibraryPacker} has rewritten, as they are shipped. */
@Needs.Time
@Gate
class PackedLibrariesIT extends InLab {
  @Test
  void everyRewrittenClassPassesTheVerifier() throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-cp"));
    command.add(lab.home() + "/lib/*:" + Path.of(testClasses().toURI()));
    command.add(Initialiser.class.getName());
    for (Path jar : jars("{eclipse-collections,mapdb,picocli,javax.inject}-*")) {
      entries(jar).stream()
          .filter(name -> name.endsWith(".class") && !name.startsWith("META-INF/"))
          .forEach(name -> command.add(name.replaceFirst("\\.class$", "").replace('/', '.')));
    }

    var result = lab.runProgram(command);

    assertThat(result.exit()).as(result.err()).isZero();
  }

  @Test
  void mapDbSharesItsFilesWithTheOriginalLibrary() throws Exception {
    Path file = folder.resolve("maps.db");
    List<URL> classPath = new ArrayList<>(List.of(testClasses()));
    for (Path jar : jars("*.jar")) {
      classPath.add(jar.toUri().toURL());
    }

    assertThat(MapUser.grow(file)).containsExactly(999, 999);
    try (URLClassLoader shipped =
        new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      Class<?> user = shipped.loadClass(MapUser.class.getName());
      assertThat(user.getMethod("grow", Path.class).invoke(null, file))
          .isEqualTo(List.of(1_998, 1_998));
    }
    assertThat(MapUser.grow(file)).containsExactly(2_997, 2_997);
  }

  @Test
  void eclipseCollectionsKeepsItsLicencesAndHidesNoCopyOfAPlugin() throws IOException {
    List<Path> jars = jars("eclipse-collections-*");

    assertThat(jars).hasSize(2);
    for (Path jar : jars) {
      assertThat(entries(jar))
          .contains("LICENSE-EDL-1.0.txt", "LICENSE-EPL-1.0.txt")
          .noneMatch(name -> name.matches("(META-INF/services/)?org.eclipse.*"));
    }
  }

  /** A further user of that library must become a root in {@code LibraryPacker}. */
  @Test
  void noOtherJarNeedsTheOriginalEclipseCollections() throws IOException {
    try (Stream<Path> files = Files.walk(lab.home().resolve("lib"), 2)) {
      for (Path jar : files.toList()) {
        // MapDB still has the old names in strings that the Kotlin compiler has left.
        if (jar.getFileName().toString().matches("(?!mapdb-).*\\.jar")) {
          assertThat(entriesWith("org/eclipse/collections/", jar)).as("%s", jar).isEmpty();
        }
      }
    }
  }

  private static List<String> entriesWith(String text, Path jar) throws IOException {
    List<String> names = new ArrayList<>();
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : zip.stream().toList()) {
        byte[] bytes = zip.getInputStream(entry).readAllBytes();
        if (new String(bytes, StandardCharsets.ISO_8859_1).contains(text)) {
          names.add(entry.getName());
        }
      }
    }
    return names;
  }

  private static URL testClasses() {
    return PackedLibrariesIT.class.getProtectionDomain().getCodeSource().getLocation();
  }

  private List<Path> jars(String glob) throws IOException {
    List<Path> jars = new ArrayList<>();
    try (DirectoryStream<Path> found = Files.newDirectoryStream(lab.home().resolve("lib"), glob)) {
      found.forEach(jars::add);
    }
    return jars;
  }

  private static List<String> entries(Path jar) throws IOException {
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      return zip.stream().map(ZipEntry::getName).toList();
    }
  }

  /** Initialises the named classes. It needs a process, because the JVMs of tests do not verify. */
  public static final class Initialiser {
    private Initialiser() {}

    public static void main(String[] names) throws ClassNotFoundException {
      for (String name : names) {
        Class.forName(name);
      }
    }
  }

  /** Uses more of MapDB than the store does: hash maps, removals and transactions. */
  public static final class MapUser {
    private MapUser() {}

    /** Adds 999 keys to each of two maps, and returns their sizes. */
    public static List<Integer> grow(Path file) {
      try (DB db = DBMaker.fileDB(file.toFile()).fileMmapEnable().transactionEnable().make()) {
        List<Integer> sizes =
            List.of(
                addKeys(db.treeMap("tree", Serializer.INTEGER, Serializer.STRING).createOrOpen()),
                addKeys(db.hashMap("hash", Serializer.INTEGER, Serializer.STRING).createOrOpen()));
        db.commit();
        return sizes;
      }
    }

    private static int addKeys(Map<Integer, String> map) {
      int first = map.size();
      for (int key = first; key <= first + 999; key++) {
        map.put(key, "value " + key);
      }
      map.remove(first + 999);
      return List.copyOf(map.values()).size();
    }
  }
}
