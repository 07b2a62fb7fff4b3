package io.echofield.swarmkit.app.membership.calls;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.ledger.TaskIndexFile;
import io.echofield.swarmkit.app.links.KnownAddresses;
import io.echofield.swarmkit.app.links.LinkModule;
import io.echofield.swarmkit.app.membership.RecoveryMarker;
import io.echofield.swarmkit.app.membership.TakeoverWindow;
import io.echofield.swarmkit.app.membership.ToolAccounts;
import io.echofield.swarmkit.app.membership.answers.MovedTasks;
import io.echofield.swarmkit.app.membership.keys.Invitations;
import io.echofield.swarmkit.app.membership.keys.NewSwarm;
import io.echofield.swarmkit.app.membership.keys.NodeKeyFile;
import io.echofield.swarmkit.app.membership.keys.RosterFile;
import io.echofield.swarmkit.app.membership.keys.SwarmKeyFile;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.app.node.NodeHost;
import io.echofield.swarmkit.app.refusal.RefusalMapper;
import io.echofield.swarmkit.broker.BrokerAccess.ToolAccount;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.feature.retention.ArchiveFolder;
import io.echofield.swarmkit.feature.shared.SharedFile;
import io.echofield.swarmkit.link.tls.ServerKeys;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.machine.FolderRemoval;
import io.echofield.swarmkit.security.BrokerCertificate;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.security.PrivateText;
import io.echofield.swarmkit.security.SecondCopy;
import io.echofield.swarmkit.store.FolderSync;
import io.echofield.swarmkit.store.mapdb.journal.JournalReserve;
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
  private static final List<String> SWARM_FILE_NAMES =
      List.of(
          SwarmKeyFile.NAME,
          RosterFile.NAME,
          NewSwarm.AUTHORITY_FILE,
          Invitations.FILE_NAME,
          RecoveryMarker.FILE_NAME,
          TakeoverWindow.FILE_NAME,
          TakeoverWindow.PRESENT_FILE_NAME,
          TakeoverWindow.ADMITTED_FILE_NAME,
          BaseSettings.RECOVERED_FILE_NAME,
          ServerKeys.INHERITED_FILE_NAME,
          KnownAddresses.FILE_NAME);

  /** Files of the broker key. They stay, unless the move brings new ones. */
  private static final List<String> BROKER_KEY_NAMES =
      List.of(BrokerCertificate.PASSWORD_NAME, BrokerCertificate.STORE_NAME);

  private static final String ARCHIVE_FOLDER = "past";

  /**
   * Free disk space required for a move. It exceeds the size of a new ledger, without which the
   * node could not restart.
   */
  private static final long FREE_BYTES_MIN = 16 * 1024 * 1024;

  private SwarmMove() {}

  /** Writes the keys and stored settings of the new swarm to an empty folder. */
  interface FileInstaller {
    void write(NodeFolders newFolders) throws AgentException, KeyException;
  }

  /** Returns whether a node is in a closed swarm, or has left one. */
  static boolean wasInClosedSwarm(AgentNode node) {
    return node.closedSwarm().isPresent()
        || Files.exists(new NodeFolders(node.settings().dataDir()).joinTimeFile());
  }

  /**
   * Stops the node of an agent, moves it and starts it in the new swarm.
   *
   * @param before the node for which the move was prepared
   * @throws AgentException if the node changed its swarm meanwhile, or the folder cannot be written
   */
  static MovedTasks moveNode(NodeHost agent, AgentNode before, FileInstaller installer)
      throws AgentException {
    return agent.withoutCalls(() -> move(agent, before, installer));
  }

  private static MovedTasks move(NodeHost agent, AgentNode before, FileInstaller installer)
      throws AgentException {
    NodeFolders folders = new NodeFolders(agent.configured().dataDir());
    // Other nodes have taken over the tasks of a removed machine, and its later entries are not
    // valid.
    List<TaskView> tasks =
        before.authority().wasRemoved()
            ? List.of()
            : before.driver().query(OpenTasks::createdBy).join();
    boolean hadTasks = before.driver().query(OpenTasks::hasAny).join();
    Author oldKey = before.identity().signer().author();
    // The base that these accounts came from may have been stolen.
    List<ToolAccount> removed = BaseSettings.recoveredAccounts(before);
    List<ToolAccount> remaining =
        before.admissions().toolAccounts().all().stream()
            .filter(one -> !removed.contains(one))
            .toList();
    List<String> keptNames = wasInClosedSwarm(before) ? names(remaining) : List.of();
    Optional<Path> archive =
        agent.change(
            before,
            () -> {
              before.stopBroker();
              // Running scripts could not be seen or cancelled in the new swarm.
              before.jobs().scripts().stopAll();

              Optional<Path> archived =
                  replaceFiles(
                      folders,
                      newFolders -> {
                        installer.write(newFolders);
                        renewBrokerKey(before, newFolders);
                        if (!removed.isEmpty()) {
                          writeAccounts(newFolders, remaining);
                        }
                      });
              boolean gaveUpKey =
                  archived.isPresent() && Files.exists(nodeKey(new NodeFolders(archived.get())));
              // In a closed swarm, the key may still be in use by the node that this one was cloned
              // from.
              if (gaveUpKey && before.closedSwarm().isEmpty()) {
                LinkModule.forgetKey(before.settings(), oldKey);
              }
              return archived;
            });
    Optional<String> earlierTasks = hadTasks ? archive.map(Path::toString) : Optional.empty();

    Author newKey = agent.node().identity().signer().author();
    if (!newKey.equals(oldKey)
        && before.identity().swarm().swarmId().equals(agent.node().identity().swarm().swarmId())) {
      // This machine was a clone, so the tasks stay with the original member.
      return new MovedTasks(earlierTasks, 0, keptNames, names(removed));
    }
    int kept = OpenTasks.addAfterMove(agent.node().driver(), tasks, oldKey, newKey).size();
    return new MovedTasks(earlierTasks, kept, keptNames, names(removed));
  }

  private static List<String> names(List<ToolAccount> accounts) {
    return accounts.stream().map(ToolAccount::name).toList();
  }

  private static void writeAccounts(NodeFolders newFolders, List<ToolAccount> accounts)
      throws AgentException {
    try {
      PrivateText.write(accountsFile(newFolders), ToolAccounts.format(accounts));
    } catch (IOException e) {
      throw RefusalMapper.cannotWrite(accountsFile(newFolders), e);
    }
  }

  private static Path accountsFile(NodeFolders folders) {
    return folders.keys().resolve(ToolAccounts.FILE_NAME);
  }

  /**
   * Gives a former member a new broker key if it enters another swarm with a new node key. Its old
   * one may come from a stolen base's recovery file.
   */
  private static void renewBrokerKey(AgentNode before, NodeFolders newFolders) throws KeyException {
    Path oldKeys = new NodeFolders(before.settings().dataDir()).keys();
    boolean changesSwarm =
        SwarmKeyFile.read(newFolders.keys())
            .filter(
                next -> !next.credentials().swarmId().equals(before.identity().swarm().swarmId()))
            .isPresent();
    if (changesSwarm
        && wasInClosedSwarm(before)
        && Files.exists(nodeKey(newFolders))
        && hasBrokerKey(oldKeys)) {
      var _ = BrokerCertificate.loadOrCreate(newFolders.keys());
    }
  }

  private static boolean hasBrokerKey(Path keys) {
    return Files.exists(keys.resolve(BrokerCertificate.STORE_NAME));
  }

  /**
   * Replaces the swarm's files in the data folder of a stopped node.
   *
   * @return the data folder with the old ledger; empty if there was none
   * @throws AgentException if the new files cannot be written; the node then stays in its old swarm
   */
  static Optional<Path> replaceFiles(NodeFolders folders, FileInstaller installer)
      throws AgentException {
    Path draft = draftFolder(folders);
    NodeFolders newFolders = new NodeFolders(draft);
    try {
      if (Files.getFileStore(folders.root()).getUsableSpace() < FREE_BYTES_MIN) {
        throw new AgentException(
            Exit.CANNOT_CREATE,
            "there is no space for another ledger in " + folders.root(),
            "free 16 MB there");
      }
      FolderRemoval.remove(draft);
      PrivateText.ensureFolder(newFolders.keys());
      PrivateText.ensureFolder(new NodeFolders(draft.resolve(ARCHIVE_FOLDER)).keys());
      installer.write(newFolders);
      PrivateText.write(newFolders.joinTimeFile(), System.currentTimeMillis() + "\n");
      Files.move(draft, committedFolder(folders));
      FolderSync.force(folders.root());
    } catch (IOException e) {
      throw RefusalMapper.cannotWrite(draft, e);
    } catch (KeyException e) {
      throw RefusalMapper.toAgentException(e);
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
    Path committed = committedFolder(folders);
    Optional<Path> archive = Optional.empty();
    try {
      FolderRemoval.remove(draftFolder(folders));
      if (!Files.isDirectory(committed)) {
        return Optional.empty();
      }
      Path archiveDraft = committed.resolve(ARCHIVE_FOLDER);
      if (Files.isDirectory(archiveDraft)) {
        NodeFolders archived = new NodeFolders(archiveDraft);
        move(folders.store(), archived.store());
        JournalReserve.delete(archived.store());
        // The continuity file describes the old store and would not match the new one.
        move(folders.continuity(), archived.continuity());
        move(folders.taskStateCache(), archived.taskStateCache());
        FolderRemoval.remove(TaskIndexFile.taskFolderOf(folders.taskStateCache()));
        move(folders.storedSettings(), archived.storedSettings());
        move(SharedFile.pathIn(folders.root()), SharedFile.pathIn(archived.root()));
        move(ArchiveFolder.pathIn(folders.root()), ArchiveFolder.pathIn(archived.root()));
        move(folders.joinTimeFile(), archived.joinTimeFile());
        moveKeys(SWARM_FILE_NAMES, folders, archived);
        if (hasBrokerKey(new NodeFolders(committed).keys())) {
          moveKeys(BROKER_KEY_NAMES, folders, archived);
        }
        if (Files.exists(nodeKey(new NodeFolders(committed)))) {
          // The node joins the new swarm with a different key.
          move(nodeKey(folders), nodeKey(archived));
        }
        if (Files.exists(accountsFile(new NodeFolders(committed)))) {
          move(accountsFile(folders), accountsFile(archived));
        }
        if (Files.exists(archived.store())) {
          archive = Optional.of(Files.move(archiveDraft, unusedArchivePath(folders)));
        } else {
          FolderRemoval.remove(archiveDraft);
        }
        FolderSync.force(folders.root());
      }
      NodeFolders newFolders = new NodeFolders(committed);
      PrivateText.ensureFolder(folders.keys());
      move(newFolders.storedSettings(), folders.storedSettings());
      move(newFolders.joinTimeFile(), folders.joinTimeFile());
      moveKeys(SWARM_FILE_NAMES, newFolders, folders);
      moveKeys(BROKER_KEY_NAMES, newFolders, folders);
      move(nodeKey(newFolders), nodeKey(folders));
      move(accountsFile(newFolders), accountsFile(folders));
      Path pendingKey = folders.keys().resolve(NodeKeyFile.PENDING_NAME);
      SecondCopy.update(pendingKey, () -> Files.deleteIfExists(pendingKey));
      FolderSync.force(folders.keys());
      FolderSync.force(folders.root());
      FolderRemoval.remove(committed);
    } catch (IOException e) {
      throw new AgentException(
          Exit.CANNOT_CREATE,
          "cannot move the files in %s into place: %s".formatted(committed, FileErrors.of(e)),
          "check the folder's owner and restart the agent",
          e);
    }
    return archive;
  }

  private static Path draftFolder(NodeFolders folders) {
    return folders.root().resolve("entering.new");
  }

  private static Path committedFolder(NodeFolders folders) {
    return folders.root().resolve("entering");
  }

  private static Path unusedArchivePath(NodeFolders folders) {
    String time = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString().replace(":", "");
    Path archive = folders.root().resolve("past-" + time);
    for (int number = 2; Files.exists(archive); number++) {
      archive = folders.root().resolve("past-" + time + "-" + number);
    }
    return archive;
  }

  private static void moveKeys(List<String> names, NodeFolders from, NodeFolders to)
      throws IOException {
    for (String name : names) {
      move(from.keys().resolve(name), to.keys().resolve(name));
    }
  }

  private static Path nodeKey(NodeFolders folders) {
    return folders.keys().resolve(NodeKeyFile.NAME);
  }

  /** Moves a file, unless an earlier attempt has already moved it. Deletes its second copy. */
  private static void move(Path from, Path to) throws IOException {
    if (Files.exists(from)) {
      SecondCopy.update(from, () -> Files.move(from, to));
    }
  }
}
