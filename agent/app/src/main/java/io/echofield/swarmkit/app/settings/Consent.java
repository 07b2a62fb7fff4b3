package io.echofield.swarmkit.app.settings;

import io.echofield.swarmkit.app.RemediationSetting;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.settings.rules.OwnServices;
import io.echofield.swarmkit.app.settings.value.CarrySetting;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.check.host.LocalService;
import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.data.cargo.Carriers;
import io.echofield.swarmkit.feature.carry.CarryModule;
import io.echofield.swarmkit.feature.transfer.TransferModule;
import io.echofield.swarmkit.feature.transfer.storage.AcceptedFolders;
import io.echofield.swarmkit.feature.upgrade.UpgradeOrder;
import io.echofield.swarmkit.remedy.UpgradeConsent;
import io.echofield.swarmkit.setting.Setting;
import io.echofield.swarmkit.setting.ValueReader;
import io.echofield.swarmkit.setting.Wording;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The permissions that a machine's owner grants to operators, in the syntax of {@code --accept}.
 *
 * @param grants one word for each flag and for each item of a list: {@code orders}, {@code
 *     repairs=nginx}
 */
public record Consent(SortedSet<String> grants) {
  public static final Consent NONE = new Consent(new TreeSet<>());

  /** The setting that records whether a node accepts {@code nearby}. */
  public static final Setting<Boolean> ACCEPTS_NEARBY =
      Setting.flag(SettingKey.ACCEPT_NEARBY.name(), false);

  /** Maximum number of items in a consent list. */
  public static final int ITEMS_MAX = 64;

  /**
   * The setting that lists the grants which a node's shared settings need but the node has not
   * accepted.
   */
  public static final Setting<List<String>> MISSING_GRANTS = new Setting.Derived<>("accept.needs");

  /**
   * The grants that {@code manage} expands to. They are stored individually, so each can be
   * revoked.
   */
  private static final String MANAGE_GRANTS =
      "orders,scripts,nearby,drives,carry,repairs=*,logs=*,files=/srv/echofield";

  /**
   * Maximum number of missing grants in a node's profile, which must leave room for its actions.
   */
  private static final int PROFILE_NEEDS_MAX = 8;

  private static final int TOLD_NEED_CHARACTERS_MAX = 140;

  /** The grants that take no value. */
  private static final List<String> FLAGS = List.of("orders", "scripts", "nearby", "drives");

  /** The kinds of consent that take a list of values. */
  public enum ListKind {
    /** The services that shared rules may restart even in dry-run mode. */
    REPAIRS,
    /** The services and files whose last lines operators may fetch. */
    LOGS,
    /** The folders in which operators may get and put files. */
    FILES,
    /** The public keys whose signed packages operators may install. */
    UPGRADES;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    SettingKey<List<String>> key() {
      return switch (this) {
        case REPAIRS -> SettingKey.ACCEPT_REPAIRS;
        case LOGS -> SettingKey.ACCEPT_LOGS;
        case FILES -> SettingKey.ACCEPT_FILES;
        case UPGRADES -> SettingKey.ACCEPT_UPGRADES;
      };
    }

    Decoded<String> read(String item) {
      return switch (this) {
        case REPAIRS -> service(item);
        case LOGS -> item.startsWith("/") ? path(item) : service(item);
        case FILES -> path(item);
        case UPGRADES -> UpgradeOrder.readKey(item);
      };
    }
  }

  public Consent {
    grants = Collections.unmodifiableSortedSet(new TreeSet<>(grants));
    for (ListKind kind : ListKind.values()) {
      if (grants.stream().filter(grant -> kindOf(grant).equals(kind.word())).count() > ITEMS_MAX) {
        throw new IllegalArgumentException(kind.word() + " takes at most " + ITEMS_MAX + " names");
      }
    }
  }

