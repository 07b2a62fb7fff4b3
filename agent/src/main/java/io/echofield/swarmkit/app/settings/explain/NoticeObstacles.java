package io.echofield.swarmkit.app.settings.explain;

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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds what keeps notices from leaving this machine: files with addresses, and programs. */
final class NoticeObstacles {
  private NoticeObstacles() {}

  /**
   * Returns lines for the user, about {@code notices.to}.
   *
   * @param configuration the file that has the setting
   */
  static List<String> ofDestinations(NoticeSetting notices, Optional<Path> configuration) {
    List<String> lines = new ArrayList<>();
    Set<Path> addresses = new LinkedHashSet<>();
    Set<Path> headers = new LinkedHashSet<>();
    for (Destination to : notices.to()) {
      to.headers().values().stream()
          .filter(value -> value.startsWith(Destination.FILE))
          .forEach(value -> headers.add(AddressFile.path(value)));
      if (to.kind() == Destination.Kind.PROGRAM) {
        program(to, lines);
      } else if (to.kind() == Destination.Kind.URL && to.address().startsWith(Destination.FILE)) {
        addresses.add(AddressFile.path(to.address()));
      } else if (hasPassword(to) && configuration.filter(NoticeObstacles::isOpen).isPresent()) {
        lines.add(
            "everybody on this machine can read the password for "
                + to.name()
                + " here; write the address into a file, and file:/PATH here");
      }
    }
    addresses.forEach(file -> file(file, true, lines));
    headers.forEach(file -> file(file, false, lines));
    return lines;
  }

  /** Returns lines for the user, about {@code notices.alive}. */
  static List<String> ofAlive(NoticeSetting notices) {
    List<String> lines = new ArrayList<>();
    notices
        .alive()
        .filter(url -> url.startsWith(Destination.FILE))
        .ifPresent(url -> file(AddressFile.path(url), true, lines));
    return lines;
  }

  /** Topics and paths may be secrets too, but only their owner knows. */
  private static boolean hasPassword(Destination to) {
    return to.kind() == Destination.Kind.URL
        && Address.parse(to.address())
            .fold(
                good ->
                    !good.password().isEmpty()
                        || good.options().containsKey("token")
                        || good.service() == Address.Service.TELEGRAM,
                reason -> false);
  }

  private static void program(Destination to, List<String> lines) {
    String program =
        CommandLine.read(to.address()).fold(line -> line.words().get(0), reason -> to.address());
    ProgramObstacles.fault(program)
        .ifPresent(why -> lines.add("no notice goes to the " + to.name() + ": " + why));
  }

  private static void file(Path file, boolean hasAddresses, List<String> lines) {
    List<AddressFile.Line> all;
    try {
      all = AddressFile.read(file);
    } catch (FileText.TooLongException e) {
      lines.add(AddressFile.tooLong(file));
      return;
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
      return;
    }
    if (all.isEmpty()) {
      lines.add(file + " is empty; write " + (hasAddresses ? "one address in each line" : "it"));
    }
    for (AddressFile.Line line : all) {
      String place = file + ":" + line.line() + ": an address ";
      line.fault(file)
          .or(() -> hasAddresses ? fault(line.text()).map(place::concat) : Optional.empty())
          .ifPresent(lines::add);
    }
    if (isOpen(file)) {
      lines.add(
          "everybody on this machine can read "
              + file
              + "; type: sudo chmod o= "
              + ShellWord.of(file));
    }
  }

  private static Optional<String> fault(String address) {
    return Address.parse(address)
        .fold(
            good ->
                good.service() == Address.Service.WEBHOOK
                    ? Template.urlFault(address)
                    : Optional.empty(),
            Optional::of);
  }

  private static boolean isOpen(Path file) {
    try {
      return Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ);
    } catch (IOException | UnsupportedOperationException e) {
      return false; // nothing to type that would change it
    }
  }
}
