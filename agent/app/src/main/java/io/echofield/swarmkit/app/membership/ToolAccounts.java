package io.echofield.swarmkit.app.membership;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.broker.BrokerAccess.ToolAccount;
import io.echofield.swarmkit.broker.ToolRules;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.security.PrivateText;
import io.echofield.swarmkit.security.SecondCopy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Stores accounts of other programs in this node's broker, in {@code broker.accounts} in the keys
 * folder.
 *
 * <p>Each line has a name, the SHA-256 of the password, and topic filters, {@code r:} for reading
 * and {@code w:} for writing, separated by tabs, which no filter can contain.
 */
public final class ToolAccounts {
  public static final String FILE_NAME = "broker.accounts";
  static final int ACCOUNTS_MAX = 256;

  private static final String HEADER = "echofield-broker-accounts: 1";
  private static final int FILE_BYTES_MAX = 4 * 1024 * 1024;
  private static final String READ_PREFIX = "r:";
  private static final String WRITE_PREFIX = "w:";
  private static final String SEPARATOR = "\t";
  private static final String PASSWORD_ALPHABET = "abcdefghijkmnpqrstuvwxyz23456789";
  private static final int PASSWORD_CHARACTERS = 26;

  private final Path file;
  private final String root;
  private final SecureRandom random = new SecureRandom();

  @GuardedBy("this")
  private List<ToolAccount> accounts;

  /** Reads the accounts; none if there is no file. */
  public ToolAccounts(Path keys, String topicRoot) throws IOException {
    this.file = keys.resolve(FILE_NAME);
    this.root = topicRoot;
    this.accounts =
        Files.notExists(file) ? List.of() : parse(file, PrivateText.read(file, FILE_BYTES_MAX));
  }

  public synchronized List<ToolAccount> all() {
    return accounts;
  }

  /**
   * Creates an account, and returns its password, which is not stored.
   *
   * @throws IllegalArgumentException if the account is not allowed; the message is one line for the
   *     user
   * @throws IOException if the account cannot be stored
   */
  public synchronized String add(String name, List<String> read, List<String> write)
      throws IOException {
    ToolRules.validate(root, name, read, write);
    StringBuilder password = new StringBuilder();
    while (password.length() < PASSWORD_CHARACTERS) {
      password.append(PASSWORD_ALPHABET.charAt(random.nextInt(PASSWORD_ALPHABET.length())));
    }
    List<ToolAccount> next = new ArrayList<>(accounts);
    if (next.stream().anyMatch(each -> each.name().equals(name))) {
      throw new IllegalArgumentException(
          "the account %s exists, and a program may be using it; to replace it: echofield broker account remove %s"
              .formatted(name, name));
    }
    if (next.size() >= ACCOUNTS_MAX) {
      throw new IllegalArgumentException(
          "a broker can have at most " + ACCOUNTS_MAX + " accounts for other programs; remove one");
    }
    next.add(new ToolAccount(name, hash(password.toString()), read, write));
    save(next);
    return password.toString();
  }

  /**
   * Removes an account.
   *
   * @return false if there is no such account
   */
  public synchronized boolean remove(String name) throws IOException {
    List<ToolAccount> next = new ArrayList<>(accounts);
    if (!next.removeIf(each -> each.name().equals(name))) {
      return false;
    }
    save(next);
    return true;
  }

  /**
   * Adds the accounts of a lost base, as far as their names are free and there is room.
   *
   * @throws IOException if the accounts cannot be stored
   */
  public synchronized void inherit(List<ToolAccount> lost) throws IOException {
    List<ToolAccount> next = new ArrayList<>(accounts);
    for (ToolAccount account : lost) {
      if (next.size() < ACCOUNTS_MAX
          && next.stream().noneMatch(each -> each.name().equals(account.name()))) {
        next.add(account);
      }
    }
    if (next.size() > accounts.size()) {
      save(next);
    }
  }

  /** Returns whether an account was added or removed after a wall-clock time. */
  public synchronized boolean isChangedAfter(long millis) throws IOException {
    return Files.exists(file) && Files.getLastModifiedTime(file).toMillis() > millis;
  }

  @GuardedBy("this")
  private void save(List<ToolAccount> next) throws IOException {
    next.sort(Comparator.comparing(ToolAccount::name));
    SecondCopy.update(file, () -> PrivateText.write(file, format(next)));
    accounts = List.copyOf(next);
  }

  /** Returns the text of a file with these accounts. */
  public static String format(List<ToolAccount> accounts) {
    StringBuilder text = new StringBuilder(HEADER).append('\n');
    for (ToolAccount each : accounts) {
      text.append(each.name()).append(SEPARATOR).append(each.passwordHash().hex());
      each.read().forEach(filter -> text.append(SEPARATOR + READ_PREFIX).append(filter));
      each.write().forEach(filter -> text.append(SEPARATOR + WRITE_PREFIX).append(filter));
      text.append('\n');
    }
    return text.toString();
  }

  /**
   * Parses the text of a file of accounts.
   *
   * @throws IOException if it is damaged; the message names the file and line
   */
  public static List<ToolAccount> parse(Path file, String text) throws IOException {
    List<String> lines = text.lines().toList();
    if (lines.isEmpty() || !lines.getFirst().equals(HEADER)) {
      throw new IOException(file + ":1: damaged; delete it and add the accounts again");
    }
    List<ToolAccount> accounts = new ArrayList<>();
    for (int i = 1; i < lines.size(); i++) {
      String[] fields = lines.get(i).split(SEPARATOR, -1);
      try {
        List<String> read = new ArrayList<>();
        List<String> write = new ArrayList<>();
        for (int field = 2; field < fields.length; field++) {
          (fields[field].startsWith(READ_PREFIX) ? read : write).add(fields[field].substring(2));
        }
        accounts.add(new ToolAccount(fields[0], Bytes.ofHex(fields[1]), read, write));
      } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
        throw new IOException(
            file + ":" + (i + 1) + ": damaged; delete it and add the accounts again", e);
      }
    }
    return List.copyOf(accounts);
  }

  private static Bytes hash(String password) {
    return Bytes.copyOf(SwarmHash.sha256().digest(password.getBytes(StandardCharsets.US_ASCII)));
  }
}
