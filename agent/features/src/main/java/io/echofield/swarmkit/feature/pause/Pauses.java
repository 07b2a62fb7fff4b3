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
 * without an agent. Safe to use from any thread or process.
 */
public final class Pauses {
  /**
   * Maximum size of a pause file, enough for any reason that a call can supply. A larger file is an
   * indefinite pause.
   */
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

  /** Returns the pause of a check, or of the node if {@code check} is empty. */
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
   * Returns the swarm pause that this node must end, even if it has expired. The roster decides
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

  /** Returns the pause in a file. Deletes the file if the pause has expired. */
  private Optional<Pause> read(Path file) {
    Optional<Pause> pause = parsed(file);
    if (pause.filter(one -> one.isOver(clock.instant())).isEmpty()) {
      return pause;
    }
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      // The file may belong to another user; the pause has expired regardless.
      return Optional.empty();
    }
    return Optional.empty();
  }

  private static Optional<Pause> parsed(Path file) {
    try {
      return Optional.of(Pause.parse(FileText.readLenient(file, FILE_BYTES_MAX)));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      // The file is damaged or belongs to another user. Treat it as an indefinite pause.
      return Optional.of(new Pause(Optional.empty(), ""));
    }
  }

  /** Pauses a check with the rules that use its readings, or the node if {@code check} is empty. */
  public void begin(Optional<String> check, Pause pause) throws IOException {
    write(file(check), pause.text());
  }

  /** Records a swarm pause that this node must end. */
  public void beginOfSwarm(Pause pause) throws IOException {
    write(swarm, pause.text());
  }

  /** Forgets the pause of the swarm. */
  public void endOfSwarm() throws IOException {
    AtomicFile.delete(swarm);
  }

  /** Begins the pause of a check, or of the node, for an operator on another machine. */
  void beginRequested(Optional<String> check, Pause pause) throws IOException {
    write(file(check), REQUESTED + pause.text());
  }

  /**
   * Whether the check, or the node if {@code check} is empty, has a pause that was started locally.
   */
  boolean isLocal(Optional<String> check) throws IOException {
    Path file = file(check);
    return read(file).isPresent()
        && !(Files.isReadable(file)
            && FileText.readLenient(file, FILE_BYTES_MAX).startsWith(REQUESTED));
  }

  private static void write(Path file, String content) throws IOException {
    // Write atomically, because a truncated file would be an indefinite pause.
    Path hidden = file.resolveSibling("." + file.getFileName() + ".tmp");
    AtomicFile.write(hidden, file, content.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Ends the pause of a check, or of the node if {@code check} is empty; returns whether there was
   * one.
   */
  public boolean end(Optional<String> check) throws IOException {
    return AtomicFile.delete(file(check));
  }

  /** Returns the current time of the clock that determines expiry. */
  public Instant now() {
    return clock.instant();
  }
}
