package io.echofield.swarmkit.feature.dashboard;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A secret that grants read-only access to the dashboard. It is part of the dashboard's link, so it
 * stays the same until a user asks for a new one.
 */
public final class ReaderKey {
  private static final int BYTES = 18;
  private static final Pattern KEY_PATTERN = Pattern.compile("[A-Za-z0-9_-]{24}");

  private final String text;

  private ReaderKey(String text) {
    this.text = text;
  }

  static ReaderKey random() {
    return new ReaderKey(BrowserLogins.randomSecret(BYTES));
  }

  /** Parses a key; empty if the string is malformed. */
  static Optional<ReaderKey> of(String text) {
    return Optional.of(text).filter(KEY_PATTERN.asMatchPredicate()).map(ReaderKey::new);
  }

  /** Returns 24 characters that need no escape in a URL. */
  public String text() {
    return text;
  }

  /** Compares a string with this key in constant time. */
  boolean matches(String given) {
    return MessageDigest.isEqual(
        text.getBytes(StandardCharsets.US_ASCII), given.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public String toString() {
    return "ReaderKey[secret]";
  }
}
