package io.echofield.swarmkit.feature.pause;

import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.machine.FileText;
import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.security.SecondCopy;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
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

  /** Marker line in a pause file, indicating that a remote operator requested the pause. */
  private static final String REQUESTED_MARKER = "requested\n";

  private static final String NODE_FILE = "STOP";
  private static final String SWARM_FILE = "swarm-pause";

  private final Path nodeFile;
  private final Path swarmFile;
  private final InstantSource clock;

  public Pauses(Path dataFolder) {
    this(dataFolder, InstantSource.system());
  }

  Pauses(Path dataFolder, InstantSource clock) {
    this.nodeFile = dataFolder.resolve(NODE_FILE);
    this.swarmFile = dataFolder.resolve(SWARM_FILE);
    this.clock = clock;
  }

  /** Whether a file of this name in the data folder is a pause. */
  public static boolean isFileName(String name) {
    return name.equals(NODE_FILE) || name.startsWith(NODE_FILE + "-") || name.equals(SWARM_FILE);
  }

  private Path file(Optional<String> check) {
    return nodeFile.resolveSibling(nodeFile.getFileName() + check.map("-"::concat).orElse(""));
  }

  /** Returns the pause of the whole node. */
  public Optional<Pause> nodePause() {
    return read(nodeFile);
  }

  /** Returns the pause of a check, or of the node if {@code check} is empty. */
  public Optional<Pause> find(Optional<String> check) {
    return read(file(check));
  }

  /** Returns the pauses of single checks by their names. */
  public SortedMap<String, Pause> checkPauses() throws IOException {
    SortedMap<String, Pause> pauses = new TreeMap<>();
    String prefix = nodeFile.getFileName() + "-";
    for (Path file : FolderListing.of(nodeFile.getParent(), prefix + "*")) {
      String check = file.getFileName().toString().substring(prefix.length());
      read(file).ifPresent(pause -> pauses.put(check, pause));
    }
    return pauses;
  }

  /**
   * Returns the swarm pause that this node must end, even if it has expired. The roster decides
   * whether the swarm is paused.
   */
  public Optional<Pause> swarmPause() {
    return parse(swarmFile);
  }

  /** Returns the pauses of the node and of its checks as problems. */
  public List<Reason> problems() {
    List<Reason> problems = new ArrayList<>();
    nodePause().ifPresent(pause -> problems.add(pause.problem("")));
    try {
      checkPauses().forEach((check, pause) -> problems.add(pause.problem(check)));
    } catch (IOException e) {
      problems.add(PauseProblem.PAUSES_UNREADABLE.reason().with("cause", e.toString()));
    }
    return problems;
  }

  /** Returns the pause in a file. Deletes the file if the pause has expired. */
  private Optional<Pause> read(Path file) {
    Optional<Pause> pause = parse(file);
    if (pause.filter(one -> one.isExpired(clock.instant())).isEmpty()) {
      return pause;
    }
    try {
      delete(file);
    } catch (IOException e) {
      // The file may belong to another user; the pause has expired regardless.
      return Optional.empty();
    }
    return Optional.empty();
  }

  private static Optional<Pause> parse(Path file) {
    try {
      return Optional.of(Pause.parse(FileText.read(file, FILE_BYTES_MAX)));
    } catch (FileText.NoTextException e) {
      // Its end cannot be read, so the pause is indefinite, and says why.
      return Optional.of(new Pause(Optional.empty(), e.describe(file.getFileName())));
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
  public void saveSwarmPause(Pause pause) throws IOException {
    write(swarmFile, pause.text());
  }

  /** Forgets the pause of the swarm. */
  public void clearSwarmPause() throws IOException {
    delete(swarmFile);
  }

  /** Begins the pause of a check, or of the node, for an operator on another machine. */
  void beginRequested(Optional<String> check, Pause pause) throws IOException {
    write(file(check), REQUESTED_MARKER + pause.text());
  }

  /**
   * Whether the check, or the node if {@code check} is empty, has a pause that was started locally.
   */
  boolean isLocal(Optional<String> check) throws IOException {
    Path file = file(check);
    return read(file).isPresent() && !(Files.isReadable(file) && wasRequested(file));
  }

  private static boolean wasRequested(Path file) throws IOException {
    try {
      return FileText.read(file, FILE_BYTES_MAX).startsWith(REQUESTED_MARKER);
    } catch (FileText.NoTextException e) {
      return e.precedingLines().startsWith(REQUESTED_MARKER);
    }
  }

  private static void write(Path file, String content) throws IOException {
    // Write atomically, because a truncated file would be an indefinite pause.
    Path hidden = file.resolveSibling("." + file.getFileName() + ".tmp");
    SecondCopy.update(
        file, () -> AtomicFile.write(hidden, file, content.getBytes(StandardCharsets.UTF_8)));
  }

  /**
   * Ends the pause of a check, or of the node if {@code check} is empty; returns whether there was
   * one.
   */
  public boolean end(Optional<String> check) throws IOException {
    boolean existed = Files.exists(file(check), LinkOption.NOFOLLOW_LINKS);
    delete(file(check));
    return existed;
  }

  private static void delete(Path file) throws IOException {
    SecondCopy.update(file, () -> AtomicFile.delete(file));
  }

  /** Returns the current time of the clock that determines expiry. */
  public Instant now() {
    return clock.instant();
  }
}
