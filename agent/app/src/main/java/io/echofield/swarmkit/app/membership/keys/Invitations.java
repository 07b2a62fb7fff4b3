package io.echofield.swarmkit.app.membership.keys;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.security.PrivateFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The invitations issued by this node: all open ones, and the last {@value #ENDED_MAX} that have
 * ended, so that a late applicant learns why it is refused. Thread-safe.
 *
 * <p>The invitations are stored in {@code invitations} in the keys folder, 0600. The first line
 * names the format. Each further line is an invitation: secret, name or {@code *}, uses, expiry in
 * milliseconds since 1970 or 0 if it was withdrawn, and the key IDs that joined or {@code -}.
 */
public final class Invitations {
  /** Name of the file in the keys folder. */
  public static final String FILE_NAME = "invitations";

  /** Maximum number of open invitations. Further ones are refused. */
  static final int OPEN_MAX = 1_000;

  /** How long an invitation is valid. */
  private static final long VALIDITY_MILLIS = 24L * 3_600_000;

  /** Maximum number of used, expired or withdrawn invitations that are kept. */
  static final int ENDED_MAX = 100;

  /** How long a machine can still fetch the join response after being admitted. */
  private static final long ANSWER_GRACE_MILLIS = 120_000;

  private static final String HEADER = "echofield-invitations: 1";
  private static final int FILE_BYTES_MAX = 4 * 1024 * 1024;
  private static final Pattern LINE =
      Pattern.compile(
          "([0-9a-f]{24}) ([a-z0-9*-]{1,32}) ([0-9]{1,3}) ([0-9]{1,15}) (-|[0-9a-f,]{12,})");

  private final Path file;
  private final SecureRandom random = new SecureRandom();

  /** All invitations, oldest first. */
  @GuardedBy("this")
  private List<Invitation> invitations;

  /**
   * Time of the last use, by ID, of invitations whose machines may still be waiting for an answer.
   */
  private final Map<Bytes, Long> lastUseMillisById = new HashMap<>();

  /**
   * Reads the invitations.
   *
   * @throws KeyException if the file is accessible to other users, damaged or unreadable
   */
  public Invitations(Path keysFolder) throws KeyException {
    this.file = keysFolder.resolve(FILE_NAME);
    this.invitations = read(file);
    // The previous process may have exited before a joining machine received its response.
    long nowMillis = System.currentTimeMillis();
    for (Invitation each : invitations) {
      if (!each.joinedNodes().isEmpty() && nowMillis < each.expiresWallMillis()) {
        lastUseMillisById.put(each.id(), nowMillis);
      }
    }
  }

  /**
   * Creates an invitation, durably. An open invitation for the same name is withdrawn: it was
   * probably lost.
   *
   * @throws KeyException if the invitation cannot be stored, or too many invitations are open
   */
  public synchronized Invitation create(Optional<NodeId> node, int uses, long nowMillis)
      throws KeyException {
    requireCapacity(nowMillis);
    Invitation created = Invitation.create(random, node, uses, nowMillis + VALIDITY_MILLIS);
    List<Invitation> next = new ArrayList<>();
    for (Invitation each : invitations) {
      boolean replaced = node.isPresent() && each.node().equals(node) && isOpen(each, nowMillis);
      next.add(replaced ? each.asWithdrawn() : each);
    }
    next.add(created);
    store(next, nowMillis);
    return created;
  }

  /** Records which machine joined, durably. */
  public synchronized void recordJoin(Invitation invitation, Author author) throws KeyException {
    long nowMillis = System.currentTimeMillis();
    List<Invitation> next = new ArrayList<>();
    for (Invitation each : invitations) {
      next.add(each.id().equals(invitation.id()) ? each.withJoinedNode(author) : each);
    }
    // The use is recorded in memory even if the write fails; the next write stores it.
    invitations = next;
    lastUseMillisById.put(invitation.id(), nowMillis);
    store(next, nowMillis);
  }

  /**
   * Withdraws open invitations, durably.
   *
   * @param unwanted selects the invitations; for matching ones that have already ended, machines
   *     can no longer fetch their answer
   * @return the invitations that were withdrawn, in their previous state
   */
  public synchronized List<Invitation> withdraw(Predicate<Invitation> unwanted, long nowMillis)
      throws KeyException {
    List<Invitation> withdrawn = listOpen(nowMillis).stream().filter(unwanted).toList();
    invitations.stream().filter(unwanted).map(Invitation::id).forEach(lastUseMillisById::remove);
    store(
        invitations.stream()
            .map(each -> withdrawn.contains(each) ? each.asWithdrawn() : each)
            .toList(),
        nowMillis);
    return withdrawn;
  }

  @GuardedBy("this")
  private void store(List<Invitation> next, long nowMillis) throws KeyException {
    long surplus = next.stream().filter(each -> !isOpen(each, nowMillis)).count() - ENDED_MAX;
    List<Invitation> kept = new ArrayList<>();
    for (Invitation each : next) {
      if (surplus > 0 && !isOpen(each, nowMillis)) {
        surplus--;
      } else {
        kept.add(each);
      }
    }
    write(kept);
    invitations = kept;
  }

  /**
   * Checks that there is room for another invitation.
   *
   * @throws KeyException if too many invitations are open
   */
  public synchronized void requireCapacity(long nowMillis) throws KeyException {
    if (listOpen(nowMillis).size() >= OPEN_MAX) {
      throw new KeyException("too many open invitations; wait until some are used or expire");
    }
  }

  /** Returns the invitation with this ID, even if it is no longer valid. */
  public synchronized Optional<Invitation> findById(Bytes id) {
    return invitations.stream().filter(each -> each.id().equals(id)).findFirst();
  }

  /** Returns the invitations with which a machine can still join. */
  public synchronized List<Invitation> listOpen(long nowMillis) {
    return invitations.stream().filter(each -> isOpen(each, nowMillis)).toList();
  }

  private static boolean isOpen(Invitation each, long nowMillis) {
    return each.endReason(nowMillis).isEmpty();
  }

  /** Returns the invitations whose machines may log in, to join or to fetch their answer. */
  public synchronized List<Invitation> allowedToLogIn(long nowMillis) {
    lastUseMillisById.values().removeIf(at -> Math.abs(nowMillis - at) > ANSWER_GRACE_MILLIS);
    return invitations.stream()
        .filter(each -> lastUseMillisById.containsKey(each.id()) || isOpen(each, nowMillis))
        .toList();
  }

  /** Returns the invitations whose machines are refused at login, with a reason. */
  public synchronized List<Invitation> refusedAtLogin(long nowMillis) {
    List<Invitation> allowed = allowedToLogIn(nowMillis);
    return invitations.stream().filter(each -> !allowed.contains(each)).toList();
  }

  private static List<Invitation> read(Path file) throws KeyException {
    Optional<Bytes> content = PrivateFiles.read(file, FILE_BYTES_MAX);
    if (content.isEmpty()) {
      return List.of();
    }
    List<String> lines =
        new String(content.get().toArray(), StandardCharsets.UTF_8).lines().toList();
    if (lines.isEmpty() || !lines.getFirst().equals(HEADER)) {
      throw damagedFileError(file, 1, null);
    }
    List<Invitation> invitations = new ArrayList<>();
    for (int i = 1; i < lines.size(); i++) {
      try {
        invitations.add(parseLine(lines.get(i)));
      } catch (IllegalArgumentException e) {
        throw damagedFileError(file, i + 1, e);
      }
    }
    return List.copyOf(invitations);
  }

  private void write(List<Invitation> invitations) throws KeyException {
    StringBuilder text = new StringBuilder(HEADER).append('\n');
    for (Invitation each : invitations) {
      List<String> joined =
          each.joinedNodes().stream().map(author -> author.bytes().hex()).toList();
      text.append(
          Texts.format(
              "%s %s %d %d %s\n",
              each.secret().hex(),
              each.node().map(NodeId::text).orElse("*"),
              each.uses(),
              each.expiresWallMillis(),
              joined.isEmpty() ? "-" : String.join(",", joined)));
    }
    KeyText.write(file, text.toString());
  }

  private static Invitation parseLine(String line) {
    Matcher parts = LINE.matcher(line);
    if (!parts.matches()) {
      throw new IllegalArgumentException("not an invitation");
    }
    List<Author> joined = new ArrayList<>();
    if (!parts.group(5).equals("-")) {
      for (String key : parts.group(5).split(",", -1)) {
        joined.add(new Author(Bytes.ofHex(key)));
      }
    }
    Optional<NodeId> node =
        parts.group(2).equals("*") ? Optional.empty() : Optional.of(new NodeId(parts.group(2)));
    return new Invitation(
        Bytes.ofHex(parts.group(1)),
        node,
        Integer.parseInt(parts.group(3)),
        Long.parseLong(parts.group(4)),
        joined);
  }

  private static KeyException damagedFileError(Path file, int line, Throwable cause) {
    return new KeyException(
        file + ":" + line + ": damaged: delete the file and invite again", cause);
  }
}
