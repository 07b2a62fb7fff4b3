package io.echofield.swarmkit.notice.host;

import io.echofield.swarmkit.notice.Address;
import io.echofield.swarmkit.notice.Address.Service;
import io.echofield.swarmkit.notice.AlertText;
import io.echofield.swarmkit.web.HttpText;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes the secret parts of an address from server responses. Servers echo them, for example in a
 * 404 page or when rejecting a recipient.
 */
final class SecretRedactor {
  /**
   * Option names in addresses. They are not redacted, because servers use the same words in
   * responses.
   */
  private static final Set<String> OPTIONS = Set.of("from", "to", "tls", "token", "server");

  private static final String REDACTED = "...";
  private static final int SECRET_CHARACTERS_MIN = 3;

  /**
   * Minimum length of a secret that is redacted even inside a word. Shorter words in headers, such
   * as Basic and Bearer, are not secrets.
   */
  private static final int LONG_SECRET_CHARACTERS_MIN = 8;

  /** Matches common, non-secret words in a path, such as {@code api} and {@code v3}. */
  private static final Pattern COMMON_WORD = Pattern.compile("[a-z]{1,12}|[a-z][0-9]|[a-z.]{1,16}");

  private static final Pattern MAIL_ADDRESS = Pattern.compile("(?<![^\\s<>])[^\\s<>@]*+@[^\\s<>]+");

  /** The strings to redact, longest first, because one may contain another. */
  private final Set<String> secrets =
      new TreeSet<>(
          Comparator.comparingInt(String::length)
              .reversed()
              .thenComparing(Comparator.naturalOrder()));

  /**
   * @param extraSecrets other secrets, such as headers
   */
  SecretRedactor(Address address, Collection<String> extraSecrets) {
    if (address.service() == Service.MAIL) {
      // A server may echo the encoded credentials in an error message.
      secrets.add(base64(address.password()));
      secrets.add(base64(address.user() + "\0" + address.user() + "\0" + address.password()));
    } else {
      addParts(address);
    }
    secrets.add(address.user());
    secrets.add(address.password());
    secrets.add(address.path());
    for (String value : extraSecrets) {
      Stream.of(value.split(" ", -1))
          .filter(word -> word.length() >= LONG_SECRET_CHARACTERS_MIN)
          .forEach(secrets::add);
    }
    secrets.removeIf(secret -> secret.length() < SECRET_CHARACTERS_MIN);
  }

  private void addParts(Address address) {
    boolean isWebhook = address.service() == Service.WEBHOOK;
    String own =
        address
            .url()
            .replaceFirst("^[^:]+://", "")
            .replace(address.host() + ":" + address.port(), "/")
            .replace(address.host(), "/");
    for (String part : own.split("[/?&=#@:,]", -1)) {
      if (!OPTIONS.contains(part) && (!isWebhook || !COMMON_WORD.matcher(part).matches())) {
        secrets.add(part);
        secrets.add(HttpText.decode(part));
      }
    }
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns a server's response as one line, with dots in place of secrets and mail addresses. */
  String redact(String answer, int charactersMax) {
    String words = answer;
    for (String secret : secrets) {
      String quoted = Pattern.quote(secret);
      words =
          words.replaceAll(
              secret.length() >= LONG_SECRET_CHARACTERS_MIN
                  ? "(?i)" + quoted
                  : "(?<!\\p{Alnum})" + quoted + "(?!\\p{Alnum})",
              REDACTED);
    }
    words = MAIL_ADDRESS.matcher(words).replaceAll(REDACTED);
    // Sanitise word by word, because AlertText.clean would truncate a long reason.
    String clean =
        Stream.of(words.split("\\s+", charactersMax))
            .map(AlertText::clean)
            .collect(Collectors.joining(" "))
            .strip();
    return clean.substring(0, Math.min(clean.length(), charactersMax)).strip();
  }
}
