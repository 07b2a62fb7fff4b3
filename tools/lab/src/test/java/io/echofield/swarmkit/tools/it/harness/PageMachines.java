package io.echofield.swarmkit.tools.it.harness;

import io.echofield.swarmkit.app.membership.keys.SwarmCredentials;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.health.Scoring;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.lab.swarm.RealKeys;
import io.echofield.swarmkit.wire.EntryWire;
import io.echofield.swarmkit.wire.FrameWire;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Machines that an agent hears in a shared folder: each has a key and a signed beacon there, as a
 * running node leaves it. They hold the same entries as the agent, whose own beacon they follow.
 */
public final class PageMachines {
  private final RealKeys keys = new RealKeys();
  private final SwarmCredentials swarm;
  private final SwarmHash hash;
  private final String agent;
  private long told;

  /** Machines of an open swarm that say what this agent says of its ledger. */
  public PageMachines(String swarm, String agent) {
    this.swarm = SwarmCredentials.open(swarm);
    this.hash = new SwarmHash(this.swarm.swarmId());
    this.agent = agent;
  }

  /** What one machine tells of itself. */
  public record Machine(
      String name, List<Reading> readings, Map<String, String> labels, String version) {
    public static Machine well(String name, Map<String, String> labels) {
      return new Machine(name, List.of(), labels, "0.4.0");
    }

    /** Returns a copy with one more reading, or with another value of it. */
    public Machine with(String reading, double value, HealthState state) {
      List<Reading> all = new ArrayList<>(readings);
      all.removeIf(each -> each.name().equals(reading));
      all.add(new Reading(reading, Math.round(value * 1_000), state));
      return new Machine(name, Scoring.forReport(all), labels, version);
    }
  }

  /** Whether the agent has told the folder how it is: its beacon is the pattern of all others. */
  public boolean canBegin(Path folder) throws IOException {
    return Files.exists(beacon(folder, agent)) && pattern(folder).health().isPresent();
  }

  /** Removes what an earlier run of the agent told, which has ended. */
  public void forgetAgent(Path folder) throws IOException {
    Files.deleteIfExists(beacon(folder, agent));
  }

  /** Puts a machine's newest beacon into the folder, in place of an earlier one. */
  public void tell(Path folder, Machine machine) throws IOException {
    tell(folder, machine, Duration.ZERO);
  }

  /** Like {@link #tell(Path, Machine)}, with a beacon that was written so long ago. */
  public void tell(Path folder, Machine machine, Duration age) throws IOException {
    long wallMillis = System.currentTimeMillis() - age.toMillis();
    Signer key = keys.key(machine.name());
    Bytes frame =
        frames(key)
            .encode(beacon(pattern(folder), key, machine, ++told, wallMillis), Optional.of(key));
    Path file = beacon(folder, machine.name());
    Files.createDirectories(file.resolveSibling("out"));
    Path whole = Files.write(file.resolveSibling(".beacon.tmp"), frame.toArray());
    Files.setLastModifiedTime(whole, FileTime.fromMillis(wallMillis));
    Files.move(whole, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  private Path beacon(Path folder, String node) {
    return folder.resolve(swarm.name()).resolve(node).resolve("beacon");
  }

  private FrameWire frames(Signer key) {
    return new FrameWire(hash, swarm.frameKey(), key.author(), new EntryWire(hash));
  }

  private Message.Beacon pattern(Path folder) throws IOException {
    Bytes frame = Bytes.copyOf(Files.readAllBytes(beacon(folder, agent)));
    return frames(keys.key("reader"))
        .decode(frame)
        .fold(
            found -> (Message.Beacon) found.message(),
            reason -> {
              throw new AssertionError("the agent's beacon is refused: " + reason);
            });
  }

  private static Message.Beacon beacon(
      Message.Beacon pattern, Signer key, Machine machine, long counter, long wallMillis) {
    Scoring scoring = Scoring.of(machine.readings());
    HealthReport report =
        new HealthReport(
            scoring.state(),
            scoring.score(),
            HybridTime.ofWall(wallMillis),
            machine.readings(),
            86_400,
            0,
            0,
            pattern.health().orElseThrow().ledgerPrefix(),
            1);
    return new Message.Beacon(
        new Message.Stamp(1, counter),
        pattern.digests(),
        pattern.rosterVersion(),
        pattern.pauseVersion(),
        false,
        List.of(),
        Optional.of(report),
        machine.name(),
        key.publicKey(),
        false,
        machine.version(),
        List.of(),
        Optional.of(new NodeProfile(new TreeMap<>(machine.labels()), "auto", "", List.of(), false)),
        Message.Beacon.LinkUsage.NONE);
  }
}
