package io.echofield.swarmkit.tools.cli.upgrade;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.feature.upgrade.UpgradeOrder;
import io.echofield.swarmkit.remedy.UpgradeConsent;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.cli.transfer.LocalFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file written by {@code tools/package --sign}: a signature line followed by a Debian package.
 * Package name and version come from the file name. Only the target machines verify signature and
 * content.
 */
record SignedPackage(Path file, long bytes, String name, String version) {
  private static final Pattern NAME = Pattern.compile("(echofield(?:-broker|-lab)?)_([^_]+)_.*");
  private static final Pattern HEADER = Pattern.compile("[A-Za-z0-9+/=]+\n!<arch>\n");

  /** Reads the packages of one upgrade, the main one first. Throws {@link Failure}. */
  static List<SignedPackage> readAll(List<String> fileArguments) {
    List<SignedPackage> all = new ArrayList<>();
    fileArguments.stream()
        .map(LocalFile::parsePath)
        .distinct()
        .forEach(file -> all.add(read(file)));
    all.sort(Comparator.comparing(SignedPackage::name));
    List<String> versions = all.stream().map(SignedPackage::version).distinct().toList();
    if (versions.size() > 1) {
      String fault = "these files have different versions: " + MessageCatalog.joinNames(versions);
      throw new Failure(Exit.USAGE, fault, "use the files of one build");
    } else if (!all.getFirst().name().equals(UpgradeOrder.PACKAGE)) {
      throw all.getFirst()
          .missingPackageFailure(UpgradeOrder.PACKAGE, "an add-on needs its main package");
    }
    return all;
  }

  private static SignedPackage read(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
      if (!HEADER.matcher(new String(in.readNBytes(256), StandardCharsets.US_ASCII)).lookingAt()) {
        String next = "use the .signed files that tools/package --sign KEY writes";
        throw new Failure(Exit.USAGE, file + " is not a signed package", next);
      } else if (!name.matches()) {
        String next = "keep its name, such as echofield_VERSION_all.deb.signed";
        throw new Failure(Exit.USAGE, file + " is not named like an EchoField package", next);
      }
      return new SignedPackage(file, Files.size(file), name.group(1), name.group(2));
    } catch (IOException e) {
      throw Failure.cannotRead(Exit.USAGE, file, e, "");
    }
  }

  /** Returns the error for a required package that is missing from the command line. */
  Failure missingPackageFailure(String other, String why) {
    return new Failure(
        Exit.USAGE, why, "also specify " + other + "_" + version + "_all.deb.signed");
  }

  /**
   * Returns the path on the target machines. It has no version, so a later upload replaces an
   * earlier one.
   */
  String remotePath() {
    return UpgradeConsent.FOLDER + "/" + name + ".signed";
  }
}
