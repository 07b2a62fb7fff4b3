package io.echofield.swarmkit.link.meshtastic;

import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.machine.ThisUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Opens a serial port of Linux through a shell and two {@code cat}s, which end with this process.
 *
 * <p>Java cannot open the port directly: it lacks {@code O_NOCTTY}, so the port would become the
 * terminal of a service, and unplugging the radio would end the node by SIGHUP.
 */
final class SerialPort {
  private static final int EXIT_LOCKED = 11;
  private static final int EXIT_NO_TERMINAL = 12;
  private static final int EXIT_NO_PROGRAM = 13;
  private static final long OPEN_TIMEOUT_MILLIS = 10_000;
  private static final long POLL_MILLIS = 20;
  private static final long STOP_TIMEOUT_MILLIS = 500;

  /**
   * The shell script that opens the port and relays its data. The port is opened for reading first,
   * which creates no file if it has just vanished. The {@code meshtastic} command takes the same
   * lock. Without {@code hupcl}, closing the port does not make the next opening restart an ESP32.
   * {@code -drain}, which only GNU has, does not wait for a radio that reads nothing.
   */
  private static final String SCRIPT =
      """
      trap '' INT HUP
      for program in flock stty cat; do command -v $program >/dev/null || exit 13; done
      exec 3<"$1" 4>/proc/self/fd/3
      flock -n 3 || exit 11
      set -- 115200 raw -echo -hupcl clocal -crtscts cs8 -cstopb min 1 time 0
      stty -drain "$@" <&3 || stty "$@" <&3 || exit 12
      echo
      cat <&3 &
      exec >&4
      cat
      kill $!
      """;

  private SerialPort() {}

  static RadioPort open(Path device) throws IOException, InterruptedException {
    check(device);
    ProcessBuilder builder =
        new ProcessBuilder("/bin/sh", "-c", SCRIPT, "radio", device.toString());
    builder.environment().clear();
    builder
        .environment()
        .put("PATH", "/usr/bin:/bin:" + System.getenv().getOrDefault("PATH", "/usr/sbin"));
    Process shell = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
    long endMono = LinkThread.monoMillis() + OPEN_TIMEOUT_MILLIS;
    boolean waiting = true;
    while (waiting && shell.getInputStream().available() == 0) {
      waiting =
          !shell.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS) && LinkThread.monoMillis() < endMono;
    }
    if (!waiting || shell.getInputStream().read() < 0) {
      stop(shell);
      throw fault(device, shell.isAlive() ? 1 : shell.exitValue());
    }
    return new RadioPort(
        device.toString(),
        "--port " + device,
        shell.getInputStream(),
        shell.getOutputStream(),
        () -> stop(shell));
  }

  private static void check(Path device) throws IOException {
    if (!Files.exists(device)) {
      throw RadioFault.absent("there is no " + device, "plug the radio in, or name its port");
    }
    PosixFileAttributes file = Files.readAttributes(device, PosixFileAttributes.class);
    if (!file.isOther()) {
      throw fault(device, EXIT_NO_TERMINAL);
    } else if (!Files.isReadable(device) || !Files.isWritable(device)) {
      String user = ThisUser.name();
      String group = file.group().getName();
      throw new RadioFault(
          user + " may not open " + device,
          group.equals("root") || !file.permissions().contains(PosixFilePermission.GROUP_WRITE)
              ? "add a udev rule that gives a group of " + user + " access"
              : "sudo usermod -aG "
                  + group
                  + " "
                  + user
                  + "; then log in again, or restart the service");
    }
  }

  private static RadioFault fault(Path device, int exit) {
    return switch (exit) {
      case EXIT_LOCKED ->
          new RadioFault("another program uses the radio at " + device, "stop that program");
      case EXIT_NO_TERMINAL ->
          new RadioFault(device + " is not a serial port", "name one like /dev/ttyACM0");
      case EXIT_NO_PROGRAM ->
          new RadioFault("flock, stty or cat is missing", "install util-linux and coreutils");
      default ->
          new RadioFault(
              device + " cannot be opened",
              "stop other programs that use it, or plug the radio in again");
    };
  }

  /** Stops the shell, after a short wait for the last bytes to reach the radio. */
  private static void stop(Process shell) {
    List<ProcessHandle> cats = shell.descendants().toList();
    try {
      shell.getOutputStream().close();
      var _ = shell.waitFor(STOP_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    } catch (IOException e) {
      // The shell has already exited.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    cats.forEach(ProcessHandle::destroyForcibly);
    shell.destroyForcibly();
  }
}
