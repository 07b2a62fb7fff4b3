package io.echofield.swarmkit.feature.pause;

import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.machine.FileText;
import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The pauses of one node, each a file in its data folder: {@code STOP} for the node, {@code
 * STOP-web} for the check {@code web}. They survive a restart, and people can make and remove them
 * without an agent. Any thread and process.
 */
public final class Pauses {
  /** Room for any reason that a call may give. A longer file is a pause without end. */
  private static final int FILE_BYTES_MAX = 4 << 20;

  /** A line in the file of a pause that an operator has requested. */
  private static final String REQUESTED = "requested\n";

  private final Path node;
  private final Path swarm;
  private final InstantSource clock;

  public Pauses(Path dataFolder) {
    this(dataFolder, InstantSource.system());
  }

  Pauses(Path dataFolder, InstantSource clock) {
    this.node = dataFolder.resolve("STOP");
    this.swarm = dataFolder.resolve("swarm-pause");
    this.clock = clock;
  }

  private Path file(Optional<String> check) {
    return node.resolveSibling(node.getFileName() + check.map("-"::concat).orElse(""));
  }

  /** Returns the pause of the whole node. */
  public Optional<Pause> ofNode() {
    return read(node);
  }

  /** Returns the pause of a check, or else of the node. */
  public Optional<Pause> of(Optional<String> check) {
    return read(file(check));
  }

  /** Returns the pauses of single checks by their names. */
  public SortedMap<String, Pause> ofChecks() throws IOException {
    SortedMap<String, Pause> pauses = new TreeMap<>();
    String begin = node.getFileName() + "-";
    for (Path file : FolderListing.of(node.getParent(), begin + "*")) {
      String check = file.getFileName().toString().substring(begin.length());
      read(file).ifPresent(pause -> pauses.put(check, pause));
    }
    return pauses;
  }

  /**
   * Returns the pause of the swarm that this node has to end; it may be over. The roster decides
   * whether the swarm is paused.
   */
  public Optional<Pause> ofSwarm() {
    return parsed(swarm);
  }

  /** Returns the pauses of the node and of its checks as problems. */
  public List<Reason> problems() {
    List<Reason> problems = new ArrayList<>();
    ofNode().ifPresent(pause -> problems.add(pause.problem("")));
    try {
      ofChecks().forEach((check, pause) -> problems.add(pause.problem(check)));
    } catch (IOException e) {
      problems.add(PauseProblem.PAUSES_UNREADABLE.reason().with("cause", e.toString()));
    }
    return problems;
  }

  /** Returns the pause in a file, which is removed once it is over. */
  private Optional<Pause> read(Path file) {
    Optional<Pause> pause = parsed(file);
    if (pause.filter(one -> one.isOver(clock.instant())).isEmpty()) {
      return pause;
    }
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      return Optional.empty(); // of another user; its time is over all the same
    }
    return Optional.empty();
  }

  private static Optional<Pause> parsed(Path file) {
    try {
      return Optional.of(Pause.parse(FileText.readLenient(file, FILE_BYTES_MAX)));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      // Damaged, or of another user: it was made to pause something, so it does.
      return Optional.of(new Pause(Optional.empty(), ""));
    }
  }

  /** Pauses a check with the rules that use its readings, or else the node. */
  public void begin(Optional<String> check, Pause pause) throws IOException {
    write(file(check), pause.text());
  }

  /** Notes a pause of the swarm that this node has to end. */
  public void beginOfSwarm(Pause pause) throws IOException {
    write(swarm, pause.text());
  }

  /** Forgets the pause of the swarm. */
  public void endOfSwarm() throws IOException {
    AtomicFile.delete(swarm);
  }

  /** Begins the pause of a check, or else of the node, for an operator on another machine. */
  void beginRequested(Optional<String> check, Pause pause) throws IOException {
    write(file(check), REQUESTED + pause.text());
  }

  /** Whether a check, or else the node, has a pause that was begun on this machine. */
  boolean isLocal(Optional<String> check) throws IOException {
    Path file = file(check);
    return read(file).isPresent()
        && !(Files.isReadable(file)
            && FileText.readLenient(file, FILE_BYTES_MAX).startsWith(REQUESTED));
  }

  private static void write(Path file, String content) throws IOException {
    // Complete or not at all: half a pause would have no end.
    Path hidden = file.resolveSibling("." + file.getFileName() + ".tmp");
    AtomicFile.write(hidden, file, content.getBytes(StandardCharsets.UTF_8));
  }

  /** Ends the pause of a check, or else of the node; returns whether there was one. */
  public boolean end(Optional<String> check) throws IOException {
    return AtomicFile.delete(file(check));
  }

  /** Returns the time by which pauses end. */
  public Instant now() {
    return clock.instant();
  }
}
