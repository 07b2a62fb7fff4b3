package io.echofield.swarmkit.broker.embed;

import io.echofield.swarmkit.machine.Signals;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Builds the command of the broker's child process: small memory settings, no secrets, and a
 * minimal environment.
 */
final class ChildCommand {
  /**
   * Main class of the child. Given as text, because referring to the class would load the broker.
   */
  static final String MAIN_CLASS = "io.echofield.swarmkit.broker.embed.BrokerMain";

  /** The argument with which the child stores nothing. */
  static final String IN_MEMORY = "in-memory";

  /**
   * Maximum heap of the child, which takes only what it needs. HiveMQ loads up to 6 MiB of large
   * messages for each subscriber; see {@link HeapLimit}.
   */
  static final int HEAP_MEBIBYTES_MAX = 160;

  /** Class path entry of the broker's jars, relative to a distribution's home. */
  private static final String BROKER_JARS = String.join(File.separator, "", "lib", "broker", "*");

  private static final int FINAL_FIELD_FLAG_SINCE = 26;
  private static final Set<String> INHERITED_VARIABLES =
      Set.of("PATH", "LANG", "LC_ALL", "TZ", "HOME", Signals.SUSPEND_VARIABLE);

  private ChildCommand() {}

  /**
   * Returns the class path of this JVM without plugins, whose libraries may not match the broker's.
   * Adds the broker's jars if the JVM was started from a distribution.
   */
  static String defaultClassPath() {
    String plugins = System.getProperty("echofield.plugins");
    String own =
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(entry -> plugins == null || !Path.of(entry).startsWith(plugins))
            .collect(Collectors.joining(File.pathSeparator));
    String home = System.getProperty("echofield.home");
    if (home == null) {
      return own;
    }
    String lib = home + File.separator + "lib" + File.separator;
    return String.join(File.pathSeparator, own, lib + "*", home + BROKER_JARS);
  }

  /** Whether the class path lacks the broker's jars, which are packaged separately. */
  static boolean lacksBroker(String classPath) {
    return Arrays.stream(classPath.split(File.pathSeparator))
        .filter(entry -> entry.endsWith(BROKER_JARS))
        .anyMatch(entry -> Files.notExists(Path.of(entry).getParent()));
  }

  static List<String> arguments(String classPath, BrokerFolders folders, int javaVersion) {
    List<String> arguments = new ArrayList<>();
    Path own = Path.of(System.getProperty("java.home"), "bin", "java");
    // An update may remove this JVM's folder. The launcher's symbolic link then points to the new
    // JVM.
    boolean javaRemoved = !Files.isExecutable(own);
    arguments.add(javaRemoved ? System.getProperty("echofield.java", "java") : own.toString());
    arguments.addAll(
        List.of(
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Xshare:auto",
            "-XX:-UsePerfData",
            "-Xss256k",
            // A thread of Java would wake 240 times a minute to look for work.
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:AsyncDeflationInterval=10000",
            // Start with the heap that an idle broker needs, because each increase costs a full
            // collection.
            "-XX:InitialHeapSize=24m",
            "-XX:MinHeapSize=8m",
            "-Xmn6m",
            "-Xmx" + HEAP_MEBIBYTES_MAX + "m",
            // Return free memory to the system, also that outside the heap.
            "-XX:MinHeapFreeRatio=5",
            "-XX:MaxHeapFreeRatio=15",
            "-XX:-ShrinkHeapInSteps",
            "-XX:TrimNativeHeapInterval=10000",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:ErrorFile=" + folders.temporary().resolve("hs_err.log"),
            // The store's cache defaults to 60 % of the heap, too much to restart with 25 MB of
            // messages. It does not start with less than 5 %.
            "-Dexodus.memoryUsagePercentage=5",
            "-Dio.netty.allocator.numDirectArenas=1",
            "-Dio.netty.allocator.numHeapArenas=1",
            // Netty's two arenas allocate chunks of 512 KiB instead of 4 MiB.
            "-Dio.netty.allocator.maxOrder=6",
            "-Dguice_bytecode_gen_option=DISABLED",
            "-Dguice_include_stack_traces=OFF",
            // The broker checks no certificates, so it need not load the system trust store.
            "-Djavax.net.ssl.trustStore=NONE",
            // The default launch mechanism needs a helper program, which an update of Java makes
            // unusable.
            "-Djdk.lang.Process.launchMechanism=FORK",
            "-Djava.awt.headless=true",
            // Native libraries are unpacked here, and the next start deletes those of a killed
            // child.
            "-Djava.io.tmpdir=" + folders.temporary(),
            "-Djna.tmpdir=" + folders.temporary(),
            "-Dstdout.encoding=UTF-8",
            "-Dstderr.encoding=UTF-8",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow"));
    if (!javaRemoved && javaVersion >= FINAL_FIELD_FLAG_SINCE) {
      arguments.add("--enable-final-field-mutation=ALL-UNNAMED");
    }
    arguments.addAll(List.of("-cp", classPath, MAIN_CLASS));
    return arguments;
  }

  /**
   * Removes all variables that a JVM does not need. The broker would read settings from some of
   * them.
   */
  static void cleanEnvironment(Map<String, String> environment) {
    environment.keySet().retainAll(INHERITED_VARIABLES);
    // glibc's default of 8 arenas per core wastes memory for a broker of this size.
    environment.put("MALLOC_ARENA_MAX", "2");
  }
}
