package io.echofield.swarmkit.app.membership.keys;

import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.wire.EntryWire;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of a recovery file that lets a new machine take over. Its lines are comments, because
 * earlier releases refuse unknown fields.
 *
 * @param roster the roster's first versions, up to about {@value #ROSTER_ENTRIES} entries
 * @param links the links to brokers that need no separate account
 * @param brokerKeys the pinned keys of the lost node's broker and hub: its own first, then
 *     inherited ones; may be empty
 * @param brokerPort the port of the lost node's broker; 0 if it had none
 * @param addresses the addresses at which members reached the lost node's broker
 */
public record TakeoverText(
    ClosedSwarm swarm,
    String cell,
    List<Entry> roster,
    List<String> links,
    List<String> brokerKeys,
    int brokerPort,
    List<String> addresses) {
  /**
   * Approximate limit on included roster entries. Keeps the file below the 64 KiB that every
   * release reads.
   */
  public static final int ROSTER_ENTRIES = 96;

  private static final String LINE_PREFIX = "#+ ";

  /**
   * Prefix of lines with inherited keys. Release 0.2.0 rejects unknown lines with the normal
   * prefix.
   */
  private static final String INHERITED_KEY_PREFIX = "#++ inherited-key ";

  private static final String KIND = "echofield-takeover";
  private static final String CELL = "cell";
  private static final String ROSTER = "roster";
  private static final String LINKS = "links";
  private static final String BROKER_KEY = "broker-key";
  private static final String BROKER_PORT = "broker-port";
  private static final String ADDRESSES = "addresses";

  /** Formats the lines that follow a {@link RecoveryText}. */
  public String text() throws KeyException {
    return KeyText.format(
                KIND,
                SwarmKeyFile.lines(swarm),
                KeyText.line(CELL, cell),
                KeyText.line(LINKS, String.join(" ", links)),
                KeyText.line(ADDRESSES, String.join(" ", addresses)),
                KeyText.line(BROKER_PORT, Integer.toString(brokerPort)),
                KeyText.line(BROKER_KEY, brokerKeys.isEmpty() ? "" : brokerKeys.getFirst()),
                KeyText.line(ROSTER, RosterFile.text(roster)))
            .replaceAll("(?m)^(?=.)", LINE_PREFIX)
        + brokerKeys.stream()
            .skip(1)
            .map(key -> INHERITED_KEY_PREFIX + key + "\n")
            .collect(Collectors.joining());
  }

  /**
   * Parses the takeover section of a recovery file; empty if an earlier release wrote the file.
   *
   * @throws KeyException if the section is damaged
   */
  public static Optional<TakeoverText> parse(String file) throws KeyException {
    String text = linesWithPrefix(file, LINE_PREFIX).collect(Collectors.joining("\n"));
    if (text.isEmpty()) {
      return Optional.empty();
    }
    Path source = Path.of("recovery file");
    List<String> names = new ArrayList<>(SwarmKeyFile.FIELD_NAMES);
    names.addAll(List.of(CELL, LINKS, ADDRESSES, BROKER_PORT, BROKER_KEY, ROSTER));
    KeyText fields = KeyText.parse(source, text, KIND, names, SwarmKeyFile.ENCRYPTED);
    try {
      ClosedSwarm swarm = SwarmKeyFile.parseSwarm(fields);
      EntryWire codec = new EntryWire(new SwarmHash(swarm.credentials().swarmId()));
      return Optional.of(
          new TakeoverText(
              swarm,
              fields.text(CELL),
              RosterFile.parse(source, fields.text(ROSTER), codec),
              words(fields.text(LINKS)),
              Stream.concat(
                      Stream.of(fields.text(BROKER_KEY)),
                      linesWithPrefix(file, INHERITED_KEY_PREFIX))
                  .filter(key -> !key.isEmpty())
                  .toList(),
              Integer.parseInt(fields.text(BROKER_PORT)),
              words(fields.text(ADDRESSES))));
    } catch (IllegalArgumentException e) {
      // Leave out the original message: it may quote a secret.
      throw new KeyException(source + ": damaged: copy it again", e);
    }
  }

  static Stream<String> linesWithPrefix(String file, String prefix) {
    return file.lines()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()));
  }

  private static List<String> words(String line) {
    return line.isEmpty() ? List.of() : List.of(line.split(" ", -1));
  }

  /** Omits the secrets, because the result may be logged. */
  @Override
  public String toString() {
    return "takeover of " + swarm.title();
  }
}