  /** Returns the consent granted by these settings, regardless of their source file. */
  public static Consent of(Settings settings) {
    RemediationSetting own = settings.remediation();
    return of(
            Map.of(
                    "orders",
                    own.orders().accepted(),
                    "scripts",
                    own.sharing().scripts(),
                    "nearby",
                    settings.features().get(ACCEPTS_NEARBY),
                    "drives",
                    settings.features().get(CarryModule.DRIVES))
                ::get,
            kind ->
                switch (kind) {
                  case REPAIRS -> own.sharing().repairs();
                  case LOGS -> settings.features().get(TransferModule.LOGS);
                  case FILES ->
                      settings.features().get(TransferModule.FILES).stream()
                          .filter(folder -> !folder.equals(UpgradeConsent.FOLDER))
                          .toList();
                  case UPGRADES -> UpgradeOrder.keys(own.orders().actions());
                })
        .plusCarry(
            CarrySetting.text(settings.features().get(CarryModule.LIMIT).stream().findFirst()));
  }

  /**
   * Builds a consent from a predicate that selects the flags by name, and the items of each list.
   */
  public static Consent of(Predicate<String> flag, Function<ListKind, Collection<String>> items) {
    return of(
        Stream.concat(
            FLAGS.stream().filter(flag),
            Stream.of(ListKind.values())
                .flatMap(
                    kind -> items.apply(kind).stream().map(item -> kind.word() + "=" + item))));
  }

  private static Consent of(Stream<String> grants) {
    return new Consent(grants.collect(Collectors.toCollection(TreeSet::new)));
  }

  /**
   * Returns the consent as published in a node's profile, with long lists truncated and upgrade
   * keys omitted.
   */
  public static NodeProfile.Consent forProfile(Settings settings) {
    return new NodeProfile.Consent(
        of(settings).words().stream()
            .map(word -> kindOf(word).equals("upgrades") ? "upgrades" : word)
            .map(word -> word.replaceFirst("^(.{100}).+", "$1..."))
            .toList(),
        settings.features().get(MISSING_GRANTS).stream()
            .filter(word -> word.length() <= TOLD_NEED_CHARACTERS_MAX)
            .limit(PROFILE_NEEDS_MAX)
            .toList());
  }

  private static String kindOf(String grant) {
    return grant.split("=", 2)[0];
  }

  /** Returns the items of a list, in order. */
  public List<String> items(ListKind kind) {
    return grants.stream()
        .filter(grant -> kindOf(grant).equals(kind.word()))
        .map(grant -> grant.split("=", 2)[1])
        .toList();
  }

  /**
   * Reads arguments such as {@code orders,scripts} and {@code repairs=nginx,gpsd}. Within a list,
   * {@code manage} is the name of a service.
   *
   * @throws IllegalArgumentException if a grant is invalid; the message names it and suggests a
   *     correction
   */
  public static Consent parse(List<String> arguments) {
    SortedSet<String> grants = new TreeSet<>();
    for (String argument : arguments) {
      Optional<ListKind> currentList = Optional.empty();
      for (String word : argument.split(",", -1)) {
        Optional<ListKind> startedList =
            Stream.of(ListKind.values())
                .filter(kind -> word.startsWith(kind.word() + "="))
                .findFirst();
        if (FLAGS.contains(word)) {
          grants.add(word);
          currentList = Optional.empty();
        } else if (Carriers.isConsent(word)) {
          add(grants, carryGrant(word));
          currentList = Optional.empty();
        } else if (startedList.isPresent() || currentList.isPresent()) {
          ListKind kind = startedList.isPresent() ? startedList.get() : currentList.get();
          String item = startedList.isPresent() ? word.substring(kind.word().length() + 1) : word;
          grants.add(kind.word() + "=" + item(kind, item));
          currentList = Optional.of(kind);
        } else if (word.equals("manage")) {
          parse(List.of(MANAGE_GRANTS)).grants.forEach(grant -> add(grants, grant));
        } else {
          throw new IllegalArgumentException(
              "cannot accept "
                  + Wording.quote(word)
                  + "; write manage, orders, scripts, nearby, drives, carry, repairs=SERVICE, logs=SERVICE, files=FOLDER or upgrades=KEY");
        }
      }
    }
    return new Consent(grants);
  }

