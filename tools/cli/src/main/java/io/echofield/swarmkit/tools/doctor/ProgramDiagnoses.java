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
  public static Diagnosis checkJava() {
    String version = System.getProperty("java.version") + ", " + System.getProperty("java.home");
    return Diagnosis.ok("java", version);
  }

  /** Checks that the configured ports are free, for an agent that is not running. */
  public static List<Diagnosis> checkPorts(Settings settings) {
    Map<String, HostPort> addressByName = new LinkedHashMap<>();
    addressByName.put("http", settings.http());
    if (settings.broker().enabled()) {
      addressByName.put("broker", new HostPort(settings.broker().bind(), settings.broker().port()));
      settings
          .broker()
          .network()
          .ifPresent(address -> addressByName.put("broker for others", address));
    }
    settings.tools().page().ifPresent(address -> addressByName.put("page", address));
    List<Diagnosis> diagnoses = new ArrayList<>();
    addressByName.forEach((name, address) -> {
      if (address.port() != 0) {
        diagnoses.add(checkPort("port of " + name, address));
      }
    });
    return diagnoses;
  }

  /** Opens the port for a moment, as the agent would. */
  private static Diagnosis checkPort(String what, HostPort address) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(InetAddress.getByName(address.host()), address.port()));
      return Diagnosis.ok(what, address.port() + " is free");
    } catch (IOException e) {
      String user =
          PortUser.of(address.port())
              .filter(found -> found.pid() > 0)
              .map(found -> Texts.format(" by %s (pid %d)", found.program(), found.pid()))
              .orElse("");
      return Diagnosis.fix(
          what,
          address.port()
              + " cannot be opened"
              + (user.isEmpty() ? ": " + e.getMessage() : ": used" + user),
          "find the process that uses it, or choose another port",
          Texts.format("sudo ss -ltnp 'sport = :%d'", address.port()));
    }
  }
}
