package io.echofield.swarmkit.tools.it.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.tools.it.healing.HealedMachine.Patient;
import io.echofield.swarmkit.tools.it.healing.HealedMachine.Service;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Stories of {@link HealingIT} about what lies beyond a machine. */
final class NetworkStories {
  private static final int NODES = 5;

  /** So many are on one side of a cut. */
  private static final int THERE = 3;

  private static final ExecutorService THREADS = Executors.newCachedThreadPool();

  private NetworkStories() {}

  /** The interface is restarted with its routes; if that is no help the machine is, once. */
  static void interfaceDown(HealedMachine machine) throws Exception {
    Path reboots = Files.createFile(machine.path("reboots"));
    Path reboot = machine.program("reboot", "echo reboot >>" + reboots + "\nsleep 40");
    Patient node =
        machine.node(
            "scout",
            "",
            "reach: {wan: {any: [10.8.0.1], timeout: 1s}}",
            """
            mode: auto
            verify: 6s
            rules:
              - {when: wan down for 5s, do: [{restart: wan0}, {reboot: %s}]}
            """
                .formatted(reboot));
    HealedMachine.until("the world is there", () -> node.reads("wan_up") == 1);
    machine.run("ip", "link", "set", "wan0", "down");
    HealedMachine.until("the interface is up", () -> node.is("restart-wan0", "done"));
    assertThat(node.story("restart-wan0")).contains("restored 1 route", "cured: wan_up 1");
    machine.run("sh", "-c", "ip route | grep -q '^default via 10.9.0.2 dev wan0'");
    assertThat(reboots).isEmptyFile();

    machine.run("ip", "-n", "world", "link", "set", "far0", "down");
    HealedMachine.until("it asks for a reboot", () -> Files.size(reboots) > 0);
    node.node().kill9();
    Patient again = machine.again("scout");
    HealedMachine.until(
        "nobody knows whether it rebooted", () -> again.says("restart-wan0", "unknown"));
    HealedMachine.watch(10);
    assertThat(reboots).hasContent("reboot");
    assertThat(again.tasks("restart-wan0")).hasSize(2);

    machine.run("ip", "-n", "world", "link", "set", "far0", "up");
    HealedMachine.until("the cable is back", () -> again.is("restart-wan0", "cancelled"));
    assertThat(reboots).hasContent("reboot");
  }

  /**
   * While all are unwell nobody restarts anything, whether strangers may take part or not, and
   * neither while the swarm is cut in two. One that is unwell alone restarts its server.
   */
  static void brokenUpstream(HealedMachine machine) throws Exception {
    Service common = machine.web("ef-common", 18_920);
    Path all = Files.createDirectory(machine.path("drop"));
    List<Service> services = new ArrayList<>();
    List<CompletableFuture<Patient>> starting = new ArrayList<>();
    for (int i = 1; i <= NODES; i++) {
      int number = i;
      Files.createSymbolicLink(machine.path("drop" + i), all);
      services.add(machine.web("ef-web" + i, 18_920 + i, "18920"));
      starting.add(CompletableFuture.supplyAsync(() -> webNode(machine, number), THREADS));
    }
    List<Patient> nodes = starting.stream().map(CompletableFuture::join).toList();
    areWell(nodes);

    services.get(0).signal("KILL");
    HealedMachine.until("the dead one is cured", () -> nodes.get(0).is("restart-ef-web1", "done"));
    assertThat(services.get(0).starts()).isEqualTo(2);

    common.signal("STOP");
    // The first one has just been repaired, so its rule pauses.
    areHeldBack(nodes.subList(1, NODES), 4);
    HealedMachine.watch(5);
    common.signal("CONT");
    areCalm(nodes);

    close(machine, nodes);
    areWell(nodes);
    common.signal("STOP");
    areHeldBack(nodes.subList(1, NODES), 4);
    Path other = machine.path("other");
    // The nodes write into the folder meanwhile: a file may vanish under the copy.
    String copy = "until cp -a \"$0\" \"$1\"; do rm -rf \"$1\"; done";
    machine.run("sh", "-c", copy, all.toString(), other.toString());
    for (int i = THERE + 1; i <= NODES; i++) {
      machine.run("ln", "-sfn", other.toString(), machine.path("drop" + i).toString());
    }
    areHeldBack(nodes.subList(0, THERE), THERE - 1);
    areHeldBack(nodes.subList(THERE, NODES), NODES - THERE - 1);
    HealedMachine.watch(5);
    common.signal("CONT");
    areCalm(nodes);

    assertThat(services.get(0).starts()).isEqualTo(2);
    for (Service service : services.subList(1, NODES)) {
      assertThat(service.starts()).isEqualTo(1);
    }
  }

  /** The nodes become a closed swarm; those beyond the cut share nothing but the folder with it. */
  private static void close(HealedMachine machine, List<Patient> nodes) {
    machine.type("swarm", "create", "Barn", "--yes", "-n", "web1");
    String code = nodes.get(0).node().ask("swarm.invite", Map.of("uses", NODES - 1)).text("code");
    List<CompletableFuture<Void>> joining = new ArrayList<>();
    for (int i = 2; i <= NODES; i++) {
      Patient node = nodes.get(i - 1);
      String name = node.node().name();
      boolean beyond = i > THERE;
      joining.add(
          CompletableFuture.runAsync(
              () -> {
                machine.type("join", code, "-n", name);
                // Who was answered by the broker of the first one keeps the link to it.
                if (beyond && node.hasLink("web1")) {
                  machine.type("link", "remove", "web1", "-n", name);
                }
              },
              THREADS));
    }
    joining.forEach(CompletableFuture::join);
  }

  private static void areWell(List<Patient> nodes) {
    for (Patient node : nodes) {
      HealedMachine.until(
          node.node().name() + " is well and hears all others",
          () -> node.reads("web_up") == 1 && node.hears(nodes.size() - 1));
    }
  }

  private static void areHeldBack(List<Patient> nodes, int others) {
    String why = Texts.format("wait-others-unwell, others=%d, unwell=%d", others, others);
    for (Patient node : nodes) {
      HealedMachine.until(
          node.node().name() + " is held back: " + why,
          () -> node.says("restart-ef-" + node.node().name(), why));
    }
  }

  private static void areCalm(List<Patient> nodes) {
    for (Patient node : nodes) {
      HealedMachine.until(
          node.node().name() + " is well again and has nothing to do",
          () ->
              node.reads("web_up") == 1
                  && node.tasks("restart-ef-" + node.node().name()).stream()
                      .allMatch(task -> task.text("status").matches("done|cancelled")));
    }
  }

  private static Patient webNode(HealedMachine machine, int number) {
    try {
      return machine.node(
          "web" + number,
          "links: [{name: drop, files: %s}]".formatted(machine.path("drop" + number)),
          Texts.format(
              """
              service: {web: {url: "http://127.0.0.1:%d/", name: ef-web%d, timeout: 2s}}
              """,
              18_920 + number, number),
          Texts.format(
              """
              mode: auto
              verify: 20s
              rules:
                - {when: web down for 3 cycles, do: {restart: ef-web%d}}
              """,
              number));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
