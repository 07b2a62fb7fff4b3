package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.api.task.TaskRow;
import io.echofield.swarmkit.api.task.TaskShow;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.tools.field.FieldNode;
import io.echofield.swarmkit.tools.field.TutorialSwarm;
import io.echofield.swarmkit.tools.field.Wait;
import io.echofield.swarmkit.tools.measure.Measurement;
import io.echofield.swarmkit.tools.measure.Metric;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The base with its broker, and a van that connects through a rate-limited proxy. Not thread-safe.
 */
final class AgentPair implements AutoCloseable {
  static final String VAN = "van";
  static final long WAIT_MILLIS_MAX = 1_800_000;

  private final TutorialSwarm swarm;
  private final TcpProxy proxy;
  private FieldNode base;
  private FieldNode van;

  AgentPair(TutorialSwarm swarm, long bytesPerSecond) throws IOException, InterruptedException {
    this.swarm = swarm;
    proxy = TcpProxy.to(swarm.port());
    proxy.limitRate(bytesPerSecond);
    boolean ready = false;
    try {
      base = swarm.startBase();
      Wait.until("the broker listens", WAIT_MILLIS_MAX, base::linksUp);
      startVan();
      TutorialSwarm.awaitContact(base, van);
      ready = true;
    } finally {
      if (!ready) {
        close();
      }
    }
  }

  FieldNode base() {
    return base;
  }

  FieldNode van() {
    return van;
  }

  TcpProxy proxy() {
    return proxy;
  }

  /** Returns the folder in which the van accepts files. */
  Path filesFolder() {
    return swarm.filesFolder(VAN);
  }

  void startVan() throws IOException, InterruptedException {
    van = swarm.startVan(VAN, proxy.port());
  }

  /** Kills the van or the base, and starts it again. */
  void kill(boolean killsVan) throws IOException, InterruptedException {
    if (killsVan) {
      van.kill();
      startVan();
    } else {
      base.kill();
      base = swarm.startBase();
    }
  }

  /** Kills both agents at once, and starts them again. */
  void killBoth() throws IOException, InterruptedException {
    van.kill();
    kill(false);
    startVan();
  }

  /** See {@link Collector#memory}. */
  List<Measurement> memory(String when) throws IOException {
    long broker = base.brokerResidentBytes();
    return List.of(
        memory("station, " + when, van.residentBytes()),
        memory("base, " + when, base.residentBytes() - broker),
        memory("broker, " + when, broker));
  }

  static Measurement memory(String owner, long bytes) {
    return new Measurement(
        new Metric("RAM of the " + owner, "MB", Metric.Better.LOWER), bytes / 1_024_000.0);
  }

  boolean isDone(String id) throws IOException {
    TaskRow task = base.call("task.show", Map.of("id", id)).as(TaskShow.class).row();
    if (task.status() == ReportedStatus.FAILED) {
      throw new IOException(task.why());
    }
    return task.status() == ReportedStatus.DONE;
  }

  /** Returns the time from adding a task for the van until the base shows it as done. */
  double taskSeconds() throws IOException, InterruptedException {
    String id = base.addNotifyTasks(VAN, List.of("check the pump")).getFirst();
    return Wait.until("the task is done", WAIT_MILLIS_MAX, () -> isDone(id));
  }

  @Override
  public void close() {
    Stream.of(van, base).filter(Objects::nonNull).forEach(FieldNode::close);
    proxy.close();
  }
}
