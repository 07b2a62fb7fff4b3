package io.echofield.swarmkit.tools.sim;

import static io.echofield.swarmkit.tools.sim.ScenarioException.validated;

import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.lab.swarm.LinkQuality;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.link.meshtastic.AirtimeThrottle;
import io.echofield.swarmkit.link.meshtastic.Modem;
import io.echofield.swarmkit.tools.sim.air.Mesh;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Carries out the statements about cells, bridges, links and hostile senders. */
final class NetworkStatements {
  private static final int RADIO_FRAME_BYTES = 200;

  /** A node's share of a radio channel unless the scenario sets another, in bytes per second. */
  private static final int RADIO_SHARE = 200;

  /** A broker notices a lost connection after one and a half keep-alive intervals. */
  private static final long LAST_WILL_DELAY_MILLIS = 15_000;

  private static final int PRESET_HZ = 250_000;
  private static final int PRESET_CODING_RATE = 5;
  private static final Map<String, Integer> SPREAD_FACTORS =
      Map.of("LongFast", 11, "MediumFast", 9, "ShortFast", 7);
  private static final Map<String, Double> DUTY_PERCENT =
      Map.of("EU_868", 10.0, "EU_866", 2.5, "US", 100.0);

  private final Simulation simulation;
  private final VirtualSwarm swarm;

  NetworkStatements(Simulation simulation) {
    this.simulation = simulation;
    this.swarm = simulation.swarm();
  }

  void register(Map<String, Consumer<Statement>> commands) {
    commands.put("cell", this::addCell);
    commands.put("bridge", this::addBridge);
    commands.put("cut", this::cut);
    commands.put("mute", s -> simulation.cell(s.word(2)).mute(simulation.node(s.word(1)), true));
    commands.put("unmute", s -> simulation.cell(s.word(2)).mute(simulation.node(s.word(1)), false));
    commands.put("deafen", s -> simulation.cell(s.word(2)).deaf(simulation.node(s.word(1)), true));
    commands.put(
        "undeafen", s -> simulation.cell(s.word(2)).deaf(simulation.node(s.word(1)), false));
    commands.put("wipe", s -> simulation.cell(s.word(1)).clearRetained());
    commands.put(
        "keep", s -> simulation.saveRetained(s.word(1), simulation.cell(s.word(1)).retained()));
    commands.put(
        "putback",
        s -> simulation.cell(s.word(1)).restoreRetained(simulation.savedRetained(s.word(1))));
    commands.put(
        "swap", s -> VirtualCell.swap(simulation.cell(s.word(1)), simulation.cell(s.word(2))));
    commands.put("vanish", s -> simulation.cell(s.word(1)).stopBroker());
    commands.put("appear", s -> simulation.cell(s.word(1)).startBroker());
    commands.put("hostile", this::sendHostileFrames);
    commands.put("link", this::setLinkQuality);
  }

  private void addCell(Statement s) {
    Simulation.requireUnusedName(s.word(1), simulation.cells());
    if (s.word(2).equals("meshtastic")) {
      simulation.add(s.word(1), validated(() -> meshtastic(s.word(1), s.from(2))));
      return;
    }
    VirtualCell cell = validated(() -> swarm.cell(s.word(1), s.has("radio") ? radio(s) : lan(s)));
    cell.publishesWills = !s.has("radio");
    cell.bytesPerSecond = s.after("rate").map(Numbers::parseLong).orElse(0L);
    simulation.add(s.word(1), cell);
  }

  private VirtualCell meshtastic(String name, Statement s) {
    int frameBytes = s.after("frame").map(Numbers::parsePositiveInt).orElse(RADIO_FRAME_BYTES);
    if (frameBytes > Modem.FRAME_BYTES_MAX) {
      throw new ScenarioException("a packet holds at most " + Modem.FRAME_BYTES_MAX + " bytes");
    }
    int spreadFactor = SPREAD_FACTORS.get(s.after("preset").orElse("LongFast"));
    AirtimeThrottle throttle =
        AirtimeThrottle.of(
            new Modem(PRESET_HZ, spreadFactor, PRESET_CODING_RATE, s.has("signed")),
            DUTY_PERCENT.get(s.after("region").orElse("EU_868")),
            s.after("airtime").stream().mapToInt(Numbers::parsePositiveInt).findAny());
    VirtualCell cell = swarm.cell(name, LinkLimits.radio(frameBytes, throttle.share()));
    cell.air = Optional.of(new Mesh(swarm, cell, throttle));
    return cell;
  }

  private static LinkLimits lan(Statement s) {
    LinkLimits defaults = VirtualSwarm.LAN;
    return new LinkLimits(
        s.after("frame").map(Numbers::parsePositiveInt).orElse(defaults.frameBytesMax()),
        !s.has("forgetful"),
        defaults.burstBytes());
  }

  private static LinkLimits radio(Statement s) {
    return LinkLimits.radio(
        s.after("frame").map(Numbers::parsePositiveInt).orElse(RADIO_FRAME_BYTES),
        s.after("share").map(Numbers::parsePositiveInt).orElse(RADIO_SHARE));
  }

  private void addBridge(Statement s) {
    Simulation.requireUnusedName(s.word(1), simulation.bridges());
    if (simulation.cell(s.word(2)).air.isPresent() || simulation.cell(s.word(3)).air.isPresent()) {
      throw new ScenarioException("a Meshtastic channel has no broker; put a node on both cells");
    }
    simulation.add(
        s.word(1),
        validated(() -> swarm.bridge(simulation.cell(s.word(2)), simulation.cell(s.word(3)))));
  }

  private void cut(Statement s) {
    if (s.word(1).equals("bridge")) {
      Optional.ofNullable(simulation.bridges().get(s.word(2))).ifPresent(bridge -> bridge.cut());
    } else {
      simulation.node(s.word(1)).cutWithWill(simulation.cell(s.word(2)), LAST_WILL_DELAY_MILLIS);
    }
  }

  private void sendHostileFrames(Statement s) {
    VirtualCell cell = simulation.cell(s.word(1));
    switch (s.word(2)) {
      case "junk" -> simulation.attacker().sendJunk(cell);
      case "replay" -> simulation.attacker().replay(cell);
      case "forge" -> simulation.attacker().forge(cell);
      case "foreign" -> simulation.attacker().foreign(cell);
      case "lie" -> simulation.attacker().sendFalseMessage(cell);
      case "usurp" -> simulation.attacker().sendUnauthorisedEntry(cell);
      case "will" -> simulation.attacker().sendWill(cell);
      default ->
          throw new ScenarioException("expected junk, replay, forge, foreign, lie, usurp or will");
    }
  }

  /** Executes {@code link CELL good|bad} or {@code link CELL loss P dup P delay TIME TIME}. */
  private void setLinkQuality(Statement s) {
    VirtualCell cell = simulation.cell(s.word(1));
    switch (s.word(2)) {
      case "good" -> cell.quality = LinkQuality.GOOD;
      case "bad" -> cell.quality = LinkQuality.BAD;
      case "loss" -> {
        long delayMin = Times.millis(s.word(7));
        long delayMax = Times.millis(s.word(8));
        if (delayMin > delayMax) {
          throw new ScenarioException("the first delay must not exceed the second");
        }
        cell.quality =
            new LinkQuality(
                Numbers.parseProbability(s.word(3)),
                Numbers.parseProbability(s.word(5)),
                delayMin,
                delayMax);
      }
      default -> throw new ScenarioException("expected good, bad, or loss P dup P delay TIME TIME");
    }
  }
}
