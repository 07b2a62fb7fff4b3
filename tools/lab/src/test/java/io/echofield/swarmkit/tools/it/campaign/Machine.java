package io.echofield.swarmkit.tools.it.campaign;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.RunningAgents;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.ledger.ContinuityFile;
import io.echofield.swarmkit.app.node.SettingsSource;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.machine.FolderRemoval;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A whole agent in this process, with its disk and its network cable. */
final class Machine {

  final String name;

  /** Its folder, which a replacement takes over. */
  final Path place;

  private String links = "";
  private String checks = "";
  private String remediation = "";
  private String discarded = "none";
  private int healthSeconds = 3;
  private Optional<Agent> agent = Optional.empty();
  private Optional<TcpProxy> cable = Optional.empty();
  private boolean isCut;

  // the model
  final List<Withdrawal> withdrawals = new ArrayList<>();

  boolean isOperator;

  /** The line of the story in which it last stopped, started or lost its consent or link. */
  int disturbed = -1;

  Machine(String name, Path place) throws IOException {
    this.name = name;
    this.place = TrialFiles.folder(place);
    setClockError(Duration.ZERO);
    TrialFiles.folder(disk());
    TrialFiles.folder(files());
    TrialFiles.permit(TrialFiles.folder(data()), "rwx------");
    TrialFiles.write(
        data().resolve("accept.yaml"),
        "accept: {scripts: true, files: ['%s']}\n".formatted(files()),
        "rw-------");
  }

  Path disk() {
    return place.resolve("disk");
  }

  Path data() {
    return disk().resolve("data");
  }

  /** Returns the folder that its owner accepts for transfers. */
  Path files() {
    return disk().resolve("files");
  }

  /** Returns the folder in which it stores collected files, if it is the base. */
  Path collected() {
    return disk().resolve("collected");
  }

  Path config() {
    return place.resolve("config.yaml");
  }

  /** Returns a file with its name. Scripts do nothing while that is missing. */
  private Path power() {
    return place.resolve("power");
  }

  void listen(int port) {
    links = "http: {links: '127.0.0.1:%s'}".formatted(port);
  }

  void plugIn(TcpProxy toBase) {
    cable = Optional.of(toBase);
    links = "links: [{name: hq, http: 'http://127.0.0.1:%s'}]".formatted(toBase.port());
  }

  /** Adds a check and its rule to the next configuration. */
  void addRule(String check, String section) {
    checks = check;
    remediation = section;
  }

  /** Makes the next configuration discard what is under way from a removed station. */
  void discard(Machine removed) {
    discarded = discarded.equals("none") ? removed.name : discarded + " " + removed.name;
  }

  /** Applies from the agent's next start. */
  void setClockError(Duration error) throws IOException {
    Files.writeString(place.resolve(ClockPlugin.FILE), Long.toString(error.toMillis()));
  }

  void backUp() throws IOException {
    TrialFiles.snapshot(data(), place.resolve("backup"));
  }

  /** Replaces the stopped agent's data folder by the backup, except for the owner's consent. */
  void restore() throws IOException {
    Path backup = place.resolve("backup");
    Path consent = data().resolve("accept.yaml");
    Files.deleteIfExists(backup.resolve("accept.yaml"));
    // Withdrawing the last consent removes the file.
    if (Files.exists(consent)) {
      Files.move(consent, backup.resolve("accept.yaml"));
    }
    FolderRemoval.remove(data());
    Files.move(backup, data());
  }

  /** Changes a harmless setting, so that a reload has something to do. */
  void editConfig() throws IOException {
    healthSeconds = healthSeconds == 3 ? 4 : 3;
    String text =
        """
        node_id: %s
        data_dir: %s
        collected: {folder: '%s', discard: %s}
        sync: {interval: 1s, lease: 15s}
        health: {interval: %ss, checks: {%s}}
        notices: {silent_after: 10s}
        %s
        %s
        """
            .formatted(
                name, data(), collected(), discarded, healthSeconds, checks, links, remediation);
    Files.move(
        TrialFiles.write(place.resolve("draft"), text, "rw-r--r--"),
        config(),
        StandardCopyOption.ATOMIC_MOVE);
  }

  void start() throws IOException, AgentException {
    editConfig();
    TrialFiles.write(power(), name + "\n", "rw-r--r--");
    Surroundings here = new Surroundings(Map.of(), place, place.resolve("home"), name, config());
    SettingsSource source =
        () ->
            new SettingsLoader(here)
                .load(AgentFlags.none().with(AgentFlags.Flag.CONFIG, config().toString()));
    SettingsResult read = source.read();
    if (!(read instanceof SettingsResult.Loaded loaded)) {
      throw new AssertionError(read);
    }
    agent = Optional.of(Agent.start(loaded, RunningAgents.of(here), Optional.empty()));
    agent().reloadFrom(source);
  }

  void stop() {
    agent.ifPresent(Agent::close);
    agent = Optional.empty();
  }

  /**
   * Ends the agent and its scripts, and leaves the disk as it was while they ran. The caller cuts
   * the links first, so that no peer learns what the agent does while it stops.
   */
  void kill() throws Exception {
    Path image = place.resolve("image");
    NodeId id = agent().name();
    // On the driver thread, so that it cannot record the end of its scripts.
    var _ = agent().withoutCalls(() -> agent().node().driver().query(node -> freeze(image)).join());
    stop();
    FolderRemoval.remove(disk());
    Files.move(image, disk());
    // The same record with the new inodes, or the node would take the kill for a restore.
    ContinuityFile continuity = ContinuityFile.of(data().resolve("continuity"), id, true);
    continuity.save(continuity.load().savedRecord().orElseThrow());
  }

  private Path freeze(Path image) {
    try {
      Files.delete(power());
      TrialFiles.snapshot(disk(), image);
      return image;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Lets the cable lose all data. It keeps its port, which another test could take otherwise. */
  void cut() {
    cable.orElseThrow().blackhole();
    isCut = true;
  }

  void heal() throws IOException {
    cable.orElseThrow().heal();
    isCut = false;
  }

  /** Stops it for good. */
  void scrap() throws IOException {
    Files.deleteIfExists(power());
    cable.ifPresent(TcpProxy::close);
    stop();
  }

  boolean isOn() {
    return agent.isPresent();
  }

  boolean isConnected() {
    return isOn() && !isCut;
  }

  /** Returns the withdrawal of {@code scripts} or {@code files} that is in force. */
  Optional<Withdrawal> withdrawn(String word) {
    return withdrawals.stream().filter(one -> one.word.equals(word) && one.isInForce()).findAny();
  }

  /** Whether nothing has happened to it, and it has accepted everything, since a line. */
  boolean isCalmSince(int line) {
    return isConnected()
        && disturbed < line
        && withdrawals.stream().noneMatch(Withdrawal::isInForce);
  }

  Agent agent() {
    return agent.orElseThrow();
  }

  /** Makes a call that must succeed. */
  @CanIgnoreReturnValue
  AnswerFields ask(String call, Map<String, Object> arguments) {
    return AnswerPrinter.check(agent().api().call(call, arguments));
  }
}
