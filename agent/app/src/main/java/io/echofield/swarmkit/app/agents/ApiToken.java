package io.echofield.swarmkit.app.agents;

import io.echofield.swarmkit.app.membership.keys.Secrets;
import io.echofield.swarmkit.security.OwnedText;
import io.echofield.swarmkit.security.PrivateText;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.security.SecureRandom;
import java.util.regex.Pattern;

/**
 * The secret with which a user's commands call the local HTTP API: 32 random bytes in hex, in a
 * file of the data folder that only the user can read.
 */
public final class ApiToken {
  /** Name of the file in the data folder. */
  public static final String FILE = "http.token";

  private static final int TOKEN_BYTES = 32;
  private static final int FILE_BYTES_MAX = 128;
  private static final Pattern TOKEN_PATTERN = Pattern.compile("[0-9a-f]{64}");

  private final String hex;

  private ApiToken(String hex) {
    this.hex = hex;
  }

  /** Returns the token file of an agent with this data folder. */
  public static Path file(Path dataDir) {
    return dataDir.resolve(FILE);
  }

  /**
   * Creates a new token and writes it to its file with mode 0600. The previous one becomes invalid.
   *
   * @throws IOException if the token file cannot be written
   */
  public static ApiToken renew(Path dataDir, SecureRandom random) throws IOException {
    ApiToken token = new ApiToken(Secrets.random(random, TOKEN_BYTES).hex());
    PrivateText.writeCache(file(dataDir), token.hex + "\n");
    return token;
  }

  /**
   * Reads a token's file.
   *
   * @throws IOException if the file is missing or does not contain a token
   */
  public static ApiToken read(Path file) throws IOException {
    return parse(PrivateText.read(file, FILE_BYTES_MAX), file);
  }

  /**
   * Reads the token of another user's agent.
   *
   * @param owner the user who runs the agent
   * @throws IOException also if the file does not belong to that user. A caller sends the token to
   *     the agent, so root could otherwise be tricked into revealing another user's token
   */
  public static ApiToken read(Path file, UserPrincipal owner) throws IOException {
    OwnedText found = OwnedText.read(file, FILE_BYTES_MAX);
    if (!found.owner().equals(owner)) {
      throw new IOException(
          file + " belongs to " + found.owner().getName() + ", not to " + owner.getName());
    }
    return parse(found.text(), file);
  }

  private static ApiToken parse(String content, Path file) throws IOException {
    String text = content.strip();
    if (!TOKEN_PATTERN.matcher(text).matches()) {
      throw new IOException(file + " does not contain a token; restart the agent");
    }
    return new ApiToken(text);
  }

  /** Returns the 64 hexadecimal digits to send with a request. */
  public String hex() {
    return hex;
  }

  @Override
  public String toString() {
    return "ApiToken[secret]";
  }
}
