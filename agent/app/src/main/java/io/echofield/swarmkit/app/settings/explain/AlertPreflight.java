package io.echofield.swarmkit.app.settings.explain;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.app.NoticeSetting;
import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.machine.CommandLine;
import io.echofield.swarmkit.machine.FileText;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.notice.Address;
import io.echofield.swarmkit.notice.Destination;
import io.echofield.swarmkit.notice.host.AddressFile;
import io.echofield.swarmkit.notice.host.Template;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Finds problems with the address files and programs that this machine needs to send alerts. */
final class AlertPreflight {
  private static final Pattern LOGIN_HEADER = Pattern.compile("(?i)authorization|.*(token|key)");

  /**
   * Matches webhook URLs that need a template: Discord (unless it emulates Slack) and Teams
   * workflows.
   */
  private static final Pattern NEEDS_TEMPLATE =
      Pattern.compile(
          "discord(app)?\\.com/api/webhooks/[^/]+/[^/]+|.*\\.environment\\.api\\.powerplatform\\.com/.*");

  private AlertPreflight() {}

  /**
   * Returns warnings about {@code notices.to}.
   *
   * @param configuration the file that has the setting
   */
  static List<String> ofDestinations(NoticeSetting notices, Optional<Path> configuration) {
    List<String> lines = new ArrayList<>();
    for (Destination to : notices.to()) {
      to.headers().values().stream()
          .filter(value -> value.startsWith(Destination.FILE))
          .map(AddressFile::path)
          .forEach(file -> onlyLine(file, "the header's value", lines));
      if (to.kind() == Destination.Kind.PROGRAM) {
        program(to, lines);
      } else if (to.kind() == Destination.Kind.URL && to.address().startsWith(Destination.FILE)) {
        Path file = AddressFile.path(to.address());
        file(file, "one address in each line", lines)
            .forEach(line -> inFile(file, line, to, lines).ifPresent(at -> use(at, to, lines)));
        readers(file, lines);
      } else if (to.kind() == Destination.Kind.URL) {
        parsed(to.address())
            .ifPresent(address -> inConfiguration(address, to, configuration, lines));
      }
    }
    return lines.stream().distinct().toList();
  }

  /** Returns warnings about {@code notices.alive}. */
  static List<String> ofAlive(NoticeSetting notices) {
    List<String> lines = new ArrayList<>();
    String url = notices.alive().orElse("");
    Destination call = new Destination(Destination.Kind.URL, url, "GET", new TreeMap<>(), "");
    Optional<Address> address = parsed(url);
    if (url.startsWith(Destination.FILE)) {
      Path file = AddressFile.path(url);
      address = onlyLine(file, "the URL", lines).flatMap(line -> inFile(file, line, call, lines));
    }
    address.ifPresent(at -> use(at, call, lines));
    return lines;
  }

  private static Optional<Address> parsed(String text) {
    return Address.parse(text).fold(Optional::of, reason -> Optional.empty());
  }

  private static void inConfiguration(
      Address address, Destination to, Optional<Path> configuration, List<String> lines) {
    if (address.hasLogin() && configuration.filter(AlertPreflight::isOpen).isPresent()) {
      lines.add(
          "everybody on this machine can read the password for "
              + to.name()
              + " here; write the address into a file, and file:/PATH here");
    }
    use(address, to, lines);
  }

  /** Returns the address in a line of a file; empty if the destination cannot use it. */
  private static Optional<Address> inFile(
      Path file, AddressFile.Line line, Destination to, List<String> lines) {
    Optional<String> fault = Address.parse(line.text()).fold(good -> fault(good, to), Optional::of);
    fault.ifPresent(why -> lines.add(file + ":" + line.line() + ": an address " + why));
    return parsed(line.text()).filter(good -> fault.isEmpty());
  }

  private static Optional<String> fault(Address address, Destination to) {
    if (address.service() == Address.Service.WEBHOOK) {
      return Template.urlFault(address.url());
    }
    return to.equals(Destination.of(Destination.Kind.URL, to.address()))
        ? Optional.empty()
        : Optional.of(
            "must begin with https:// or http:// here; move others to a file of their own");
  }

  /** Adds warnings about a valid address, such as an unencrypted login or a missing template. */
  private static void use(Address address, Destination to, List<String> lines) {
    boolean logsIn =
        address.hasLogin()
            || to.headers().keySet().stream().anyMatch(LOGIN_HEADER.asMatchPredicate());
    boolean isMail = address.service() == Address.Service.MAIL;
    if (logsIn && !isMail && !address.tls() && !address.isLocal()) {
      lines.add(
          "the password or token for "
              + address.name()
              + " crosses the network unencrypted; if the server has TLS, write "
              + (address.service() == Address.Service.NTFY ? "ntfy://" : "https://"));
    }
    boolean usualJson =
        address.service() == Address.Service.WEBHOOK
            && to.template().isEmpty()
            && !to.method().equals("GET");
    String place = address.host().toLowerCase(Locale.ROOT) + "/" + address.path();
    if (usualJson && place.startsWith("ntfy.sh/")) {
      lines.add("ntfy shows the JSON of a webhook as it is; write ntfy://ntfy.sh/TOPIC");
    } else if (usualJson && NEEDS_TEMPLATE.matcher(place).matches()) {
      lines.add(address.name() + " expects its own JSON format; give it a template");
    }
  }

  /** Returns the first line of a file, and warns if the file has more lines. */
  @CanIgnoreReturnValue
  private static Optional<AddressFile.Line> onlyLine(
      Path file, String content, List<String> lines) {
    List<AddressFile.Line> all = file(file, content + " into it", lines);
    if (all.size() > 1) {
      lines.add(file + ":" + all.get(1).line() + ": this line is ignored; keep only " + content);
    }
    readers(file, lines);
    return all.stream().findFirst();
  }

  private static void program(Destination to, List<String> lines) {
    String program =
        CommandLine.read(to.address()).fold(line -> line.words().get(0), reason -> to.address());
    ProgramPreflight.fault(program)
        .ifPresent(why -> lines.add("cannot send alerts to the " + to.name() + ": " + why));
  }

  /** Returns the valid lines of an address file, and adds a warning for each problem. */
  private static List<AddressFile.Line> file(Path file, String content, List<String> lines) {
    List<AddressFile.Line> all;
    try {
      all = AddressFile.read(file);
    } catch (FileText.TooLongException e) {
      lines.add(AddressFile.tooLong(file));
      return List.of();
    } catch (IOException e) {
      // Debian gives each user a group of the same name.
      String rights =
          "sudo chgrp "
              + ThisUser.name()
              + " "
              + ShellWord.of(file)
              + " && sudo chmod 640 "
              + ShellWord.of(file);
      lines.add(
          Files.notExists(file)
              ? "there is no file "
                  + file
                  + " on this machine; write the address into it, then type: "
                  + rights
              : ThisUser.name() + " cannot read " + file + "; type: " + rights);
      return List.of();
    }
    if (all.isEmpty()) {
      lines.add(file + " is empty; write " + content);
    }
    all.forEach(line -> line.fault(file).ifPresent(lines::add));
    return all.stream().filter(line -> line.fault(file).isEmpty()).toList();
  }

  private static void readers(Path file, List<String> lines) {
    if (isOpen(file)) {
      lines.add(
          "everybody on this machine can read "
              + file
              + "; type: sudo chmod o= "
              + ShellWord.of(file));
    }
  }

  private static boolean isOpen(Path file) {
    try {
      return Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ);
    } catch (IOException | UnsupportedOperationException e) {
      return false; // The permissions are unknown, so there is no fix to suggest.
    }
  }
}
