package io.echofield.swarmkit.app.membership.keys;

import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.wire.EntryWire;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The content of a membership file: the key of an already admitted node, the swarm's key, and the
 * roster. Anyone with this text can act as that node.
 *
 * @param cell the cell of the swarm's nodes
 * @param roster the roster entries; empty if they are too large to include
 */
public record MembershipText(
    NodeId node, Ed25519Signer signer, ClosedSwarm swarm, String cell, List<Entry> roster) {
  /** The source name used in error messages. */
  public static final Path SOURCE = Path.of("membership file");

  /**
   * Maximum size of an included roster. In base64 it then stays below the 2 MB limit of an API
   * call.
   */
  private static final int ROSTER_BYTES_MAX = 1_400_000;

  private static final String KIND = "echofield-membership";
  private static final String NODE = "node";
  private static final String SEED = "seed";
  private static final String CELL = "cell";
  private static final String ROSTER = "roster";

  public MembershipText {
    roster = List.copyOf(roster);
  }

  /** Whether a text begins like a membership file rather than an invitation code. */
  public static boolean isMembership(String text) {
    return text.startsWith(KIND + ":");
  }

  /** Whether a roster is small enough to include in a membership file. */
  public static boolean canInclude(List<Entry> roster) {
    return roster.size() <= RosterFile.ENTRIES_MAX
        && roster.stream().mapToLong(entry -> entry.canonical().size()).sum() <= ROSTER_BYTES_MAX;
  }

  /**
   * Formats the file.
   *
   * @throws KeyException if the roster is too long
   */
  public String text() throws KeyException {
    return KeyText.format(
            KIND,
            KeyText.line(NODE, node.text()),
            KeyText.line(SEED, signer.seed().hex()),
            SwarmKeyFile.lines(swarm),
            KeyText.line(CELL, cell),
            KeyText.line(ROSTER, RosterFile.text(roster)))
        + "# Whoever has this file is the node "
        + node
        + ". On its machine type: echofield join FILE\n"
        + "# Then delete it.\n";
  }

  /**
   * Parses the file.
   *
   * @throws KeyException if the text is malformed
   */
  public static MembershipText parse(String text) throws KeyException {
    List<String> names = new ArrayList<>(List.of(NODE, SEED, CELL, ROSTER));
    names.addAll(2, SwarmKeyFile.FIELD_NAMES);
    KeyText fields = KeyText.parse(SOURCE, text, KIND, names, SwarmKeyFile.ENCRYPTED);
    try {
      ClosedSwarm swarm = SwarmKeyFile.parseSwarm(fields);
      EntryWire codec = new EntryWire(new SwarmHash(swarm.credentials().swarmId()));
      return new MembershipText(
          new NodeId(fields.text(NODE)),
          Ed25519Signer.ofSeed(fields.hex(SEED, Ed25519Signer.SEED_BYTES)),
          swarm,
          fields.text(CELL),
          RosterFile.parse(SOURCE, fields.text(ROSTER), codec));
    } catch (IllegalArgumentException e) {
      // Leave out the original message: it may quote a secret.
      throw new KeyException(SOURCE + ": damaged: copy it again", e);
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

  /** Omits the secrets, because the result may be logged. */
  @Override
  public String toString() {
    return "membership of " + node;
  }
}
