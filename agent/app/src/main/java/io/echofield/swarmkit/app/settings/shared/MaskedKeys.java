package io.echofield.swarmkit.app.settings.shared;

import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.settings.value.Faults;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns the settings that earlier releases do not know into comments, because they refuse a whole
 * shared text for one unknown key or value. The text travels and is stored in that form, so it
 * stays valid after a downgrade. All lines keep their numbers. Immutable.
 *
 * <p>Each release has its own {@link ReleaseMask}. The newest is applied first, so a machine can
 * remove the masks up to its own release.
 */
public final class MaskedKeys {
  /** All that has become shareable since 0.2.0, the oldest release first. */
  public static final MaskedKeys ALL =
      new MaskedKeys(
          NewSetting.key("0.3", "collect"),
          NewSetting.key("0.3", "health.checks.mqtt"),
          NewSetting.key("0.3", "health.readings"),
          NewSetting.key("0.4", "health.checks.mqtt.*.unit"),
          NewSetting.value("0.4", "health.checks.mqtt.*.broker", "mqtts:.*").hidingItem(),
          NewSetting.value("0.4", "collect.broker", "mqtts:.*").hidingItem(),
          NewSetting.key("0.4", "presence"),
          NewSetting.key("0.4", "collect.except"),
          NewSetting.value("0.4", "collect.delete", "when-full"));

  private final Deque<ReleaseMask> newestFirst = new ArrayDeque<>();

  /** Takes the settings of the oldest release first. */
  public MaskedKeys(NewSetting... settings) {
    Stream.of(settings)
        .collect(
            Collectors.groupingBy(NewSetting::release, LinkedHashMap::new, Collectors.toList()))
        .forEach((release, added) -> newestFirst.push(new ReleaseMask(release, added)));
  }

  /** Describes the new settings of a text, masked or not, by the release that they need. */
  public SortedMap<String, String> foundIn(String yaml) {
    SortedMap<String, String> found = new TreeMap<>();
    String text = unmask(yaml);
    for (ReleaseMask mask : newestFirst) {
      mask.describe(text).ifPresent(settings -> found.put(mask.release(), settings));
      text = mask.apply(text);
    }
    return found;
  }

  /** Returns the text in the form that all releases accept. */
  public String mask(String yaml) {
    String text = unmask(yaml);
    for (ReleaseMask mask : newestFirst) {
      text = mask.apply(text);
    }
    return text;
  }

  /** Returns the text as it was written. */
  public String unmask(String yaml) {
    String text = yaml;
    for (Iterator<ReleaseMask> masks = newestFirst.descendingIterator(); masks.hasNext(); ) {
      text = masks.next().remove(text);
    }
    return text;
  }

  /** Adds a fault if masking would change the other settings of a valid text. */
  void check(String file, String yaml, Faults faults) {
    String text = unmask(yaml);
    for (ReleaseMask mask : newestFirst) {
      if (!mask.keepsTheRestOf(text)) {
        faults.add(
            Origin.file(file),
            String.join(", ", mask.foundIn(text))
                + " cannot be shared in this form; begin a line with each top-level key, and use no anchors across them");
        return;
      }
      text = mask.apply(text);
    }
  }
}
