package io.echofield.swarmkit.app.membership.keys;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.security.Ed25519Keys;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.KeyException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;

/**
 * A membership as a file: the key of a node that is a member already, the swarm's key, and the
 * roster. Whoever has the text can act as that node.
 *
 * @param cell the cell of the swarm's nodes
 */
public record MembershipText(
    NodeId node, Ed25519Signer signer, ClosedSwarm swarm, String cell, List<Entry> roster) {
  private static final String KIND = "echofield-membership";
  private static final int VERSION = 1;
  private static final String NODE = "node";
  private static final String SEED = "seed";
  private static final String SWARM_NAME = "swarm-name";
  private static final String SWARM_ID = "swarm-id";
  private static final String SWARM_KEY = "swarm-key";
  private static final String AUTHORITY = "authority-public-key";
  private static final String TITLE = "title";
  private static final String KEY_VERSION = "key-version";
  private static final String CELL = "cell";
  private static final String ROSTER = "roster";

  public MembershipText {
    roster = List.copyOf(roster);
  }

  /** Whether a text begins like a membership, unlike an invitation's code. */
  public static boolean isOne(String text) {
    return text.startsWith(KIND + ":");
  }

  /**
   * Formats the file.
   *
   * @throws KeyException if the roster is too long
   */
  public String text() throws KeyException {
    SwarmCredentials closed = swarm.credentials();
    Bytes fields =
        KeyText.write(
            KIND,
            VERSION,
            NODE,
            node.text(),
            SEED,
            signer.seed().hex(),
            SWARM_NAME,
            closed.name(),
            SWARM_ID,
            closed.swarmId().bytes().hex(),
            SWARM_KEY,
            closed.accountKey().hex(),
            AUTHORITY,
            closed.authorityPublicKey().orElseThrow().hex(),
            TITLE,
            swarm.title(),
            KEY_VERSION,
            Integer.toString(swarm.keyVersion()),
            CELL,
            cell,
            ROSTER,
            Base64.getEncoder().encodeToString(RosterFile.encode(roster).toArray()));
    return new String(fields.toArray(), StandardCharsets.UTF_8)
        + "# Whoever has this file is the node "
        + node
        + ". On its machine type: echofield join FILE\n"
        + "# Then delete it.\n";
  }

  /**
   * Parses the file.
   *
   * @param codecs returns the entry codec of a swarm
   * @throws KeyException if the text has another form
   */
  public static MembershipText parse(String text, Function<SwarmHash, EntryCodec> codecs)
      throws KeyException {
    Path name = Path.of("membership file");
    KeyText fields =
        KeyText.read(
            name,
            Bytes.copyOf(text.getBytes(StandardCharsets.UTF_8)),
            KIND,
            VERSION,
            List.of(
                NODE,
                SEED,
                SWARM_NAME,
                SWARM_ID,
                SWARM_KEY,
                AUTHORITY,
                TITLE,
                KEY_VERSION,
                CELL,
                ROSTER));
    SwarmId id = new SwarmId(fields.hex(SWARM_ID, SwarmId.BYTES));
    try {
      ClosedSwarm swarm =
          ClosedSwarm.of(
              fields.text(SWARM_NAME),
              id,
              fields.hex(SWARM_KEY, SwarmCredentials.KEY_BYTES),
              fields.hex(AUTHORITY, Ed25519Keys.PUBLIC_KEY_BYTES),
              fields.text(TITLE),
              Integer.parseInt(fields.text(KEY_VERSION)));
      return new MembershipText(
          new NodeId(fields.text(NODE)),
          Ed25519Signer.ofSeed(fields.hex(SEED, Ed25519Signer.SEED_BYTES)),
          swarm,
          fields.text(CELL),
          RosterFile.decode(
              name,
              Bytes.copyOf(Base64.getDecoder().decode(fields.text(ROSTER))),
              codecs.apply(new SwarmHash(id))));
    } catch (IllegalArgumentException e) {
      // Leave out the original message: it may quote a secret.
      throw new KeyException(name + ": damaged: copy it again", e);
    }
  }

  /**
   * Writes the node's key, the swarm's key and the roster to a keys folder.
   *
   * @throws KeyException if a file cannot be written
   */
  public void install(Path keysFolder) throws KeyException {
    NodeKeyFile.write(keysFolder, signer);
    SwarmKeyFile.write(keysFolder, swarm);
    RosterFile.write(keysFolder, roster);
  }

  /** Leaves out the secrets: this text may end in a log. */
  @Override
  public String toString() {
    return "membership of " + node;
  }
}
