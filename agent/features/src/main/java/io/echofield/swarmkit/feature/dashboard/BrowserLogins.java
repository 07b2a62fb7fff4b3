package io.echofield.swarmkit.feature.dashboard;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.store.AtomicFile;
import io.echofield.swarmkit.store.state.SavedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Stores the logged-in browsers and the one-time login codes. The file contains only hashes, so a
 * backup of it grants no access. Thread-safe.
 *
 * <p>A login is valid only in the log epoch in which it was created. A restored node starts a new
 * epoch, and cannot know which logins were revoked after its backup.
 */
final class BrowserLogins {

  static final Duration CODE_LIFETIME = Duration.ofMinutes(10);
  static final Duration IDLE_TIMEOUT = Duration.ofDays(90);
  static final int LOGINS_MAX = 64;
  private static final int CODES_MAX = 16;

  /** Granularity of the last-use time. A coarse value saves disk writes. */
  private static final Duration LAST_USE_GRANULARITY = Duration.ofHours(1);

  private static final int CODE_BYTES = 16;
  private static final int TOKEN_BYTES = 32;
  private static final int ID_DIGITS = 8;
  private static final int FILE_BYTES_MAX = 65_536;
  private static final Pattern NAME =
      Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N} ._@'-]{0,39}");

  /** A logged-in browser, identified by the hash of its token. */
  record Login(String hash, String name, Instant createdAt, Instant lastUsed) {
    String id() {
      return hash.substring(0, ID_DIGITS);
    }
  }

  /** The login and token that a browser receives in exchange for a code. */
  record Grant(Login login, String token) {}

  /**
   * A one-time login code. It expires by the wall clock or the monotonic clock, whichever is first:
   * the former can be set back, and the latter stops during suspend.
   */
  private record Code(String name, Instant expiresAt, long createdNanos) {}

  private final SavedFile file;
  private final InstantSource clock;
  private final LongSupplier epoch;

  // Keyed by hash, oldest first. Guarded by this object's monitor.
  @GuardedBy("this")
  private final Map<String, Code> codes = BoundedMap.fifo(CODES_MAX);

  private final Map<String, Login> logins = new LinkedHashMap<>();

  private long epochOfLogins;

  /**
   * Loads the logins. If {@code restored} is true, logins from an earlier release, whose file has
   * no epoch, are discarded.
   */
  BrowserLogins(Path dataDir, InstantSource clock, LongSupplier epoch, boolean restored) {
    this.epoch = epoch;
    this.epochOfLogins = restored ? -1 : epoch.getAsLong();
    this.file = SavedFile.at(dataDir.resolve("page-logins"), FILE_BYTES_MAX);
    this.clock = clock;
    Optional<String> saved = file.readText(text -> text);
    if (saved.isPresent()) {
      saved.get().lines().forEach(this::read);
      saveIfPossible(); // Adds the epoch to an older file.
    }
  }

  private void read(String line) {
    String[] words = line.split(" ", 4);
    if (line.matches("[0-9a-f]{64} [0-9]{1,12} [0-9]{1,12} .+")
        && NAME.matcher(words[3]).matches()) {
      logins.put(words[0], new Login(words[0], words[3], time(words[1]), time(words[2])));
    } else if (line.matches("epoch -?[0-9]{1,10}")) {
      epochOfLogins = Long.parseLong(words[1]);
    }
  }

  private static Instant time(String seconds) {
    return Instant.ofEpochSecond(Long.parseLong(seconds));
  }

  /** Returns a code that logs one browser in under this name. */
  synchronized String createCode(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new CallRefusal(
          Exit.USAGE,
          "a login name must be 1 to 40 letters, digits, spaces or . _ @ ' -",
          "for example: --as \"Ada's phone\"");
    }
    requireCapacity();
    String code = randomSecret(CODE_BYTES);
    codes.put(hash(code), new Code(name, clock.instant().plus(CODE_LIFETIME), System.nanoTime()));
    return code;
  }

  /** Redeems a one-time code; empty if it is unknown, used or expired. */
  synchronized Optional<Grant> logIn(String code) {
    Code found = codes.remove(hash(code));
    Instant now = clock.instant();
    if (found == null
        || now.isAfter(found.expiresAt())
        || System.nanoTime() - found.createdNanos() > CODE_LIFETIME.toNanos()) {
      return Optional.empty();
    }
    requireCapacity();
    String token = randomSecret(TOKEN_BYTES);
    Login login = new Login(hash(token), found.name(), now, now);
    logins.put(login.hash(), login);
    saveIfPossible();
    return Optional.of(new Grant(login, token));
  }

  private void requireCapacity() {
    if (all().size() >= LOGINS_MAX) {
      throw new CallRefusal(
          Exit.FAILED,
          LOGINS_MAX + " browsers are logged in",
          "log one out: echofield open --logins");
    }
  }

  /** Returns the login of a token, and records its use. */
  synchronized Optional<Login> findByToken(String token) {
    Login login = logins.get(hash(token));
    if (login == null || !all().contains(login)) {
      return Optional.empty();
    }
    Instant now = clock.instant();
    if (now.isAfter(login.lastUsed().plus(LAST_USE_GRANULARITY))) {
      logins.put(login.hash(), new Login(login.hash(), login.name(), login.createdAt(), now));
      saveIfPossible();
    }
    return Optional.of(login);
  }

  private boolean isExpired(Login login) {
    return clock.instant().isAfter(login.lastUsed().plus(IDLE_TIMEOUT));
  }

  synchronized List<Login> all() {
    long before = epochOfLogins;
    epochOfLogins = epoch.getAsLong();
    if (logins.values().removeIf(login -> before != epochOfLogins || isExpired(login))) {
      saveIfPossible();
    }
    return List.copyOf(logins.values());
  }

  /**
   * Revokes the logins and unused codes with the given ID or name, or all if none is given. Returns
   * the revoked logins.
   */
  synchronized List<Login> revoke(Optional<String> idOrName) {
    Predicate<String> matches = word -> idOrName.map(word::equals).orElse(true);
    boolean hadCode = codes.values().removeIf(code -> matches.test(code.name()));
    List<Login> ended =
        all().stream()
            .filter(login -> matches.test(login.id()) || matches.test(login.name()))
            .toList();
    if (ended.isEmpty() && !hadCode && idOrName.isPresent()) {
      throw new CallRefusal(
          Exit.FAILED, "no login has this name or ID", "list them: echofield open --logins");
    }
    if (logins.values().removeAll(ended) && !saveIfPossible()) {
      // Delete the file, so that a revoked login is not restored at the next start. The other
      // browsers must then log in again.
      try {
        AtomicFile.delete(file.path());
      } catch (IOException e) {
        throw new CallRefusal(
            Exit.CANNOT_CREATE,
            "the login is revoked only until the node restarts: " + FileErrors.of(e),
            "make the data folder writable, and delete " + file.path(),
            e);
      }
    }
    return ended;
  }

  /**
   * Saves the logins and returns whether that succeeded. On a full disk a login still works until
   * the next start, because that is when users need the dashboard.
   */
  @CanIgnoreReturnValue
  private boolean saveIfPossible() {
    StringBuilder text = new StringBuilder("epoch " + epochOfLogins + "\n");
    for (Login login : logins.values()) {
      text.append(login.hash()).append(' ').append(login.createdAt().getEpochSecond()).append(' ');
      text.append(login.lastUsed().getEpochSecond()).append(' ').append(login.name()).append('\n');
    }
    return file.save(text.toString());
  }

  /** Returns random bytes as a URL-safe string. */
  static String randomSecret(int bytes) {
    byte[] secret = new byte[bytes];
    new SecureRandom().nextBytes(secret);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
  }

  private static String hash(String secret) {
    return HexFormat.of().formatHex(SwarmHash.sha256().digest(secret.getBytes(UTF_8)));
  }
}
