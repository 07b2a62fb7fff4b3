package io.echofield.swarmkit.core.sync.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.lab.swarm.SwarmWatcher;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a task and a reconnect cost a node, and what a late reader still gets. */
@Shows("X-51")
class SyncTrafficTest {
  private static final long SECOND = 1_000;
  private static final long MINUTE = 60 * SECOND;

  /** Topic, MQTT, TCP and IP of a message and its two acknowledgements, as bench node-traffic. */
  private static final int ENVELOPE_BYTES = 190;

  private final VirtualSwarm swarm = VirtualSwarm.closed(1);
  private final VirtualCell cell = swarm.cell("lan");
  private final VirtualNode author = swarm.node(cell);
  private final VirtualNode reader = swarm.node(cell);
  private final List<TaskId> tasks = new ArrayList<>();

  /** What the reader has sent and received. */
  private final Map<Channel, Long> bytes = new EnumMap<>(Channel.class);

  @BeforeEach
  void count() {
    swarm.watch(
        new SwarmWatcher() {
          @Override
          public void onSend(
              VirtualNode node, VirtualCell on, Channel channel, int slot, Bytes frame) {
            onDelivery(node, on, channel, false, frame);
          }

          @Override
          public void onDelivery(
              VirtualNode node, VirtualCell on, Channel channel, boolean retained, Bytes frame) {
            if (node.equals(reader)) {
              bytes.merge(channel, (long) ENVELOPE_BYTES + frame.size(), Long::sum);
            }
          }
        });
  }

  @ParameterizedTest(name = "{0} nodes, as its author: {1}")
  @CsvSource({"2, true, 3000", "4, false, 3000", "10, false, 3000", "10, true, 3300"})
  @Needs.Time
  void aTaskCostsANodeAboutThreeKilobytesAtMost(int nodes, boolean own, long bytesMax) {
    begin(nodes);
    write(own ? reader : author, 100, 0);
    swarm.run(MINUTE);
    bytes.clear();
    swarm.run(5 * MINUTE);
    long idle = total();
    bytes.clear();
    write(own ? reader : author, 60, 5 * SECOND);
    assertThat(swarm.converged()).isTrue();
    assertThat((total() - idle) / 60).as("of " + bytes).isLessThan(bytesMax);
    assertThat(swarm.nodes()).allMatch(node -> node.link(cell).pending() == 0);
  }

  @ParameterizedTest(name = "{0} nodes, restarted: {1}")
  @CsvSource({"10, false", "10, true", "20, false", "20, true"})
  @Needs.Time
  void aNodeThatReturnsToItsPeersReadsNoTails(int nodes, boolean restarted) {
    begin(nodes);
    if (restarted) {
      reader.crash();
    } else {
      reader.cut(cell);
    }
    write(author, 3, 5 * SECOND);
    bytes.clear();
    if (restarted) {
      reader.start();
    } else {
      reader.heal(cell);
    }
    swarm.run(5 * MINUTE);
    assertThat(swarm.converged()).isTrue();
    assertThat(bytes).doesNotContainKey(Channel.TAIL);
  }

  @ParameterizedTest(name = "{0} after {1} tasks")
  @CsvSource({"killed, 1, 1000", "cut, 3, 1500", "stopped, 3, 1500", "killed, 20, 9000"})
  @Needs.Time
  void aLateReaderPaysForWhatItMissed(String end, int missed, long bytesMax) {
    begin(2);
    write(author, 1_000, 10);
    swarm.run(MINUTE);
    reader.cut(cell);
    write(author, missed, 3 * SECOND);
    switch (end) {
      case "killed" -> author.crash();
      case "cut" -> author.cut(cell);
      default -> stop(author);
    }
    returnAndGetAll(5 * SECOND);
    assertThat(bytes.get(Channel.TAIL)).isLessThan(bytesMax);
    readsNothingTheNextTime();
  }

  @ParameterizedTest(name = "{0} tasks")
  @ValueSource(ints = {100, 1_500})
  @Needs.Time
  @Gate
  void aLateReaderGetsALongTail(int missed) {
    begin(2);
    reader.cut(cell);
    write(author, missed, 100);
    swarm.run(15 * SECOND);
    author.crash();
    returnAndGetAll(5 * SECOND);
  }

