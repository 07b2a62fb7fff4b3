package io.echofield.swarmkit.app.membership.calls;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.ledger.TaskIndexFile;
import io.echofield.swarmkit.app.links.KnownAddresses;
import io.echofield.swarmkit.app.links.LinkModule;
import io.echofield.swarmkit.app.membership.RecoveryMarker;
import io.echofield.swarmkit.app.membership.TakeoverWindow;
import io.echofield.swarmkit.app.membership.answers.MovedTasks;
import io.echofield.swarmkit.app.membership.keys.Invitations;
import io.echofield.swarmkit.app.membership.keys.NewSwarm;
import io.echofield.swarmkit.app.membership.keys.NodeKeyFile;
import io.echofield.swarmkit.app.membership.keys.RosterFile;
import io.echofield.swarmkit.app.membership.keys.SwarmKeyFile;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.app.node.NodeHost;
import io.echofield.swarmkit.app.refusal.RefusalMapper;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.feature.retention.ArchiveFolder;
import io.echofield.swarmkit.feature.shared.SharedFile;
import io.echofield.swarmkit.link.tls.ServerKeys;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.machine.FolderRemoval;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.security.PrivateText;
import io.echofield.swarmkit.store.FolderSync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * Moves a node from one swarm to another, with the open tasks that it added. Entry IDs contain the
 * swarm's ID, so the old ledger is useless in the new swarm: it is archived as a separate data
 * folder, which commands can read.
 *
 * <p>The move is atomic across crashes. The new files are written to {@code entering.new}; renaming
 * that to {@code entering} commits the move. Then, or at the next start, the old files move to
 * {@code entering/past}, which becomes {@code past-TIME}, and the new files move into place. Each
 * step is idempotent. The file {@code entered} records the time: if the node was in the new swarm
 * before, its peers send back its earlier entries, which must not be mistaken for data loss.
 */
public final class SwarmMove {
  /** Files in the keys folder that belong to the swarm, not to the node. */
  private static final List<String> OF_SWARM =
      List.of(
          SwarmKeyFile.NAME,
          RosterFile.NAME,
          NewSwarm.AUTHORITY_FILE,
          Invitations.NAME,
          RecoveryMarker.NAME,
          TakeoverWindow.NAME,
          ServerKeys.INHERITED_NAME,
          KnownAddresses.NAME);

  private static final String PAST = "past";

  /**
   * Free disk space required for a move. It exceeds the size of a new ledger, without which the
   * node could not restart.
   */
  private static final long ROOM_BYTES = 16 * 1024 * 1024;

  private SwarmMove() {}

  /** Writes the keys and stored settings of the new swarm to an empty folder. */
  interface Entry {
    void write(NodeFolders fresh) throws AgentException, KeyException;
  }

  /**
   * Stops the node of an agent, moves it and starts it in the new swarm.
   *
   * @param before the node for which the move was prepared
   * @throws AgentException if the node changed its swarm meanwhile, or the folder cannot be written
   */
  static MovedTasks enter(NodeHost agent, AgentNode before, Entry entry) throws AgentException {
    return agent.withoutCalls(() -> move(agent, before, entry));
  }

  private static MovedTasks move(NodeHost agent, AgentNode before, Entry entry)
      throws AgentException {
    NodeFolders folders = new NodeFolders(agent.configured().dataDir());
    // Other nodes have taken over the tasks of a removed machine, and its later entries are not
    // valid.
    List<TaskView> tasks =
        before.authority().hasLeft() ? List.of() : before.driver().query(OpenTasks::own).join();
    boolean hadTasks = before.driver().query(OpenTasks::hasAny).join();
    Author oldKey = before.identity().signer().author();
    Optional<Path> archive =
        agent.change(
            before,
            () -> {
              before.stopBroker();
              // Running scripts could not be seen or cancelled in the new swarm.
              before.jobs().scripts().endAll();

              Optional<Path> past = make(folders, entry);
              boolean gaveUpKey =
                  past.isPresent() && Files.exists(nodeKey(new NodeFolders(past.get())));
              // In a closed swarm, the key may still be in use by the node that this one was cloned
              // from.
              if (gaveUpKey && before.closed().isEmpty()) {
                LinkModule.forgetKey(before.settings(), oldKey);
              }
              return past;
            });
    Optional<String> earlierTasks = hadTasks ? archive.map(Path::toString) : Optional.empty();

    Author newKey = agent.node().identity().signer().author();
    if (!newKey.equals(oldKey)
        && before.identity().swarm().swarmId().equals(agent.node().identity().swarm().swarmId())) {
      // The tasks stay with the member of which this machine was a copy.
      return new MovedTasks(earlierTasks, 0);
    }
    int kept = OpenTasks.addAfterMove(agent.node().driver(), tasks, oldKey, newKey).size();
    return new MovedTasks(earlierTasks, kept);
  }

