package io.echofield.swarmkit.tools.doctor;

import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.network.PortUser;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks the Java that runs this program, and the ports that an agent would use. */
public final class ProgramDiagnoses {

  private ProgramDiagnoses() {}

  /**
   * Reports the Java version in use. Always OK, because an unsupported version could not have
   * loaded this class.
   */
  public static Diagnosis java() {
    String version = System.getProperty("java.version") + ", " + System.getProperty("java.home");
    return Diagnosis.ok("java", version);
  }

  /** Checks that the configured ports are free, for an agent that is not running. */
  public static List<Diagnosis> ports(Settings settings) {
    Map<String, HostPort> wanted = new LinkedHashMap<>();
    wanted.put("http", settings.http());
    if (settings.broker().enabled()) {
      wanted.put("broker", new HostPort(settings.broker().bind(), settings.broker().port()));
      settings.broker().network().ifPresent(at -> wanted.put("broker for others", at));
    }
    settings.tools().page().ifPresent(at -> wanted.put("page", at));
    List<Diagnosis> exams = new ArrayList<>();
    wanted.forEach(
        (name, at) -> {
          if (at.port() != 0) {
            exams.add(port("port of " + name, at));
          }
        });
    return exams;
  }

  /** Opens the port for a moment, as the agent would. */
  private static Diagnosis port(String what, HostPort at) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(InetAddress.getByName(at.host()), at.port()));
      return Diagnosis.ok(what, at.port() + " is free");
    } catch (IOException e) {
      String user =
          PortUser.of(at.port())
              .filter(found -> found.pid() > 0)
              .map(found -> Texts.format(" by %s (pid %d)", found.program(), found.pid()))
              .orElse("");
      return Diagnosis.fix(
          what,
          at.port()
              + " cannot be opened"
              + (user.isEmpty() ? ": " + e.getMessage() : ": used" + user),
          "find the process that uses it, or choose another port",
          Texts.format("sudo ss -ltnp 'sport = :%d'", at.port()));
    }
  }
}