  @ParameterizedTest(name = "{0} tasks between")
  @ValueSource(ints = {0, 3, 8, 20, 45})
  void aLateReaderDoesNotRunATaskThatWasCancelledMeanwhile(int between) {
    begin(2);
    reader.cut(cell);
    TaskId order = author.add(reader, "noop").orElseThrow();
    swarm.run(15 * SECOND);
    write(author, between, 3 * SECOND);
    assertThat(author.cancel(order)).isPresent();
    write(author, 1, 15 * SECOND);
    author.crash();
    returnAndGetAll(5 * SECOND);
    assertThat(reader.task(order).orElseThrow().status()).isEqualTo(TaskStatus.CANCELLED);
    assertThat(reader.executedJobs).isEmpty();
  }

  @Test
  void aTaskFromTheLastMomentBeforeAShutdownArrives() {
    begin(2);
    reader.cut(cell);
    tasks.add(author.add(author, "wait").orElseThrow());
    stop(author);
    returnAndGetAll(5 * SECOND);
  }

  @Test
  void nodesThatReturnTogetherGetTheTasksOfManyThatHaveGone() {
    begin(7);
    VirtualNode other = swarm.node(2);
    List.of(reader, other).forEach(node -> node.cut(cell));
    for (VirtualNode node : swarm.nodes()) {
      if (cell.connected(node)) {
        write(node, 2, 15 * SECOND);
        node.crash();
      }
    }
    swarm.schedule(MINUTE, () -> other.heal(cell));
    returnAndGetAll(20 * SECOND);
  }

  @ParameterizedTest(name = "its HEAD is {0}")
  @ValueSource(strings = {"lost", "older than its shutdown notice"})
  void aTailIsReadOnceIfNoHeadDescribesIt(String head) {
    begin(2);
    reader.cut(cell);
    VirtualCell.Topic topic = new VirtualCell.Topic(Channel.HEAD, author.id(), 0);
    VirtualCell.RetainedFrame before = cell.retained().get(topic);
    write(author, 1, 3 * SECOND);
    stop(author);
    swarm.run(SECOND);
    SortedMap<VirtualCell.Topic, VirtualCell.RetainedFrame> kept = cell.retained();
    kept.compute(topic, (same, newest) -> head.equals("lost") ? null : before);
    cell.restoreRetained(kept);
    returnAndGetAll(5 * SECOND);
    readsNothingTheNextTime();
  }

  @Test
  void aRestoredNodeGetsItsOwnTasksBackFromItsTail() {
    reader.start();
    swarm.run(MINUTE);
    List<List<Write>> backup = reader.backup();
    write(reader, 3, 3 * SECOND);
    reader.crash();
    reader.restore(backup);
    reader.start();
    swarm.run(SECOND);
    assertThat(tasks).allMatch(task -> reader.task(task).isPresent());
  }

  /** Starts so many nodes, each with a log of its own. */
  private void begin(int nodes) {
    while (swarm.nodes().size() < nodes) {
      swarm.node(cell);
    }
    swarm.startAll();
    swarm.nodes().forEach(node -> write(node, 1, SECOND));
    swarm.run(MINUTE);
  }

  /** Adds tasks that wait for ever. */
  private void write(VirtualNode node, int count, long pauseMillis) {
    for (int i = 0; i < count; i++) {
      tasks.add(node.add(node, "wait").orElseThrow());
      swarm.run(pauseMillis);
    }
  }

  private void stop(VirtualNode node) {
    node.sendShutdownNotice();
    swarm.run(20); // its last frames reach the broker
    node.crash();
  }

  private void returnAndGetAll(long millis) {
    swarm.run(MINUTE);
    bytes.clear();
    reader.heal(cell);
    swarm.run(millis);
    assertThat(tasks).allMatch(task -> reader.task(task).isPresent());
    swarm.run(MINUTE);
  }

  private void readsNothingTheNextTime() {
    reader.cut(cell);
    returnAndGetAll(MINUTE);
    assertThat(bytes).doesNotContainKey(Channel.TAIL);
  }

  private long total() {
    return bytes.values().stream().mapToLong(Long::longValue).sum();
  }
}
