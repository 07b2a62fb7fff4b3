package io.echofield.swarmkit.machine.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests a real interface in a separate network namespace, which a second JVM enters. */
@Needs.Root
@Needs.Tools
class InterfacesIT {
  private static final String NETWORK =
      """
      mount -t sysfs sysfs /sys
      ip link add a0 type veth peer name b0
      ip addr add 10.9.0.1/24 dev a0
      ip link set b0 up
      ip link set a0 up
      ip -6 addr add fd00::1/64 dev a0 nodad
      ip route add default via 10.9.0.2
      ip route add 10.8.0.0/16 via 10.9.0.2 metric 50 src 10.9.0.1
      ip -6 route add default via fd00::2
      """;

  /** A second uplink, and tables that rules choose. */
  private static final String POLICY =
      """
      ip link add a1 type veth peer name b1
      ip addr add 10.7.0.1/24 dev a1
      ip link set b1 up
      ip link set a1 up
      ip rule add from 10.9.0.1 table 77
      ip rule add oif a0 table 78
      ip -6 rule add iif a0 table 77
      ip route add 10.9.0.0/24 dev a0 src 10.9.0.1 table 77
      ip route add default via 10.9.0.2 table 77
      ip route add default via 10.9.0.3 metric 9 mtu 1300 table 77
      ip route add default via 10.7.0.2 table 79
      ip route add blackhole 10.6.0.0/16 table 77
      ip route add 10.5.0.0/16 via 10.9.0.2 table local
      ip nexthop add id 5 via 10.9.0.2 dev a0
      ip route add 10.4.0.0/16 nhid 5 table 78
      ip route add 10.3.0.0/16 table 78 nexthop via 10.9.0.2 weight 2 nexthop via 10.9.0.3
      ip route add 10.2.0.0/16 table 78 nexthop via 10.9.0.2 nexthop via 10.7.0.2 dev a1 onlink
      ip -6 route add default via fd00::2 src fd00::1 table 77
      ip -6 route add fd02::/64 table 77 nexthop via fd00::2 nexthop via fd00::3
      """;

  @Test
  void allRoutesAreThereAgainAfterARestart() throws Exception {
    List<String> lines = inNetwork(NETWORK, "restart");
    assertThat(lines.get(0)).isEqualTo("it has a carrier, restored 3 routes");
    assertRoutes(lines);
  }

  @Test
  void routesThatWentWithTheLinkComeBackToo() throws Exception {
    List<String> lines = inNetwork(NETWORK, "link set a0 down", "restart");
    assertThat(lines.get(0)).isEqualTo("it has a carrier, restored 3 routes");
    assertRoutes(lines);
  }

  @Test
  void aMissingCarrierIsReported() throws Exception {
    assertThat(inNetwork(NETWORK, "link set b0 down", "restart").get(0))
        .startsWith("it has no carrier, look at the cable or the radio");
  }

  @Test
  void routesOfAllTablesComeBackAndRulesStay() throws Exception {
    List<String> lines = inNetwork(NETWORK + POLICY, "show", "restart", "show");
    int restart = lines.indexOf("it has a carrier, restored 11 routes");
    assertThat(restart).as(String.join("\n", lines)).isGreaterThan(20);
    assertThat(lines.subList(restart + 1, 2 * restart + 1))
        .containsExactlyInAnyOrderElementsOf(lines.subList(0, restart))
        .contains(
            "32764: from all oif a0 lookup 78",
            "default via 10.9.0.2 dev a0 table 77",
            "default via fd00::2 dev a0 table 77 src fd00::1 metric 1024 pref medium");
  }

  @Test
  void aRouteOfTwoInterfacesKeepsTheOneThatIsUp() throws Exception {
    List<String> lines = inNetwork(NETWORK + POLICY, "link set a1 down", "restart", "show");
    assertThat(lines.get(0)).isEqualTo("it has a carrier, restored 12 routes");
    assertThat(lines).contains("10.2.0.0/16 via 10.9.0.2 dev a0 table 78");
  }

