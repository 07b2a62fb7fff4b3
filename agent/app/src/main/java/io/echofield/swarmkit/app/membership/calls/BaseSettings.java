package io.echofield.swarmkit.app.membership.calls;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.membership.LineSet;
import io.echofield.swarmkit.app.membership.ToolAccounts;
import io.echofield.swarmkit.app.membership.answers.SwarmRecovered.Inherited;
import io.echofield.swarmkit.app.membership.keys.BaseSettingsText;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.app.node.NodeHost;
import io.echofield.swarmkit.app.refusal.RefusalMapper;
import io.echofield.swarmkit.app.settings.ConfigFile;
import io.echofield.swarmkit.app.settings.ConsentFile;
import io.echofield.swarmkit.broker.BrokerAccess.ToolAccount;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.machine.FileText;
import io.echofield.swarmkit.machine.FolderRemoval;
import io.echofield.swarmkit.security.PrivateText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Takes a base's own settings and broker accounts into a recovery file, and out of it. */
final class BaseSettings {
  /** The folder, in the data folder, with the lost base's settings. Nothing reads it. */
  private static final String REVIEW_FOLDER = "recovered-settings";

  /** The file, in the keys folder, with the password hashes that recovery files contained. */
  static final String RECOVERED_FILE_NAME = "takeover.accounts";

  private BaseSettings() {}

  /**
   * Reads this node's configuration, consent, stored settings and accounts.
   *
   * @throws AgentException if one of these files exists, but cannot be read
   */
  static BaseSettingsText read(NodeHost agent) throws AgentException {
    Path dataDir = agent.configured().dataDir();
    Optional<Path> config = agent.loaded().flatMap(SettingsResult.Loaded::file);
    SortedMap<String, String> contentByName = new TreeMap<>();
    if (config.isPresent()) {
      add(contentByName, "config.yaml", config.get());
    }
    add(contentByName, "accept.yaml", ConsentFile.of(config, dataDir).path());
    add(contentByName, "fleet.yaml", new NodeFolders(dataDir).storedSettings());
    contentByName.put(
        ToolAccounts.FILE_NAME,
        ToolAccounts.format(agent.node().admissions().toolAccounts().all()));
    return new BaseSettingsText(System.currentTimeMillis(), contentByName);
  }

  /** Returns the node's accounts that still have the password from a recovery file. */
  static List<ToolAccount> recoveredAccounts(AgentNode node) {
    List<String> hashes = LineSet.read(recoveredFile(node));
    return node.admissions().toolAccounts().all().stream()
        .filter(account -> hashes.contains(account.passwordHash().hex()))
        .toList();
  }

  private static Path recoveredFile(AgentNode node) {
    return new NodeFolders(node.settings().dataDir()).keys().resolve(RECOVERED_FILE_NAME);
  }

  private static void add(Map<String, String> contentByName, String name, Path file)
      throws AgentException {
    try {
      if (!Files.notExists(file)) {
        contentByName.put(name, FileText.read(file, ConfigFile.BYTES_MAX));
      }
    } catch (FileText.NoTextException e) {
      throw new AgentException(Exit.FAILED, e.describe(file), "then repeat the command", e);
    } catch (IOException e) {
      throw new AgentException(
          Exit.FAILED,
          "cannot read " + file + ": " + FileErrors.of(e),
          "let the node's user read it, and repeat the command",
          e);
    }
  }

  /**
   * Adds the accounts to a node's broker, and saves the settings for review. They are not applied,
   * because they may name disks and addresses that this machine lacks.
   *
   * @param wasBase whether the node had the authority key before this command
   */
  static Inherited inherit(AgentNode node, BaseSettingsText lost, boolean wasBase)
      throws AgentException {
    Path folder = node.settings().dataDir().toAbsolutePath().resolve(REVIEW_FOLDER);
    SortedMap<String, String> contentByName = new TreeMap<>(lost.contentByName());
    String accountsText = contentByName.remove(ToolAccounts.FILE_NAME);
    ToolAccounts own = node.admissions().toolAccounts();
    try {
      List<ToolAccount> accounts =
          accountsText == null
              ? List.of()
              : ToolAccounts.parse(Path.of("recovery file"), accountsText);
      LineSet.add(
          recoveredFile(node), accounts.stream().map(one -> one.passwordHash().hex()).toList());
      // A repeated command must not bring back an account that was removed since.
      if (!wasBase || !own.isChangedAfter(lost.writtenMillis())) {
        own.inherit(accounts);
      }
      FolderRemoval.remove(folder);
      PrivateText.ensureFolder(folder);
      for (Map.Entry<String, String> file : contentByName.entrySet()) {
        PrivateText.write(folder.resolve(file.getKey()), file.getValue());
      }
      return new Inherited(
          accounts.stream().filter(own.all()::contains).map(ToolAccount::name).toList(),
          accounts.stream().filter(one -> !own.all().contains(one)).map(ToolAccount::name).toList(),
          folder.toString());
    } catch (IOException e) {
      throw RefusalMapper.cannotWrite(node.settings().dataDir(), e);
    }
  }
}
