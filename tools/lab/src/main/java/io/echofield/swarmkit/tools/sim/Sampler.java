package io.echofield.swarmkit.tools.sim;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Samples a swarm regularly until {@link #end}: how far apart its nodes are, and the traffic
 * meanwhile. Changes nothing.
 */
public final class Sampler {
  /** Limit of samples; beyond it every second one is dropped, and the interval doubles. */
  private static final int SAMPLES_MAX = 400;

  private final VirtualSwarm swarm;
  private final SortedMap<LinkName, Long> bytesBefore;
  private final Divergence divergence = new Divergence();
  private final List<Sample> samples = new ArrayList<>();
  private long intervalMillis;
  private boolean ended;

  /**
   * One sample.
   *
   * @param ledgers number of different sets of entries among the running nodes
   * @param missing entries that a running node lacks and another one stores, summed over all nodes
   * @param bytes the bytes carried by all cells since the first sample
   */
  public record Sample(long atMillis, int running, int ledgers, long missing, long bytes) {}

  /**
   * All samples, and the traffic between the first and the last.
   *
   * @param samples oldest first
   * @param bytes the bytes carried by each cell; the last sample has their sum
   */
  public record Recording(List<Sample> samples, SortedMap<LinkName, Long> bytes) {
    public Recording {
      samples = List.copyOf(samples);
    }
  }

  /** Takes a sample each time this much virtual time has passed. */
  Sampler(VirtualSwarm swarm, long intervalMillis) {
    this.swarm = swarm;
    this.intervalMillis = intervalMillis;
    this.bytesBefore = bytesOf(swarm);
    sampleAndReschedule();
  }

  /** Takes the last sample. */
  Recording end() {
    ended = true;
    samples.add(sample());
    return new Recording(samples, bytesSinceStart());
  }

  private void sampleAndReschedule() {
    if (ended) {
      return;
    }
    samples.add(sample());
    if (samples.size() > SAMPLES_MAX) {
      for (int i = samples.size() - 2; i > 0; i -= 2) {
        samples.remove(i);
      }
      intervalMillis *= 2;
    }
    swarm.schedule(intervalMillis, this::sampleAndReschedule);
  }

  private Sample sample() {
    List<VirtualNode> running = swarm.nodes().stream().filter(VirtualNode::isRunning).toList();
    Divergence.Result apart = divergence.measure(running);
    long bytes = bytesSinceStart().values().stream().mapToLong(Long::longValue).sum();
    return new Sample(swarm.nowMillis(), running.size(), apart.ledgers(), apart.missing(), bytes);
  }

  /** Returns the traffic by cell since the first sample. */
  private SortedMap<LinkName, Long> bytesSinceStart() {
    SortedMap<LinkName, Long> carried = bytesOf(swarm);
    bytesBefore.forEach((cell, before) -> carried.merge(cell, -before, Long::sum));
    return carried;
  }

  private static SortedMap<LinkName, Long> bytesOf(VirtualSwarm swarm) {
    SortedMap<LinkName, Long> bytes = new TreeMap<>();
    for (VirtualCell cell : swarm.cells()) {
      bytes.merge(cell.name(), cell.bytes, Long::sum);
    }
    return bytes;
  }
}
