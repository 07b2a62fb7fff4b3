package io.echofield.swarmkit.app.settings.explain;

import io.echofield.swarmkit.app.DropLinkSetting;
import io.echofield.swarmkit.app.EffectiveSetting;
import io.echofield.swarmkit.app.LinkSetting;
import io.echofield.swarmkit.app.MqttLinkSetting.Security.Client;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.settings.links.LinkSecrets;
import io.echofield.swarmkit.app.settings.links.PasswordFile;
import io.echofield.swarmkit.app.settings.schedules.ScheduleCheck;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.check.host.TemperatureCheck;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.machine.network.Interfaces;
import io.echofield.swarmkit.machine.service.Services;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.RemedyException;
import io.echofield.swarmkit.remedy.host.CleanDirectoryHandler;
import io.echofield.swarmkit.remedy.host.CleanableFolder;
import io.echofield.swarmkit.remedy.host.ProgramHandler;
import io.echofield.swarmkit.security.UnixPermissions;
import io.echofield.swarmkit.setting.BrokerAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds local conditions that would stop an agent, a link, a check or a repair on this machine
 * although the settings are correct: the configuration may have been written for another machine.
 */
public final class Preflight {
  /** Maximum number of sensor names in a message. A board may have dozens of sensors. */
  private static final int SENSOR_NAMES_MAX = 12;

  private final Predicate<Path> isUnprotected;
  private final ServicePreflight services;
  private final Path sys;

  /**
   * Creates an instance.
   *
   * @param isUnprotected tests whether a folder is on a file system without Unix permissions
   * @param sys the mount point of sysfs, normally {@code /sys}
   */
  public Preflight(Predicate<Path> isUnprotected, ServicePreflight services, Path sys) {
    this.isUnprotected = isUnprotected;
    this.services = services;
    this.sys = sys;
  }

  /**
   * Returns the checks for this machine. They may create and delete a file to test the file system.
   */
  public static Preflight ofThisMachine() {
    return new Preflight(
        folder -> {
          try {
            return UnixPermissions.areMissing(folder);
          } catch (IOException e) {
            return false; // The error is reported when the folder is opened.
          }
        },
        new ServicePreflight(new Services(), new Interfaces()),
        Path.of("/sys"));
  }

  /** Returns the warnings, in the order of the configuration. */
  public List<String> warnings(
      Settings settings, Map<String, EffectiveSetting> effectiveByKey, Optional<Path> file) {
    List<String> lines = new ArrayList<>();
    BiConsumer<String, String> add =
        (key, line) -> lines.add(effectiveByKey.get(key).origin().text() + ": " + line);
    checkDataFolder(settings).forEach(line -> add.accept(SettingKey.DATA_DIR.name(), line));
    for (LinkSetting link : settings.links()) {
      checkLink(link)
          .map(why -> why + "; the link " + link.name() + " stays down until this is fixed")
          .ifPresent(line -> add.accept("links." + link.name(), line));
    }
    settings
        .proxy()
        .passwordFile()
        .flatMap(Preflight::checkPasswordFile)
        .map(why -> why + "; the proxy cannot be used until this is fixed")
        .ifPresent(line -> add.accept(SettingKey.PROXY_PASSWORD.name(), line));
    checkSensors(settings)
        .ifPresent(line -> add.accept(SettingKey.CHECK_SENSORS_IGNORED.name(), line));
    services.warnings(settings).forEach(add);
    ProgramPreflight.warnings(settings).forEach(add);
    for (Action action : settings.remediation().actions()) {
      String key = "remediation.actions." + action.name();
      if (!effectiveByKey.get(key).origin().equals(Origin.DEFAULT)) {
        checkCleaning(action, settings.dataDir())
            .ifPresent(why -> add.accept(key, action.name() + why));
      }
    }
    lines.addAll(OrderSentences.warnings(settings));
    lines.addAll(ScheduleCheck.withScripts(settings).warnings(effectiveByKey));
    CollectPreflight.check(settings, add);
    SensorPreflight.check(settings, add);
    AlertPreflight.checkDestinations(settings.notices(), file)
        .forEach(line -> add.accept(SettingKey.NOTICES_TO.name(), line));
    AlertPreflight.checkHeartbeat(settings.notices())
        .forEach(line -> add.accept(SettingKey.NOTICES_ALIVE.name(), line));
    return lines;
  }

