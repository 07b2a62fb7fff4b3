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
  static List<String> checkDestinations(NoticeSetting notices, Optional<Path> configuration) {
    List<String> warnings = new ArrayList<>();
    for (Destination destination : notices.to()) {
      destination.headers().values().stream()
          .filter(value -> value.startsWith(Destination.FILE))
          .map(AddressFile::path)
          .forEach(file -> readSingleLine(file, "the header's value", warnings));
      if (destination.kind() == Destination.Kind.PROGRAM) {
        checkProgram(destination, warnings);
      } else if (destination.kind() == Destination.Kind.URL
          && destination.address().startsWith(Destination.FILE)) {
        Path file = AddressFile.path(destination.address());
        readLines(file, "one address in each line", warnings)
            .forEach(line ->
                parseFileLine(file, line, destination, warnings)
                    .ifPresent(at -> checkUsage(at, destination, warnings)));
        checkPermissions(file, warnings);
      } else if (destination.kind() == Destination.Kind.URL) {
        tryParse(destination.address())
            .ifPresent(
                address -> checkInlineAddress(address, destination, configuration, warnings));
      }
    }
    return warnings.stream().distinct().toList();
  }

  /** Returns warnings about {@code notices.alive}. */
  static List<String> checkHeartbeat(NoticeSetting notices) {
    List<String> warnings = new ArrayList<>();
    String url = notices.alive().orElse("");
    Destination call = new Destination(Destination.Kind.URL, url, "GET", new TreeMap<>(), "");
    Optional<Address> address = tryParse(url);
    if (url.startsWith(Destination.FILE)) {
      Path file = AddressFile.path(url);
      address =
          readSingleLine(file, "the URL", warnings)
              .flatMap(line -> parseFileLine(file, line, call, warnings));
    }
    address.ifPresent(at -> checkUsage(at, call, warnings));
    return warnings;
  }

  private static Optional<Address> tryParse(String text) {
    return Address.parse(text).fold(Optional::of, reason -> Optional.empty());
  }

  private static void checkInlineAddress(
      Address address,
      Destination destination,
      Optional<Path> configuration,
      List<String> warnings) {
    if (address.hasLogin() && configuration.filter(AlertPreflight::isWorldReadable).isPresent()) {
      warnings.add(
          "everybody on this machine can read the password for "
              + destination.name()
              + " here; move the address to a file and refer to it as file:/PATH");
    }
    checkUsage(address, destination, warnings);
  }

  /** Returns the address in a line of a file; empty if the destination cannot use it. */
  private static Optional<Address> parseFileLine(
      Path file, AddressFile.Line line, Destination destination, List<String> warnings) {
    Optional<String> fault =
        Address.parse(line.text()).fold(good -> fault(good, destination), Optional::of);
    fault.ifPresent(why -> warnings.add(file + ":" + line.line() + ": an address " + why));
    return tryParse(line.text()).filter(good -> fault.isEmpty());
  }

  private static Optional<String> fault(Address address, Destination destination) {
    if (address.service() == Address.Service.WEBHOOK) {
      return Template.urlError(address.url());
    }
    return destination.equals(Destination.of(Destination.Kind.URL, destination.address()))
        ? Optional.empty()
        : Optional.of(
            "must begin with https:// or http:// here; move others to a file of their own");
  }

  /** Adds warnings about a valid address, such as an unencrypted login or a missing template. */
  private static void checkUsage(Address address, Destination destination, List<String> warnings) {
    boolean logsIn =
        address.hasLogin()
            || destination.headers().keySet().stream().anyMatch(LOGIN_HEADER.asMatchPredicate());
    boolean isMail = address.service() == Address.Service.MAIL;
    if (logsIn && !isMail && !address.tls() && !address.isLocal()) {
      warnings.add(
          "the password or token for "
              + address.name()
              + " crosses the network unencrypted; if the server has TLS, write "
              + (address.service() == Address.Service.NTFY ? "ntfy://" : "https://"));
    }
    boolean sendsDefaultJson =
        address.service() == Address.Service.WEBHOOK
            && destination.template().isEmpty()
            && !destination.method().equals("GET");
    String place = address.host().toLowerCase(Locale.ROOT) + "/" + address.path();
    if (sendsDefaultJson && place.startsWith("ntfy.sh/")) {
      warnings.add("ntfy displays webhooks as raw JSON; write ntfy://ntfy.sh/TOPIC");
    } else if (sendsDefaultJson && NEEDS_TEMPLATE.matcher(place).matches()) {
      warnings.add(address.name() + " expects its own JSON format; give it a template");
    }
  }

  /** Returns the first line of a file, and warns if the file has more lines. */
  @CanIgnoreReturnValue
  private static Optional<AddressFile.Line> readSingleLine(
      Path file, String content, List<String> warnings) {
    List<AddressFile.Line> all = readLines(file, content + " into it", warnings);
    if (all.size() > 1) {
      warnings.add(file + ":" + all.get(1).line() + ": this line is ignored; keep only " + content);
    }
    checkPermissions(file, warnings);
    return all.stream().findFirst();
  }

  private static void checkProgram(Destination destination, List<String> warnings) {
    String program =
        CommandLine.parse(destination.address())
            .fold(line -> line.words().getFirst(), reason -> destination.address());
    ProgramPreflight.checkExecutable(program)
        .ifPresent(
            why -> warnings.add("cannot send alerts to the " + destination.name() + ": " + why));
  }

  /** Returns the lines of an address file, and adds a warning for each problem. */
  private static List<AddressFile.Line> readLines(
      Path file, String content, List<String> warnings) {
    List<AddressFile.Line> all;
    try {
      all = AddressFile.read(file);
    } catch (FileText.NoTextException e) {
      warnings.add(e.describe(file));
      return List.of();
    } catch (FileText.TooLongException e) {
      warnings.add(AddressFile.tooLargeMessage(file));
      return List.of();
    } catch (IOException e) {
      // Debian gives each user a group of the same name.
      String fixCommand =
          "sudo chgrp "
              + ThisUser.name()
              + " "
              + ShellWord.of(file)
              + " && sudo chmod 640 "
              + ShellWord.of(file);
      warnings.add(
          Files.notExists(file)
              ? "there is no file "
                  + file
                  + " on this machine; write the address into it, then type: "
                  + fixCommand
              : ThisUser.name() + " cannot read " + file + "; type: " + fixCommand);
      return List.of();
    }
    if (all.isEmpty()) {
      warnings.add(file + " is empty; write " + content);
    }
    return all;
  }

  private static void checkPermissions(Path file, List<String> warnings) {
    if (isWorldReadable(file)) {
      warnings.add(
          "everybody on this machine can read "
              + file
              + "; type: sudo chmod o= "
              + ShellWord.of(file));
    }
  }

  private static boolean isWorldReadable(Path file) {
    try {
      return Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ);
    } catch (IOException | UnsupportedOperationException e) {
      return false; // The permissions are unknown, so there is no fix to suggest.
    }
  }
}
