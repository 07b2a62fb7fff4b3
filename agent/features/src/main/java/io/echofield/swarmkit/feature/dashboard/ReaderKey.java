package io.echofield.swarmkit.feature.dashboard;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.regex.Pattern;

/**
 * A secret that permits to read what the page shows, and nothing else. It is part of the page's
 * link, so it stays the same until a user asks for a new one.
 */
public final class ReaderKey {
  private static final int BYTES = 18;
  private static final Pattern FORM = Pattern.compile("[A-Za-z0-9_-]{24}");

  private final String text;

  private ReaderKey(String text) {
    this.text = text;
  }

  public static ReaderKey random(SecureRandom random) {
    byte[] bytes = new byte[BYTES];
    random.nextBytes(bytes);
    return new ReaderKey(Base64.getUrlEncoder().withoutPadding().encodeToString(bytes));
  }

  public static boolean isLegal(String text) {
    return FORM.matcher(text).matches();
  }

  /**
   * Reads the result of {@link #text}.
   *
   * @throws IllegalArgumentException if it is something else
   */
  public static ReaderKey of(String text) {
    if (!isLegal(text)) {
      throw new IllegalArgumentException("this is no reader's key");
    }
    return new ReaderKey(text);
  }

  /** Returns 24 characters that need no escape in a URL. */
  public String text() {
    return text;
  }

  /** Returns whether a request has the right key, in constant time. */
  boolean matches(String authorization) {
    return MessageDigest.isEqual(
        ("Bearer " + text).getBytes(StandardCharsets.US_ASCII),
        authorization.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public String toString() {
    return "ReaderKey[secret]";
  }
}