  private List<String> checkDataFolder(Settings settings) {
    List<String> lines = new ArrayList<>();
    Path folder = settings.dataDir();
    Path nearest = FileErrors.nearestFolder(folder);
    if (!settings.unprotectedData() && isUnprotected.test(nearest)) {
      boolean hasKeys = Files.exists(new NodeFolders(folder).keys());
      lines.add(
          (hasKeys ? "every user can read the keys in " : "agent run refuses ")
              + folder
              + " on this machine, because its file system has no Unix permissions; choose"
              + " another "
              + "folder, or see unprotected_data");
    }
    if (!Files.isWritable(nearest)) {
      lines.add(
          "agent run will fail: %s may not write in %s, for the data folder %s"
              .formatted(ThisUser.name(), nearest, folder));
    }
    return lines;
  }

  /** Returns a warning if an ignored sensor does not exist on this machine. */
  private Optional<String> checkSensors(Settings settings) {
    Collection<String> known = TemperatureCheck.sensorNames(sys);
    List<String> missing =
        settings.checks().ignoredSensors().stream().filter(name -> !known.contains(name)).toList();
    if (missing.isEmpty()) {
      return Optional.empty();
    }
    String names =
        known.isEmpty()
            ? "it has none"
            : "available sensors: "
                + known.stream().limit(SENSOR_NAMES_MAX).collect(Collectors.joining(", "));
    return Optional.of(
        "there is no sensor " + String.join(" or ", missing) + " on this machine; " + names);
  }

  /** Returns why a cleaning action cannot use its folder, worded to follow the action's name. */
  private static Optional<String> checkCleaning(Action action, Path data) {
    // Skip as-root actions, whose folder may be visible only to root.
    if (!action.handler().equals(CleanDirectoryHandler.NAME)
        || ProgramHandler.isAsRoot(action.fixed())) {
      return Optional.empty();
    }
    String path = action.fixed().get("path");
    String mayNot = " will fail: " + ThisUser.name() + " may not ";
    if (ThisUser.isExistenceUnknown(Path.of(path))) {
      return Optional.of(mayNot + "read " + Path.of(path) + "; write as: root");
    }
    try {
      Path folder = CleanableFolder.check(path, data, Path.of(System.getProperty("user.home")));
      return Files.isWritable(folder)
          ? Optional.empty()
          : Optional.of(mayNot + "delete in " + folder + "; write as: root");
    } catch (RemedyException e) {
      return Optional.of(" will fail on this machine: " + e.getMessage());
    }
  }

  /** Returns why a link cannot work for this user, and how to fix it. */
  private static Optional<String> checkLink(LinkSetting link) {
    Optional<String> secret =
        LinkSecrets.passwordFile(link)
            .flatMap(Preflight::checkPasswordFile)
            .or(() -> checkClientFiles(link));
    if (secret.isPresent()) {
      return secret;
    }
    return link instanceof DropLinkSetting drop
            && Files.isDirectory(drop.folder())
            && !Files.isWritable(drop.folder())
        ? Optional.of(ThisUser.name() + " cannot write into " + drop.folder())
        : Optional.empty();
  }

  static Optional<String> checkPasswordFile(Path passwordFile) {
    if (Files.isReadable(passwordFile)) {
      return checkPasswordContent(passwordFile);
    }
    return Optional.of(
        Files.exists(passwordFile)
            ? ThisUser.name() + " cannot read the password file " + passwordFile
            : "there is no password file " + passwordFile + " on this machine");
  }

  /**
   * Returns why a password file is unusable. Skips pipes, since reading one would block and consume
   * the agent's password.
   */
  private static Optional<String> checkPasswordContent(Path file) {
    try {
      if (Files.isRegularFile(file) || Files.isDirectory(file)) {
        var _ = PasswordFile.read(file);
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(e.getMessage());
    }
  }

  /** Why a link cannot present its certificate. */
  private static Optional<String> checkClientFiles(LinkSetting link) {
    Client client = LinkSecrets.client(link);
    return Stream.concat(client.certificate().stream(), client.key().stream())
        .flatMap(file -> checkReadable(file).stream())
        .findFirst();
  }

  /** Returns why the files in the address of a sensor's broker are unusable. */
  static List<String> checkBrokerFiles(BrokerAddress broker) {
    return Stream.of(
            broker.passwordFile().flatMap(Preflight::checkPasswordFile),
            broker.caFile().flatMap(Preflight::checkReadable))
        .flatMap(Optional::stream)
        .toList();
  }

  private static Optional<String> checkReadable(Path path) {
    return Optional.of(path)
        .filter(file -> !Files.isReadable(file) || Files.isDirectory(file))
        .map(file ->
            Files.exists(file)
                ? ThisUser.name() + " cannot read " + file
                : "there is no file " + file + " on this machine");
  }
}