  @Test
  void laterRoutesOfOtherTablesAreKnownWhenTheLinkIsDown() throws Exception {
    String later = "route add 10.1.0.0/16 via 10.9.0.2 table 78";
    assertThat(inNetwork(NETWORK, later, "link set a0 down", "restart", "show"))
        .contains("10.1.0.0/16 via 10.9.0.2 dev a0 table 78");
  }

  @Test
  void amongThousandsOfRoutesThoseOfTheInterfaceAreFound() throws Exception {
    String thousands =
        """
        for i in $(seq 2000); do
          echo route add 10.20.$((i / 250)).$((i % 250)) via 10.7.0.2 dev a1 table 70
        done | ip -batch -
        """;
    // All but the route with several next hops, which only the complete list contains.
    assertThat(inNetwork(NETWORK + POLICY + thousands, "restart").get(0))
        .isEqualTo("it has a carrier, restored 10 routes");
  }

  @Test
  void oneRouteThatDoesNotComeBackLeavesTheOthers() throws Exception {
    // The source address of this route disappears while the link is down.
    List<String> steps =
        List.of(
            "addr add 10.9.7.1/32 dev a0",
            "route add 10.1.0.0/16 via 10.9.0.2 src 10.9.7.1",
            "link set a0 down",
            "addr del 10.9.7.1/32 dev a0",
            "restart");
    List<String> lines = inNetwork(NETWORK, steps.toArray(String[]::new));
    assertThat(lines.get(0)).startsWith("restored 3 of 4 routes: ").contains("10.1.0.0/16");
    assertRoutes(lines);
  }

  private static void assertRoutes(List<String> lines) {
    assertThat(lines.stream().map(String::strip))
        .contains(
            "default via 10.9.0.2 dev a0",
            "10.8.0.0/16 via 10.9.0.2 dev a0 src 10.9.0.1 metric 50",
            "default via fd00::2 dev a0 metric 1024 pref medium");
  }

  private static List<String> inNetwork(String network, String... steps) throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> command = new ArrayList<>();
    command.addAll(
        List.of("unshare", "--net", "--mount", "sh", "-c", network + "exec \"$@\"", "-"));
    command.addAll(List.of(java, "-cp", classes(), InterfacesIT.class.getName()));
    command.addAll(List.of(steps));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output.lines().toList();
  }

  private static String classes() throws URISyntaxException {
    List<String> places = new ArrayList<>();
    for (Class<?> type : List.of(Interfaces.class, InterfacesIT.class)) {
      places.add(
          Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toString());
    }
    return String.join(File.pathSeparator, places);
  }

  /** Runs steps in the other network; each is {@code restart}, {@code show} or a command of ip. */
  public static void main(String[] steps) throws IOException, InterruptedException {
    // The test kit is not on the class path of this process.
    long end = System.nanoTime() + TimeUnit.HOURS.toNanos(1);
    Interfaces interfaces = new Interfaces(Path.of("/nowhere"));
    interfaces.saveRoutes("a0", end);
    for (String step : steps) {
      switch (step) {
        case "restart" -> System.out.println(restart(interfaces, end));
        case "show" -> show(end);
        default -> NetworkSetup.runIp(end, step.split(" "));
      }
      interfaces.saveRoutes("a0", end);
    }
    System.out.println(NetworkSetup.runIp(end, "-4", "route", "show"));
    System.out.println(NetworkSetup.runIp(end, "-6", "route", "show"));
  }

  private static String restart(Interfaces interfaces, long end) throws InterruptedException {
    try {
      return interfaces.restart("a0", end);
    } catch (IOException e) {
      return e.getMessage();
    }
  }

  /** Returns all rules and routes except those that the kernel creates itself, after some time. */
  private static void show(long end) throws IOException, InterruptedException {
    for (String family : List.of("-4", "-6")) {
      String rules = NetworkSetup.runIp(end, "-o", family, "rule", "show");
      String routes = NetworkSetup.runIp(end, "-o", family, "route", "show", "table", "all");
      (rules + routes)
          .lines()
          .filter(line -> !line.contains("proto kernel"))
          .map(line -> line.replace("nhid 5 ", "").replaceAll("\\s+", " ").strip())
          .forEach(System.out::println);
    }
  }
}
