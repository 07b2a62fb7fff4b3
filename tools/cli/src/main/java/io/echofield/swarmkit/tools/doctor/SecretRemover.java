package io.echofield.swarmkit.tools.doctor;

import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.security.BrokerCertificate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Removes secrets from text that leaves the machine.
 *
 * <p>Answers and logs should not contain secrets. As a precaution, this class removes every secret
 * that it finds in the node's files, and everything that looks like one. Names, dates and task IDs
 * stay, because a report is useless without them.
 */
public final class SecretRemover {
  static final String REDACTED = "(secret)";

  private static final int BYTES_MAX = 1_000_000;

  /**
   * Keys and their hashes, as written in key files and in the lists of accounts and invitations.
   */
  private static final Pattern KEY = Pattern.compile("[0-9a-f]{32,}");

  /** Matches a token or password, in files where nothing else is 12 or more characters long. */
  private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9+/_=-]{12,}");

  /**
   * Matches labelled secrets: {@code password: x}, {@code token=x}, {@code Authorization: Bearer
   * x}.
   */
  private static final Pattern LABELLED_SECRET =
      Pattern.compile(
          "(?i)((?:password|passwd|passphrase|secret|token|credential|authorization|api[_-]?key)"
              + "[a-z0-9_-]*\"?\\s*[:=]\\s*(?:(?:bearer|basic)\\s+)?\"?)([^\\s\",;&}]+)");

  /** Matches a password in a URL: {@code //user:password@}. */
  private static final Pattern URL_PASSWORD = Pattern.compile("(//[^/@:\\s\"]*:)[^/@\\s\"]+@");

  /** An invitation code, which is secret until it is used. */
  private static final Pattern INVITATION_CODE =
      Pattern.compile("(echofield join )(?!CODE)[^\\s\"]+");

  /** The path of a web address: some services put a secret there. */
  private static final Pattern WEB_PATH = Pattern.compile("(https?://[^/\\s\"']+/)[^\\s\"',}]+");

  private final List<String> secrets;

  private SecretRemover(List<String> secrets) {
    this.secrets = secrets;
  }

  /** Reads the secrets of a node. Its data folder may not exist. */
  public static SecretRemover of(Path folder) throws IOException {
    TreeSet<String> found = new TreeSet<>();
    Path keys = new NodeFolders(folder).keys();
    for (Path file : FolderListing.orEmpty(keys)) {
      add(found, KEY, file);
    }
    add(found, TOKEN, keys.resolve(BrokerCertificate.PASSWORD_NAME));
    add(found, TOKEN, folder.resolve("page"));
    add(found, TOKEN, folder.resolve("http.token"));
    List<String> secrets = new ArrayList<>(found);
    // Replace longer secrets first: they may contain shorter ones.
    secrets.sort(Comparator.comparingInt(String::length).reversed());
    return new SecretRemover(secrets);
  }

  private static void add(Set<String> found, Pattern secret, Path file) throws IOException {
    if (Files.isRegularFile(file)) {
      secret.matcher(text(file)).results().map(MatchResult::group).forEach(found::add);
    }
  }

  private static String text(Path file) throws IOException {
    return Files.size(file) > BYTES_MAX ? "" : Files.readString(file, StandardCharsets.ISO_8859_1);
  }

  /** Returns the text without secrets. */
  public String redact(String text) {
    String clean = text;
    for (String secret : secrets) {
      clean = clean.replace(secret, REDACTED);
    }
    clean = URL_PASSWORD.matcher(clean).replaceAll("$1" + REDACTED + "@");
    clean = WEB_PATH.matcher(clean).replaceAll("$1" + REDACTED);
    clean = INVITATION_CODE.matcher(clean).replaceAll("$1" + REDACTED);
    return LABELLED_SECRET.matcher(clean).replaceAll("$1" + REDACTED);
  }
}
