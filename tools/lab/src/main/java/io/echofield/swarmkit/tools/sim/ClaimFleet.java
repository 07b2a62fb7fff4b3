package io.echofield.swarmkit.tools.sim;

import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.lab.swarm.LinkQuality;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualLine;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.link.meshtastic.AirtimeThrottle;
import io.echofield.swarmkit.link.meshtastic.Modem;
import io.echofield.swarmkit.tools.sim.air.Mesh;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;

/**
 * Generates a random fleet for {@link ClaimSchedule}: a broker or a folder, and perhaps metered
 * nodes, slow lines, a second cell behind a gateway, a radio, and a second site behind that. Every
 * link keeps the delays of C-16.
 */
final class ClaimFleet {
  private static final long MAX_AGE_MILLIS = 900_000;
  private static final LinkLimits FOLDER =
      new LinkLimits(LinkLimits.LAN_FRAME_BYTES, true, 524_288, LinkLimits.Medium.FOLDER, 0);

  /** The leaf nodes, which no other node needs as a gateway. */
  final List<VirtualNode> leaves = new ArrayList<>();

  private final VirtualSwarm swarm;
  private final SplittableRandom random;
  private final List<String> descriptionParts = new ArrayList<>();

  ClaimFleet(VirtualSwarm swarm, SplittableRandom random, boolean slowLines) {
    this.swarm = swarm;
    this.random = random;
    int shape = random.nextInt(20);
    if (shape == 0) {
      VirtualCell radio = addRadioCell();
      swarm.node(radio);
      addLeaves(radio, random.nextInt(1, 4));
    } else if (shape < 9) {
      buildSingleCell(shape);
    } else {
      buildMultipleCells(shape);
    }
    if (slowLines && !hasRadio() && random.nextInt(3) > 0) {
      addSlowLines();
    }
    swarm.nodes().forEach(node -> node.maxAgeMillis = MAX_AGE_MILLIS);
  }

  /**
   * Builds a fleet of one cell. Direct peers wait for receipts, so their link may be far slower
   * than one behind a gateway.
   */
  private void buildSingleCell(int shape) {
    VirtualCell cell = addFastCell("a", shape < 3 ? 6_000 : 500);
    swarm.node(cell);
    addLeaves(cell, shape == 3 ? random.nextInt(11, 14) : random.nextInt(1, 5));
    if (shape == 4 || shape == 5) {
      cell.bytesPerSecond = 16_000;
      descriptionParts.add("16 kB/s");
    } else if (shape > 5) {
      addMetered(cell);
    }
  }

  private void buildMultipleCells(int shape) {
    VirtualCell first = addFastCell("a", 500);
    VirtualCell second = shape < 13 ? addFastCell("b", 500) : addRadioCell();
    swarm.node(first, second);
    addLeaves(first, random.nextInt(0, 3));
    addLeaves(second, random.nextInt(1, 3));
    if (shape > 17) {
      VirtualCell third = addFastCell("c", 500);
      swarm.node(second, third);
      addLeaves(third, random.nextInt(0, 3));
    } else if (random.nextInt(3) == 0) {
      addMetered(first);
    }
  }

  /**
   * Adds a broker or folder cell. {@code legMillisMax} bounds the delay of one leg; an entry takes
   * two, to the broker and from it.
   */
  private VirtualCell addFastCell(String name, long legMillisMax) {
    boolean folder = random.nextInt(3) == 0;
    VirtualCell cell = swarm.cell(name, folder ? FOLDER : VirtualSwarm.LAN);
    long boundMillis = Math.max(legMillisMax, folder ? 2_500 : 0);
    long longest = random.nextBoolean() && !folder ? 5 : random.nextLong(100, boundMillis);
    cell.quality = new LinkQuality(0, 0.02, 1 + longest / 2, longest);
    cell.publishesWills = !folder;
    descriptionParts.add((folder ? "folder" : "broker") + " of " + 2 * longest + " ms");
    return cell;
  }

  private VirtualCell addRadioCell() {
    if (random.nextInt(3) > 0) {
      int share = random.nextInt(100, 600);
      VirtualCell cell = swarm.cell("radio", LinkLimits.radio(200, share));
      cell.quality = new LinkQuality(0, 0.02, 500, 3_000);
      descriptionParts.add("radio of " + share + " B/s");
      return cell;
    }
    AirtimeThrottle throttle =
        AirtimeThrottle.of(new Modem(250_000, 11, 5, false), 10.0, OptionalInt.empty());
    VirtualCell cell = swarm.cell("radio", LinkLimits.radio(200, throttle.share()));
    cell.air = Optional.of(new Mesh(swarm, cell, throttle));
    descriptionParts.add("Meshtastic");
    return cell;
  }

  private void addLeaves(VirtualCell cell, int count) {
    for (int i = 0; i < count; i++) {
      leaves.add(swarm.node(cell));
    }
  }

  private void addMetered(VirtualCell cell) {
    if (cell.limits().medium() == LinkLimits.Medium.LAN) {
      for (int i = random.nextInt(1, 3); i > 0; i--) {
        addLeaves(cell, 1);
        leaves.getLast().metered = true;
      }
      descriptionParts.add("metered nodes");
    }
  }

  /** Puts some nodes behind slow lines, also gateways and metered ones. */
  private void addSlowLines() {
    for (VirtualNode node : swarm.nodes()) {
      VirtualCell cell = node.cells().getFirst();
      boolean broker = cell.limits().medium() == LinkLimits.Medium.LAN;
      if (broker && random.nextInt(swarm.nodes().size()) < 2) {
        int bits = 1_200 << random.nextInt(4);
        node.slowLines.put(
            cell, new VirtualLine(bits, random.nextLong(750, 2_001), 0.05, random.nextLong()));
        descriptionParts.add(node + " at " + bits + " bit/s");
      }
    }
  }

  boolean hasSlowLine() {
    return swarm.nodes().stream().anyMatch(node -> !node.slowLines.isEmpty());
  }

  boolean hasRadio() {
    return swarm.cells().stream().anyMatch(cell -> cell.limits().radio());
  }

  @Override
  public String toString() {
    return String.join(", ", descriptionParts);
  }
}
