package io.echofield.swarmkit.tools.sim.retention;

import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.feature.retention.Archive;
import io.echofield.swarmkit.feature.retention.FloorWriter;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;

/**
 * Runs the agent's {@link FloorWriter} on a virtual node. The swarm keeps running between the
 * writer's steps.
 */
public final class VirtualBase implements FloorWriter.Base, Archive {
  private static final int STEPS_PER_CRASH = 400;

  /** Thrown if the node's process ends while it is writing a floor. */
  private static final class ProcessEndedException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  final VirtualNode node;

  /**
   * The archived entries. They survive crashes and restores, like a separately backed-up folder.
   */
  final Set<Entry> archivedEntries = new LinkedHashSet<>();

  private final SplittableRandom random;
  private FloorWriter writer;
  private long session;

  public VirtualBase(VirtualNode node, SplittableRandom random) {
    this.node = node;
    this.random = random;
    this.writer = newWriter();
  }

  private FloorWriter newWriter() {
    session = node.startsAndStops();
    return new FloorWriter(this, node.swarm().parts().authority(), this);
  }

  /** Writes a floor if one is due; the node may crash at any step. */
  public void writeFloorIfDue() {
    if (session != node.startsAndStops()) {
      writer = newWriter();
    }
    try {
      var _ = writer.run();
    } catch (ProcessEndedException e) {
      writer = newWriter();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void advanceAndMaybeCrash() {
    node.swarm().run(random.nextInt(4) == 0 ? random.nextLong(200) : 0);
    if (node.isRunning() && random.nextInt(STEPS_PER_CRASH) == 0) {
      node.restart();
    }
    if (!node.isRunning() || session != node.startsAndStops()) {
      throw new ProcessEndedException();
    }
  }

  @Override
  public <T> T query(Function<SwarmNode, T> question) {
    advanceAndMaybeCrash();
    return question.apply(node.core());
  }

  @Override
  public void write(List<Command> commands) {
    for (Command command : commands) {
      advanceAndMaybeCrash();
      if (!(node.command(command).orElseThrow(ProcessEndedException::new) instanceof Reply.Accepted)
          && command instanceof Command.AddFloor) {
        throw new ProcessEndedException();
      }
    }
  }

  @Override
  public Set<TaskKey> neededTasks() {
    return Set.of();
  }

  @Override
  public Archive.Volume newVolume(long floorNumber) {
    List<Entry> added = new ArrayList<>();
    return new Archive.Volume() {
      @Override
      public void add(List<Entry> entries) {
        added.addAll(entries);
      }

      @Override
      public void finish() {
        archivedEntries.addAll(added);
      }

      @Override
      public void close() {
        added.clear();
      }
    };
  }

  @Override
  public List<Entry> findCreateEntries(Set<TaskKey> tasks) {
    return archivedEntries.stream()
        .filter(
            entry -> entry.body() instanceof Body.Create && tasks.contains(TaskKey.of(entry.id())))
        .toList();
  }
}
