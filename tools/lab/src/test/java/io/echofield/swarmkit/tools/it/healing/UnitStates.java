package io.echofield.swarmkit.tools.it.healing;

import io.echofield.swarmkit.check.host.LocalService;
import io.echofield.swarmkit.check.host.ServiceProbe;
import io.echofield.swarmkit.check.host.Target;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.machine.service.Service;
import io.echofield.swarmkit.machine.service.Services;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Prints how the agent judges the units that units.sh made, one a line. */
final class UnitStates {
  /** As the test kit's ample timeout; that class is not on the copy of the machine. */
  private static final long SECONDS_MAX = 600;

  private static final int POLLS_MAX = 400;
  private static final Path OLD = Path.of("/run/old.pid");

  private final Services services = new Services();

  private UnitStates() {}

  public static void main(String[] arguments) throws Exception {
    new UnitStates().print();
  }

  private void print() throws Exception {
    int polls = 0;
    Service loop = look("loop");
    while (polls++ < POLLS_MAX
        && (loop.state() != Service.State.FAILING || look("late").state() != Service.State.DOWN)) {
      // It is restarted as often.
      look("turns");
      TimeUnit.MILLISECONDS.sleep(50);
      loop = look("loop");
    }
    print("loop", loop);
    for (String unit :
        List.of(
            "turns", "gone", "late", "never", "well", "idle", "broken", "backup", "shut", "odd",
            "old")) {
      print(unit, look(unit));
    }
    print("idle", "tcp://127.0.0.1:7070");
    print("broken", "tcp://127.0.0.1:7071");
    run("systemctl", "stop", "well");
    print("stopped", look("well"));
    try {
      services.restart("shut", deadline());
    } catch (IOException e) {
      System.out.println("restart: " + e.getMessage());
    }
    killAndReplace();
    restartWithDependents();
  }

  private void restartWithDependents() throws Exception {
    restartVpn("with vpn");
    Path obstacle = Files.createFile(Path.of("/run/no-vpn"));
    restartVpn("without vpn");
    Files.delete(obstacle);
    restartVpn("with vpn again");
    // Nothing can start a transient unit that has stopped.
    run("systemd-run", "--quiet", "--unit=guest", "-p", "Requires=vpn.service", "sleep", "1000");
    restartVpn("with a guest");
    print("guest", look("guest"));
  }

  private void restartVpn(String title) throws Exception {
    String said;
    try {
      said = "done" + services.restart("vpn", deadline()).remark();
    } catch (IOException e) {
      said = "failed";
    }
    StringBuilder line = new StringBuilder(title + ": " + said);
    for (String unit : List.of("app", "app\\x2dlog", "wall")) {
      line.append(' ').append(look(unit).state());
    }
    System.out.println(line + ", spare " + look("spare").reason());
  }

  /** The number of a killed service becomes that of another program. */
  private void killAndReplace() throws Exception {
    run("pkill", "-KILL", "-F", OLD.toString());
    Process other = new ProcessBuilder("/bin/sleep", "1000").start();
    Files.writeString(OLD, other.pid() + "\n");
    print("killed", look("old"));
    Services.RestartResult restarted = services.restart("old", deadline());
    print("restarted", restarted.service());
    System.out.println("remark: " + restarted.remark() + ", other lives: " + other.isAlive());
  }

  private Service look(String name) throws IOException, InterruptedException {
    return services.status(name, deadline()).orElseThrow();
  }

  private static void print(String name, Service service) {
    System.out.println(name + ": " + service.state() + " " + service.reason());
  }

  /** Prints what a check finds that would connect to the service, and the state afterwards. */
  private void print(String name, String url) throws Exception {
    Target target =
        Target.parse(url)
            .fold(
                found -> found,
                reason -> {
                  throw new IllegalArgumentException(reason);
                });
    Findings found =
        new LocalService(name, new ServiceProbe.Answer(target), 0).check(name).look(deadline());
    System.out.println(
        "check: "
            + found.and(Findings.of(found.details())).readings().stream()
                .map(Reading::text)
                .collect(Collectors.joining(", ")));
    print("then " + name, look(name));
  }

  private static void run(String... command) throws IOException, InterruptedException {
    new ProcessBuilder(command).inheritIO().start().waitFor();
  }

  private static long deadline() {
    return System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS_MAX);
  }
}