  /**
   * Replaces the swarm's files in the data folder of a stopped node.
   *
   * @return the data folder with the old ledger; empty if there was none
   * @throws AgentException if the new files cannot be written; the node then stays in its old swarm
   */
  static Optional<Path> make(NodeFolders folders, Entry entry) throws AgentException {
    Path draft = draft(folders);
    NodeFolders fresh = new NodeFolders(draft);
    try {
      if (Files.getFileStore(folders.root()).getUsableSpace() < ROOM_BYTES) {
        throw new AgentException(
            Exit.CANNOT_CREATE,
            "there is no space for another ledger in " + folders.root(),
            "free 16 MB there");
      }
      FolderRemoval.remove(draft);
      PrivateText.folder(fresh.keys());
      PrivateText.folder(new NodeFolders(draft.resolve(PAST)).keys());
      entry.write(fresh);
      PrivateText.write(fresh.entered(), System.currentTimeMillis() + "\n");
      Files.move(draft, decided(folders));
      FolderSync.force(folders.root());
    } catch (IOException e) {
      throw RefusalMapper.cannotWrite(draft, e);
    } catch (KeyException e) {
      throw RefusalMapper.of(e);
    }
    return finish(folders);
  }

  /**
   * Completes a committed move, and discards an uncommitted one.
   *
   * @return the data folder with the old ledger; empty if there was none
   * @throws AgentException if a file cannot be moved
   */
  public static Optional<Path> finish(NodeFolders folders) throws AgentException {
    Path decided = decided(folders);
    Optional<Path> archive = Optional.empty();
    try {
      FolderRemoval.remove(draft(folders));
      if (!Files.isDirectory(decided)) {
        return Optional.empty();
      }
      Path aside = decided.resolve(PAST);
      if (Files.isDirectory(aside)) {
        NodeFolders past = new NodeFolders(aside);
        move(folders.store(), past.store());
        // The continuity file describes the old store and would not match the new one.
        move(folders.continuity(), past.continuity());
        move(folders.foldedTasks(), past.foldedTasks());
        FolderRemoval.remove(TaskIndexFile.folderBeside(folders.foldedTasks()));
        move(folders.kept(), past.kept());
        move(SharedFile.in(folders.root()), SharedFile.in(past.root()));
        move(ArchiveFolder.in(folders.root()), ArchiveFolder.in(past.root()));
        move(folders.entered(), past.entered());
        moveKeys(folders, past);
        if (Files.exists(nodeKey(new NodeFolders(decided)))) {
          // The node joins the new swarm with a different key.
          move(nodeKey(folders), nodeKey(past));
        }
        if (Files.exists(past.store())) {
          archive = Optional.of(Files.move(aside, free(folders)));
        } else {
          FolderRemoval.remove(aside);
        }
        FolderSync.force(folders.root());
      }
      NodeFolders fresh = new NodeFolders(decided);
      PrivateText.folder(folders.keys());
      move(fresh.kept(), folders.kept());
      move(fresh.entered(), folders.entered());
      moveKeys(fresh, folders);
      move(nodeKey(fresh), nodeKey(folders));
      Files.deleteIfExists(folders.keys().resolve(NodeKeyFile.PENDING_NAME));
      FolderSync.force(folders.keys());
      FolderSync.force(folders.root());
      FolderRemoval.remove(decided);
    } catch (IOException e) {
      throw new AgentException(
          Exit.CANNOT_CREATE,
          "cannot move the files in %s into place: %s".formatted(decided, FileErrors.of(e)),
          "check the folder's owner and restart the agent",
          e);
    }
    return archive;
  }

  private static Path draft(NodeFolders folders) {
    return folders.root().resolve("entering.new");
  }

  private static Path decided(NodeFolders folders) {
    return folders.root().resolve("entering");
  }

  private static Path free(NodeFolders folders) {
    String time = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString().replace(":", "");
    Path archive = folders.root().resolve("past-" + time);
    for (int number = 2; Files.exists(archive); number++) {
      archive = folders.root().resolve("past-" + time + "-" + number);
    }
    return archive;
  }

  private static void moveKeys(NodeFolders from, NodeFolders to) throws IOException {
    for (String name : OF_SWARM) {
      move(from.keys().resolve(name), to.keys().resolve(name));
    }
  }

  private static Path nodeKey(NodeFolders folders) {
    return folders.keys().resolve(NodeKeyFile.NAME);
  }

  /** Moves a file, unless an earlier attempt has already moved it. */
  private static void move(Path from, Path to) throws IOException {
    if (Files.exists(from)) {
      Files.move(from, to);
    }
  }
}
