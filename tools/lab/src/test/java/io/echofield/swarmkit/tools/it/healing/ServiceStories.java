package io.echofield.swarmkit.tools.it.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.tools.it.healing.HealedMachine.Patient;
import io.echofield.swarmkit.tools.it.healing.HealedMachine.Service;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Stories of {@link HealingIT} about services. */
final class ServiceStories {
  private ServiceStories() {}

  /** Who died or hangs is restarted once; who was stopped or comes back is left alone. */
  static void dieOrHang(HealedMachine machine) throws Exception {
    Service killed = machine.web("ef-killed", 18_901);
    Service hung = machine.web("ef-hung", 18_902);
    Service stopped = machine.web("ef-stopped", 18_903);
    Service paused = machine.web("ef-paused", 18_904);
    Patient node =
        machine.node(
            "nurse",
            "",
            """
            service:
              killed: {url: "http://127.0.0.1:18901/", name: ef-killed, timeout: 1s}
              hung: {url: "http://127.0.0.1:18902/", name: ef-hung, timeout: 1s}
              stopped: {url: "http://127.0.0.1:18903/", name: ef-stopped, timeout: 1s}
              paused: {url: "http://127.0.0.1:18904/", name: ef-paused, timeout: 1s}
            """,
            """
            mode: auto
            verify: 20s
            rules:
              - {when: killed down for 3 cycles, do: {restart: ef-killed}}
              - {when: hung down for 3 cycles, do: {restart: ef-hung}}
              - {when: stopped down for 3 cycles, do: {restart: ef-stopped}}
              - {when: paused down for 3 cycles, do: {restart: ef-paused}}
            """);
    for (String service : new String[] {"killed", "hung", "stopped", "paused"}) {
      HealedMachine.until(service + " is well", () -> node.reads(service + "_up") == 1);
    }
    stopped.script("stop");
    paused.signal("STOP");
    HealedMachine.until("its pause is seen", () -> node.reads("paused_up") == 0);
    paused.signal("CONT");
    killed.signal("KILL");
    long hanging = hung.pid();
    hung.signal("STOP");

    HealedMachine.until("the dead one is cured", () -> node.is("restart-ef-killed", "done"));
    assertThat(node.story("restart-ef-killed"))
        .contains("rule killed down for 3 cycles", "no process", "cured: killed_up 1");
    HealedMachine.until("the hung one is cured", () -> node.is("restart-ef-hung", "done"));
    assertThat(node.story("restart-ef-hung"))
        .contains("rule hung down for 3 cycles", "no answer in", "diagnostics", "cured: hung_up 1");
    assertThat(hung.pid()).isNotEqualTo(hanging);
    assertThat(Path.of("/proc", hanging + "")).doesNotExist();

    HealedMachine.watch(8);
    assertThat(killed.starts()).as("starts of the dead one").isEqualTo(2);
    assertThat(hung.starts()).as("starts of the hung one").isEqualTo(2);
    assertThat(stopped.starts()).as("starts of the stopped one").isEqualTo(1);
    assertThat(paused.starts()).as("starts of the one that came back").isEqualTo(1);
    assertThat(node.node().taskIds()).hasSize(2);
  }

