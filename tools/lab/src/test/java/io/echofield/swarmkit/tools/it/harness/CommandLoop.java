package io.echofield.swarmkit.tools.it.harness;

import io.echofield.swarmkit.machine.MachineZone;
import io.echofield.swarmkit.tools.cli.Logging;
import io.echofield.swarmkit.tools.cli.agent.LogLines;
import io.echofield.swarmkit.tools.cli.tree.CommandLineRun;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Logger;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * The main class of a {@link CommandJvm}: reads arguments from a socket, runs that command, and
 * answers with its exit code.
 *
 * <p>A command may rely on the end of its process to free what it holds. After such a command this
 * JVM exits with the command's code instead of answering.
 */
public final class CommandLoop {
  private CommandLoop() {}

  /** The first argument is the port on which the test listens. */
  public static void main(String[] arguments) throws IOException, ClassNotFoundException {
    MachineZone.followSystemZone();
    LogLines.install();
    System.setProperty("slf4j.provider", LogOfCurrentCommand.class.getName());
    // A process keeps no connection for the next command.
    System.setProperty("http.keepAlive", "false");
    int port = Integer.parseInt(arguments[0]);
    try (Socket test = new Socket(InetAddress.getLoopbackAddress(), port)) {
      Set<Thread> ownThreads = Thread.getAllStackTraces().keySet();
      Set<Path> ownFiles = filesInUse();
      while (true) {
        String[] command = (String[]) new ObjectInputStream(test.getInputStream()).readObject();
        Logging.setUp("warn", false);
        int exit = CommandLineRun.ofProcess(command);
        System.out.flush();
        System.err.flush();
        if (hasOtherThreads(ownThreads) || !ownFiles.containsAll(filesInUse())) {
          System.exit(exit);
        }
        test.getOutputStream().write(exit);
      }
    }
  }

  private static boolean hasOtherThreads(Set<Thread> own) {
    return Thread.getAllStackTraces().keySet().stream().anyMatch(thread -> !own.contains(thread));
  }

  /** Returns the open and the mapped files below the working directory; see proc(5). */
  private static Set<Path> filesInUse() throws IOException {
    Set<Path> files = new HashSet<>();
    try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
      for (Path descriptor : descriptors) {
        try {
          files.add(Files.readSymbolicLink(descriptor));
        } catch (NoSuchFileException e) {
          // It was closed meanwhile.
        }
      }
    }
    for (String line : Files.readAllLines(Path.of("/proc/self/maps"), StandardCharsets.UTF_8)) {
      if (line.contains(" /")) {
        files.add(Path.of(line.substring(line.indexOf(" /") + 1)));
      }
    }
    Path folder = Path.of("").toRealPath();
    files.removeIf(file -> !file.startsWith(folder));
    return files;
  }

  /** Logs as {@link LogLines} does, which would keep the log level of the first command. */
  public static final class LogOfCurrentCommand implements SLF4JServiceProvider {
    private final LogLines first = new LogLines();

    @Override
    public ILoggerFactory getLoggerFactory() {
      return name ->
          (Logger)
              Proxy.newProxyInstance(
                  Logger.class.getClassLoader(),
                  new Class<?>[] {Logger.class},
                  (proxy, method, values) ->
                      method.invoke(new LogLines().getLoggerFactory().getLogger(name), values));
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
      return first.getMarkerFactory();
    }

    @Override
    public MDCAdapter getMDCAdapter() {
      return first.getMDCAdapter();
    }

    @Override
    public String getRequestedApiVersion() {
      return first.getRequestedApiVersion();
    }

    @Override
    public void initialize() {}
  }
}
