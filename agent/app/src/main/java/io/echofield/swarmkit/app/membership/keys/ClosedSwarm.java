package io.echofield.swarmkit.app.membership.keys;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.SwarmId;
import java.util.regex.Pattern;

/**
 * A member's view of its closed swarm: the credentials and the display name.
 *
 * @param title the display name of 1 to 32 characters, not used in topics or hashes
 * @param keyVersion the version of the swarm key, starting at 1
 * @param encrypted whether the swarm was known to use encryption when this was stored; the roster
 *     records later changes
 */
public record ClosedSwarm(
    SwarmCredentials credentials, String title, int keyVersion, boolean encrypted) {
  public static final int TITLE_CHARACTERS_MAX = 32;
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

  public ClosedSwarm {
    if (!isValidTitle(title)) {
      throw new IllegalArgumentException(
          "a swarm's name must have 1 to "
              + TITLE_CHARACTERS_MAX
              + " characters but was \""
              + title
              + "\"");
    }
  }

  /** Creates an unencrypted closed swarm from its credentials. */
  public static ClosedSwarm of(
      String topicRoot,
      SwarmId id,
      Bytes swarmKey,
      Bytes authorityPublicKey,
      String title,
      int keyVersion) {
    return new ClosedSwarm(
        SwarmCredentials.closed(topicRoot, id, swarmKey, authorityPublicKey),
        title,
        keyVersion,
        false);
  }

  public ClosedSwarm withEncryption(boolean on) {
    return new ClosedSwarm(credentials, title, keyVersion, on);
  }

  /** Returns the same swarm with its current key. */
  public ClosedSwarm withKey(SwarmKeys keys) {
    return of(
            credentials.name(),
            credentials.swarmId(),
            keys.currentSwarmKey(),
            credentials.authorityPublicKey().orElseThrow(),
            title,
            keys.keyVersion())
        .withEncryption(keys.get().encrypted());
  }

  /** Whether a text is valid as a swarm's display name. */
  public static boolean isValidTitle(String text) {
    int characters = text.codePointCount(0, text.length());
    return characters >= 1
        && characters <= TITLE_CHARACTERS_MAX
        && text.equals(text.strip())
        && !UNPRINTABLE.matcher(text).find();
  }
}