  private static String carryGrant(String word) {
    if (word.equals(CarrySetting.WORD)) {
      return word;
    }
    long bytes =
        Decoding.orThrow(
            CarrySetting.size(word.split("=", 2)[1]),
            reason -> new IllegalArgumentException("carry " + reason));
    return CarrySetting.WORD + "=" + ValueReader.sizeText(bytes);
  }

  /** Adds a grant. A size for {@code carry} replaces the earlier one; the bare word keeps it. */
  private static void add(SortedSet<String> grants, String grant) {
    if (grant.equals(CarrySetting.WORD) && grants.stream().anyMatch(Carriers::isConsent)) {
      return;
    }
    if (Carriers.isConsent(grant)) {
      grants.removeIf(Carriers::isConsent);
    }
    grants.add(grant);
  }

  private static String item(ListKind kind, String text) {
    return Decoding.orThrow(
        kind.read(text), reason -> new IllegalArgumentException(kind.word() + ": " + reason));
  }

  private static Decoded<String> service(String name) {
    return LocalService.isLegalName(name) || name.equals(OwnServices.ALL)
        ? new Decoded.Accepted<>(name)
        : new Decoded.Rejected<>(
            Wording.quote(name) + " is not the name of a service; write one like nginx");
  }

  private static Decoded<String> path(String text) {
    String plain = text.replaceAll("/+", "/").replaceFirst("(.)/$", "$1");
    return AcceptedFolders.isPlain(plain)
        ? new Decoded.Accepted<>(plain)
        : new Decoded.Rejected<>(
            Wording.quote(text)
                + " must be an absolute path other than /; write one like /srv/maps");
  }

  public Consent plus(Consent more) {
    SortedSet<String> all = new TreeSet<>(grants);
    more.grants.forEach(grant -> add(all, grant));
    return new Consent(all);
  }

  /** Adds a valid value of {@code accept.carry}: {@code true}, {@code false} or a size. */
  public Consent plusCarry(String value) {
    return switch (value) {
      case "false" -> this;
      case "true" -> plus(parse(List.of(CarrySetting.WORD)));
      default -> plus(parse(List.of(CarrySetting.WORD + "=" + value)));
    };
  }

  /** Returns the value of {@code accept.carry}, {@code true} or a size, if that is granted. */
  public Optional<String> carry() {
    return grants.stream()
        .filter(Carriers::isConsent)
        .findFirst()
        .map(grant -> grant.equals(CarrySetting.WORD) ? "true" : grant.split("=", 2)[1]);
  }

  /**
   * Returns this consent without the named grants. A bare kind such as {@code repairs} removes its
   * whole list.
   */
  public Consent minus(List<String> arguments) {
    List<String> revoked = expandArguments(arguments);
    return of(
        grants.stream().filter(one -> !revoked.contains(one) && !revoked.contains(kindOf(one))));
  }

  /**
   * Returns the grants named in the arguments that this consent lacks, and that {@link #minus}
   * would therefore ignore.
   */
  public List<String> notGranted(List<String> arguments) {
    return expandArguments(arguments).stream()
        .filter(
            word -> grants.stream().noneMatch(one -> one.equals(word) || kindOf(one).equals(word)))
        .toList();
  }

  private static List<String> expandArguments(List<String> arguments) {
    List<String> listNames = Stream.of(ListKind.values()).map(ListKind::word).toList();
    Consent single = parse(arguments.stream().filter(word -> !listNames.contains(word)).toList());
    return Stream.concat(single.grants.stream(), listNames.stream().filter(arguments::contains))
        .toList();
  }

  /** Returns this consent as arguments that {@link #parse} accepts. */
  public List<String> words() {
    Stream<String> lists =
        Stream.of(ListKind.values())
            .filter(kind -> !items(kind).isEmpty())
            .map(kind -> kind.word() + "=" + String.join(",", items(kind)));
    Stream<String> single =
        Stream.concat(
            FLAGS.stream().filter(flag -> grants.contains(flag)),
            grants.stream().filter(Carriers::isConsent));
    return Stream.concat(single, lists).toList();
  }
}