  /** Limits hold for what dies again and again, and for what is not there. */
  static void areBeyondHelp(HealedMachine machine) throws Exception {
    Service broken = machine.service("ef-broken", "-c pass");
    Path flicker = machine.path("flicker.py");
    Files.writeString(flicker, "import time\ntime.sleep(9)\n");
    Service flickers = machine.service("ef-flickers", flicker.toString());
    Service jammed = machine.web("ef-jammed", 18_914);
    Patient node =
        machine.node(
            "doctor",
            "",
            """
            service:
              broken: {url: "http://127.0.0.1:18911/", name: ef-broken, timeout: 1s, start: 1s}
              flickers: {name: ef-flickers}
              ghost: {url: "http://127.0.0.1:18913/", timeout: 1s}
              jammed: {url: "http://127.0.0.1:18914/", name: ef-jammed, timeout: 1s}
            """,
            """
            mode: auto
            verify: 4s
            limits: {restart: 2 per hour}
            rules:
              - {when: broken down for 2 cycles, do: {restart: ef-broken}}
              - {when: flickers down for 1 cycles, do: {restart: ef-flickers}}
              - {when: ghost down for 2 cycles, do: {restart: ef-ghost}}
              - {when: jammed down for 2 cycles, do: {restart: ef-jammed}}
            """);
    HealedMachine.until("one is well", () -> node.reads("jammed_up") == 1);
    jammed.jam();
    jammed.signal("STOP");
    HealedMachine.until(
        "it cannot be started", () -> node.says("restart-ef-jammed", "failed with exit code 1"));
    HealedMachine.until(
        "no cure is told", () -> node.says("restart-ef-broken", "wait-after-failure, attempts=1"));
    HealedMachine.until(
        "nothing to restart", () -> node.says("restart-ef-ghost", "cannot find ef-ghost"));
    HealedMachine.until(
        "its limit is told", () -> node.says("restart-ef-flickers", "of=restart-ef-flick"));
    node.node().kill9();
    Patient again = machine.again("doctor");
    HealedMachine.until(
        "its limit still holds", () -> again.says("restart-ef-flickers", "of=restart-ef-flick"));
    HealedMachine.watch(5);
    assertThat(again.reads("jammed_up")).as("what a restart left down").isZero();
    // After a minute it is tried again, which a slow machine reaches here.
    assertThat(broken.starts()).as("starts of the broken one").isBetween(2, 3);
    assertThat(flickers.starts()).as("starts of the flickering one").isEqualTo(3);
    assertThat(again.tasks("restart-ef-broken")).hasSize(1);
    assertThat(again.tasks("restart-ef-ghost")).hasSize(1);
    assertThat(again.tasks("restart-ef-flickers")).hasSize(3);
  }

  /** A plugin sees the trouble, a second condition must hold, and the owner must say yes. */
  static void needApproval(HealedMachine machine) throws Exception {
    Path shut = machine.path("door.shut");
    Path key = machine.path("key");
    Path runs = Files.createFile(machine.path("door.runs"));
    Path open = machine.program("open", "echo run >>" + runs + "\nrm -f " + shut);
    Path door = machine.program("door", "test ! -e " + shut + " && echo open || exit 2");
    Path hasKey = machine.program("has-key", "test -e " + key + " && echo yes || exit 2");
    Patient node =
        machine.node(
            "porter",
            "",
            "plugin: {door: %s, key: %s}".formatted(door, hasKey),
            """
            mode: approve
            verify: 20s
            rules:
              - {when: door down for 2 cycles and key up, do: {command: %s}}
            """
                .formatted(open));
    HealedMachine.until("it looks", () -> node.reads("door_up") == 1 && node.reads("key_up") == 0);
    Files.createFile(shut);
    HealedMachine.until("the door is shut", () -> node.reads("door_up") == 0);
    HealedMachine.watch(5);
    assertThat(node.node().taskIds()).as("without the key").isEmpty();

    Files.createFile(key);
    HealedMachine.until("it asks", () -> node.says("open", "waits for approval"));
    node.node().ask("agent.pause", Map.of());
    node.node().ask("task.approve", Map.of("id", node.tasks("open").get(0).text("id")));
    HealedMachine.until("it is paused", () -> node.says("open", "wait-node-paused"));
    Files.delete(key);
    HealedMachine.until("the key is gone", () -> node.reads("key_up") == 0);
    node.node().ask("agent.resume", Map.of());
    HealedMachine.until("it waits for the key", () -> node.says("open", "wait-condition-gone"));
    assertThat(runs).isEmptyFile();

    Files.createFile(key);
    HealedMachine.until("the door is open", () -> node.is("open", "done"));
    assertThat(runs).hasContent("run");
    assertThat(node.story("open")).contains("door down for 2 cycles and key up", "cured: door_up");
  }
}
