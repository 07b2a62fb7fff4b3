package io.echofield.swarmkit.tools.it.harness;

import io.echofield.swarmkit.testing.IdleTimeout;
import java.io.File;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A JVM that runs the commands of one {@link Lab} one after the other, because most of a command's
 * time goes into starting Java. The real launcher starts it, so it has the flags, class archive,
 * environment and working directory of a command. For one thread at a time.
 */
final class CommandJvm implements AutoCloseable {
  /** The launcher gives these commands other flags, or they end their process themselves. */
  private static final List<String> NEED_A_PROCESS =
      List.of("agent run", "agent once", "broker run", "demo", "bench", "sim", "crash-test");

  private static final int POLL_MILLIS = 200;

  private final Path out;
  private final Path err;
  private final Process process;
  private final Socket socket;

  /** Starts the JVM of a builder that would start the launcher without arguments. */
  CommandJvm(ProcessBuilder launcher, Path home) throws IOException {
    Path folder = launcher.directory().toPath();
    out = Files.createTempFile(folder, "out", "");
    err = Files.createTempFile(folder, "err", "");
    launcher.redirectOutput(ProcessBuilder.Redirect.appendTo(out.toFile()));
    launcher.redirectError(ProcessBuilder.Redirect.appendTo(err.toFile()));
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      // These words precede the launcher's own main class, which so becomes a mere argument.
      String words =
          "-cp \"%s\" %s %s"
              .formatted(classPath(home), CommandLoop.class.getName(), server.getLocalPort());
      Path file = Files.writeString(Files.createTempFile(folder, "java", ""), words);
      launcher.environment().merge("ECHOFIELD_JAVA_OPTS", " @" + file, String::concat);
      process = launcher.start();
      socket = accept(server);
      // A command may start the launcher again, also as another user; that one must run as usual.
      Files.writeString(file, "");
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    }
    socket.setSoTimeout(POLL_MILLIS);
    socket.setTcpNoDelay(true);
  }

  /** Returns whether a command behaves here as in a process of its own. */
  static boolean canRun(String... arguments) {
    String line = " " + String.join(" ", arguments) + " ";
    return NEED_A_PROCESS.stream().noneMatch(words -> line.contains(" " + words + " "));
  }

  /** Runs a command. Afterwards the JVM may have ended; see {@link CommandLoop}. */
  Lab.Result run(Duration idleMax, String... arguments) throws IOException, InterruptedException {
    ObjectOutputStream request = new ObjectOutputStream(socket.getOutputStream());
    request.writeObject(arguments);
    request.flush();
    IdleTimeout timeout = new IdleTimeout(idleMax);
    while (!timeout.hasExpired()) {
      int exit;
      try {
        exit = socket.getInputStream().read();
      } catch (SocketTimeoutException stillRunning) {
        continue;
      } catch (SocketException reset) {
        exit = -1;
      }
      return new Lab.Result(exit < 0 ? process.waitFor() : exit, take(out), take(err));
    }
    close();
    throw new AssertionError(List.of(arguments) + " did not end: " + take(out) + take(err));
  }

  boolean isAlive() {
    return process.isAlive();
  }

  long pid() {
    return process.pid();
  }

  @Override
  public void close() throws IOException {
    process.destroyForcibly().onExit().join();
    socket.close();
  }

  private Socket accept(ServerSocket server) throws IOException {
    server.setSoTimeout(POLL_MILLIS);
    IdleTimeout timeout = new IdleTimeout(Lab.START_MAX);
    while (true) {
      try {
        return server.accept();
      } catch (SocketTimeoutException notYet) {
        if (!process.isAlive() || timeout.hasExpired()) {
          process.destroyForcibly();
          throw new AssertionError("the JVM for commands did not start: " + take(err), notYet);
        }
      }
    }
  }

  /** Returns what was written to a file, and empties it. */
  private static String take(Path file) throws IOException {
    String text = Files.readString(file);
    Files.writeString(file, "");
    return text;
  }

  /** The jars come first and in the launcher's order, or the class archive would not fit. */
  private static String classPath(Path home) throws IOException {
    try (Stream<Path> files = Files.list(home.toRealPath().resolve("lib"))) {
      Path loop =
          Path.of(CommandLoop.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      Stream<String> jars = files.map(Path::toString).filter(name -> name.endsWith(".jar"));
      return Stream.concat(jars.sorted(), Stream.of(loop.toString()))
          .collect(Collectors.joining(File.pathSeparator));
    } catch (URISyntaxException e) {
      throw new IOException(e);
    }
  }
}
