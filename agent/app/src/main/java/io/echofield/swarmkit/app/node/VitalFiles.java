package io.echofield.swarmkit.app.node;

import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.links.KnownAddresses;
import io.echofield.swarmkit.app.membership.ToolAccounts;
import io.echofield.swarmkit.app.membership.keys.Invitations;
import io.echofield.swarmkit.app.membership.keys.NewSwarm;
import io.echofield.swarmkit.app.membership.keys.NodeKeyFile;
import io.echofield.swarmkit.app.membership.keys.RosterFile;
import io.echofield.swarmkit.app.membership.keys.SwarmKeyFile;
import io.echofield.swarmkit.app.settings.ConsentFile;
import io.echofield.swarmkit.feature.pause.Pauses;
import io.echofield.swarmkit.link.tls.ServerKeys;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.security.BrokerCertificate;
import io.echofield.swarmkit.security.CopiedContent;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.security.PrivateFiles;
import io.echofield.swarmkit.security.SecondCopy;
import io.echofield.swarmkit.store.mapdb.recovery.Quarantine;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files of a data folder that cannot be rebuilt, and so have a {@link SecondCopy}. */
public final class VitalFiles {
  private static final Logger LOG = LoggerFactory.getLogger(VitalFiles.class);

  private final NodeFolders folders;

  public VitalFiles(NodeFolders folders) {
    this.folders = folders;
  }

  private interface KeyLoader {
    Object load(Path keys) throws KeyException;
  }

  /**
   * Restores the damaged files, and brings the copies of the others up to date. Failures are only
   * logged. The caller holds the folder's lock.
   */
  public void repair() {
    repairKey(NodeKeyFile.NAME, keys -> NodeKeyFile.loadOrCreate(keys, new SecureRandom()));
    repairKey(NodeKeyFile.PENDING_NAME, NodeKeyFile::readPending);
    repairKey(SwarmKeyFile.NAME, SwarmKeyFile::read);
    repairKey(NewSwarm.AUTHORITY_FILE, NewSwarm::authority);
    repairKey(RosterFile.NAME, RosterFile::readUndecoded);
    // The password comes first, because the key stores need it.
    repairKey(BrokerCertificate.PASSWORD_NAME, BrokerCertificate::loadOrCreate);
    repairKey(BrokerCertificate.STORE_NAME, BrokerCertificate::loadOrCreate);
    repairKey(
        ServerKeys.INHERITED_FILE_NAME, keys -> BrokerCertificate.loadOrCreate(keys).allPins());
    repairText(folders.keys().resolve(Invitations.FILE_NAME), CopiedContent.LOGINS);
    repairText(folders.keys().resolve(ToolAccounts.FILE_NAME), CopiedContent.LOGINS);
    repairText(folders.keys().resolve(KnownAddresses.FILE_NAME), CopiedContent.SETTINGS);
    repairText(folders.storedSettings(), CopiedContent.SETTINGS);
    repairText(ConsentFile.inDataDir(folders.root()).path(), CopiedContent.DECISION);
    Stream.ofNullable(folders.root().toFile().list())
        .flatMap(Stream::of)
        .map(name -> name.replaceFirst("^" + SecondCopy.PREFIX, ""))
        .filter(Pauses::isFileName)
        .distinct()
        .forEach(name -> repairText(folders.root().resolve(name), CopiedContent.DECISION));
  }

  private void repairKey(String name, KeyLoader loader) {
    Path file = folders.keys().resolve(name);
    // A loader also refuses loose permissions, which are no damage.
    repairFile(
        file,
        CopiedContent.KEY,
        () -> loads(loader) || !loads(keys -> PrivateFiles.read(file, Integer.MAX_VALUE)));
  }

  private boolean loads(KeyLoader loader) {
    try {
      var _ = loader.load(folders.keys());
      return true;
    } catch (KeyException e) {
      return false;
    }
  }

  /** Does not parse the text, because a typo is no damage. */
  private void repairText(Path file, CopiedContent kind) {
    repairFile(file, kind, () -> true);
  }

  private void repairFile(Path file, CopiedContent kind, BooleanSupplier isValid) {
    try {
      if (SecondCopy.repair(file, kind, isValid)) {
        Quarantine.markDamaged(folders.store());
        LOG.warn("file={} state=restored reason=\"it was damaged\"", file);
      }
    } catch (IOException e) {
      LOG.warn("file={} state=not-restored reason=\"{}\"", file, FileErrors.of(e));
    }
  }
}
