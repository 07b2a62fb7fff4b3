package io.echofield.swarmkit.feature.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.driver.Worker;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.remedy.RemedyException;
import io.echofield.swarmkit.remedy.UpgradeConsent;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports to the {@linkplain UpgradeGuard guard} which parts of this agent work while the {@code
 * upgrade} order runs. The old version's report is the baseline that the new version must match.
 *
 * <p>The guard belongs to the old version, so later versions must keep all lines of the report.
 */
final class UpgradeReport {
  private static final Path FILE = Path.of("/run/echofield/upgrade-report");
  private static final long POLL_MILLIS = 500;
  private static final int ENTRIES_MAX = 4_096;
  private static final long ROOT_CALL_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final Logger LOG = LoggerFactory.getLogger(UpgradeReport.class);

  // Set at construction.
  private final UpgradeHost host;
  private final Consumer<Job.RunAction> onTrial;
  private final NodeDriver driver;
  private final NodeClient client;
  private final UpgradeGuard guard;
  private final Worker timer = new Worker("upgrade", this::writeReport);

  // The checks that this node has passed during an upgrade trial. Confined to the timer's thread.
  private Optional<StoredEntry> trialNote = Optional.empty();
  private boolean confirmed;
  private boolean reachedRoot;
  private long nextRootCallNanos = System.nanoTime();

  /**
   * Creates a report that calls {@code onTrial} when a trial begins. The callback must not block.
   */
  UpgradeReport(
      FeatureContext node, UpgradeHost host, UpgradeGuard guard, Consumer<Job.RunAction> onTrial) {
    this.host = host;
    this.guard = guard;
    this.onTrial = onTrial;
    this.driver = node.driver();
    this.client = node.client();
  }

  void start() {
    driver.addHook((any, node, now) -> {
      runningUpgrade(node).ifPresent(job -> timer.schedule(POLL_MILLIS));
      return Long.MAX_VALUE;
    });
  }

  private Optional<Job.RunAction> runningUpgrade(SwarmNode node) {
    return host.scripts().stream()
        .filter(job -> job.action().equals(UpgradeConsent.ACTION) && node.isRunning(job.task()))
        .findFirst();
  }

  private void writeReport() throws IOException {
    Optional<Job.RunAction> job = client.query(this::runningUpgrade);
    if (job.isEmpty()) {
      Files.deleteIfExists(FILE);
      return;
    }
    timer.schedule(POLL_MILLIS);
    boolean trial = guard.isTrial();
    if (trial) {
      runTrialChecks(job.get());
    }
    boolean writes =
        client.query(node -> node.readOnly().isEmpty()) && (!trial || trialNote.isPresent());
    List<String> lines =
        List.of(
            // The changing timestamp shows the guard that the agent is not hung.
            "time=" + System.nanoTime(),
            "build=" + client.query(SwarmNode::version),
            "format=" + host.storeFormat(),
            "store=" + host.storeFolder().toAbsolutePath(),
            yesNoLine("writes", writes),
            yesNoLine("health", client.query(SwarmNode::hasChecked)),
            yesNoLine("root", !trial || reachedRoot),
            yesNoLine("broker", host.brokerListens()),
            yesNoLine(
                "contact",
                trial ? confirmed : client.query(node -> hasLastingContact(node, job.get()))));
    Path draft = FILE.resolveSibling(FILE.getFileName() + ".new");
    AtomicFile.write(draft, FILE, (String.join("\n", lines) + "\n").getBytes(UTF_8));
  }

  /**
   * Runs the trial checks: writes an entry, checks that a peer has confirmed it, and calls
   * the root process.
   */
  private void runTrialChecks(Job.RunAction job) {
    TaskKey task = job.task().key();
    String text = UpgradeTexts.trialNote(client.query(SwarmNode::version));
    if (trialNote.isEmpty()
        && !client.command(new Command.AddNote(task, text), "upgrade").isError()) {
      onTrial.accept(job);
      trialNote =
          client.query(node ->
              node.ledger().reader().history(task, 0, ENTRIES_MAX).stream()
                  .filter(stored -> stored.entry().author().equals(node.self()))
                  .reduce((earlier, later) -> later));
    }
    confirmed = confirmed || (trialNote.isPresent() && client.query(this::isConfirmed));
    if (!reachedRoot && System.nanoTime() - nextRootCallNanos >= 0) {
      reachedRoot = reachesRoot();
      nextRootCallNanos = System.nanoTime() + ROOT_CALL_NANOS;
    }
  }

  /**
   * Returns whether the root process responds. Without it, no later upgrade could repair this
   * version.
   */
  private boolean reachesRoot() {
    try {
      host.probeRoot(System.nanoTime() + ROOT_CALL_NANOS);
      return true;
    } catch (RemedyException e) {
      LOG.warn("upgrade root=failed reason=\"{}\"", e.getMessage());
      return false;
    }
  }

  private boolean hasLastingContact(SwarmNode node, Job.RunAction job) {
    return node.ledger()
        .task(job.task().key())
        .filter(task -> host.hasLastingContact(node, task.creator()))
        .isPresent();
  }

  private boolean isConfirmed(SwarmNode node) {
    return node.links().stream()
        .flatMap(link -> link.peers().stream())
        .anyMatch(
            peer -> host.hears(node, peer) && node.hasConfirmed(peer, trialNote.orElseThrow()));
  }

  private static String yesNoLine(String name, boolean holds) {
    return name + (holds ? "=yes" : "=no");
  }

  void stop() {
    timer.close();
  }
}
