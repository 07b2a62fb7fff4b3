package io.echofield.swarmkit.app.settings;

import io.echofield.swarmkit.app.RemediationSetting;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.check.host.LocalService;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.feature.transfer.AcceptedFolders;
import io.echofield.swarmkit.feature.transfer.TransferModule;
import io.echofield.swarmkit.setting.Setting;
import io.echofield.swarmkit.setting.Wording;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What the owner of a machine accepts from operators, in the words of {@code --accept}.
 *
 * @param orders operators may order a reboot, and a restart of the services that the machine names
 * @param scripts shared settings may bring scripts and schedules
 * @param nearby members on its local networks may find it, and sync with it directly
 * @param lists those that are not empty
 */
public record Consent(
    boolean orders, boolean scripts, boolean nearby, SortedMap<Listed, SortedSet<String>> lists) {
  public static final Consent NONE = new Consent(false, false, false, new TreeMap<>());

  /** Holds {@link #nearby} in the settings of a node. */
  public static final Setting<Boolean> ACCEPTS_NEARBY =
      Setting.flag(SettingKey.ACCEPT_NEARBY.name(), false);

  /** Most items in a list. */
  public static final int ITEMS_MAX = 64;

  private static final String ORDERS = "orders";
  private static final String SCRIPTS = "scripts";
  private static final String NEARBY = "nearby";

  /** The kinds of consent that name what they apply to. */
  public enum Listed {
    /** The services that shared rules restart also in the mode dry-run. */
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
    SortedMap<Listed, SortedSet<String>> copy = new TreeMap<>();
    lists.forEach(
        (kind, items) -> {
          if (items.size() > ITEMS_MAX) {
            throw new IllegalArgumentException(
                kind.word() + " takes at most " + ITEMS_MAX + " names");
          } else if (!items.isEmpty()) {
            copy.put(kind, Collections.unmodifiableSortedSet(new TreeSet<>(items)));
          }
        });
    lists = Collections.unmodifiableSortedMap(copy);
  }

  /** Returns what a node with these settings accepts, from whichever file. */
  public static Consent of(Settings settings) {
    RemediationSetting own = settings.remediation();
    return new Consent(
        own.orders().accepted(),
        own.sharing().scripts(),
        settings.features().get(ACCEPTS_NEARBY),
        each(
            kind ->
                switch (kind) {
                  case REPAIRS -> own.sharing().repairs();
                  case LOGS -> settings.features().get(TransferModule.LOGS);
                  case FILES ->
                      settings.features().get(TransferModule.FILES).stream()
                          .filter(folder -> !folder.equals(UpgradeOrder.FOLDER))
                          .toList();
                  case UPGRADES -> UpgradeOrder.keys(own.orders().actions());
                }));
  }

  /** Returns all lists. */
  static SortedMap<Listed, SortedSet<String>> each(Function<Listed, Collection<String>> items) {
    SortedMap<Listed, SortedSet<String>> lists = new TreeMap<>();
    for (Listed kind : Listed.values()) {
      lists.put(kind, new TreeSet<>(items.apply(kind)));
    }
    return lists;
  }

  public SortedSet<String> items(Listed kind) {
    return lists.getOrDefault(kind, Collections.emptySortedSet());
  }

  /**
   * Reads arguments such as {@code orders,scripts} and {@code repairs=nginx,gpsd}.
   *
   * @throws IllegalArgumentException with the wrong word and what to write
   */
  public static Consent parse(List<String> arguments) {
    Set<String> words = new TreeSet<>();
    SortedMap<Listed, SortedSet<String>> lists = each(kind -> List.of());
    for (String argument : arguments) {
      Optional<Listed> open = Optional.empty();
      for (String word : argument.split(",", -1)) {
        Optional<Listed> begun =
            Stream.of(Listed.values())
                .filter(kind -> word.startsWith(kind.word() + "="))
                .findFirst();
        if (word.equals(ORDERS) || word.equals(SCRIPTS) || word.equals(NEARBY)) {
          words.add(word);
          open = Optional.empty();
        } else if (begun.isPresent() || open.isPresent()) {
          Listed kind = begun.isPresent() ? begun.get() : open.get();
          String item = begun.isPresent() ? word.substring(kind.word().length() + 1) : word;
          lists.get(kind).add(item(kind, item));
          open = Optional.of(kind);
        } else {
          throw new IllegalArgumentException(
              "cannot accept "
                  + Wording.shown(word)
                  + "; write orders, scripts, nearby, repairs=SERVICE, logs=SERVICE, files=FOLDER or upgrades=KEY");
        }
      }
    }
    return new Consent(
        words.contains(ORDERS), words.contains(SCRIPTS), words.contains(NEARBY), lists);
  }

  private static String item(Listed kind, String text) {
    return Decoding.orThrow(
        kind.read(text), reason -> new IllegalArgumentException(kind.word() + ": " + reason));
  }

  private static Decoded<String> service(String name) {
    return LocalService.isLegalName(name)
        ? new Decoded.Accepted<>(name)
        : new Decoded.Rejected<>(
            Wording.shown(name) + " is not the name of a service; write one like nginx");
  }

  private static Decoded<String> path(String text) {
    String plain = text.replaceAll("/+", "/").replaceFirst("(.)/$", "$1");
    return AcceptedFolders.isPlain(plain)
        ? new Decoded.Accepted<>(plain)
        : new Decoded.Rejected<>(
            Wording.shown(text) + " is no whole path below /; write one like /srv/maps");
  }

  public Consent plus(Consent more) {
    return new Consent(
        orders || more.orders,
        scripts || more.scripts,
        nearby || more.nearby,
        each(kind -> Stream.concat(items(kind).stream(), more.items(kind).stream()).toList()));
  }

  /**
   * Takes back what these arguments name; a word such as {@code repairs} alone means its whole
   * list.
   */
  public Consent minus(List<String> arguments) {
    List<String> whole = Stream.of(Listed.values()).map(Listed::word).toList();
    Consent less = parse(arguments.stream().filter(word -> !whole.contains(word)).toList());
    return new Consent(
        orders && !less.orders,
        scripts && !less.scripts,
        nearby && !less.nearby,
        each(
            kind ->
                items(kind).stream()
                    .filter(
                        item ->
                            !arguments.contains(kind.word()) && !less.items(kind).contains(item))
                    .toList()));
  }

  /** Returns its words, which {@link #parse} reads. */
  public List<String> words() {
    List<String> words = new ArrayList<>();
    Stream.of(orders ? ORDERS : "", scripts ? SCRIPTS : "", nearby ? NEARBY : "")
        .filter(word -> !word.isEmpty())
        .forEach(words::add);
    lists.forEach((kind, items) -> words.add(kind.word() + "=" + String.join(",", items)));
    return words;
  }
}
