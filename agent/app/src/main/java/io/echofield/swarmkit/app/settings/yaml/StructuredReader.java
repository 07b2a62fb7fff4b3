package io.echofield.swarmkit.app.settings.yaml;

import io.echofield.swarmkit.app.settings.value.Layer;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.setting.Setting;
import io.echofield.swarmkit.setting.SettingItem;
import io.echofield.swarmkit.setting.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Presents the items of a structured setting to the reader that its feature has declared. */
public final class StructuredReader implements SettingItem {
  private final Section item;

  private StructuredReader(Section item) {
    this.item = item;
  }

  /** Puts the valid items into the layer, if the section has the key. */
  public static <E> void read(Section section, SettingKey.Items<E> key, Layer layer) {
    layer.put(key, read(section, key.setting()));
  }

  static <E> Optional<SourcedValue<List<SourcedValue<E>>>> read(
      Section section, Setting.Structured<E> setting) {
    String name = setting.name();
    Optional<SourcedValue<List<Yaml>>> items =
        section.items(name.substring(name.indexOf('.') + 1), setting.itemsMax());
    if (items.isEmpty()) {
      return Optional.empty();
    }
    List<SourcedValue<E>> read = new ArrayList<>();
    for (int i = 0; i < items.get().value().size(); i++) {
      Yaml item = items.get().value().get(i);
      List<E> earlier = read.stream().map(SourcedValue::value).toList();
      section
          .section(name + "[" + i + "]", item)
          .flatMap(keys -> new StructuredReader(keys).item(setting, earlier))
          .ifPresent(value -> read.add(new SourcedValue<>(value, item.at())));
    }
    return Optional.of(new SourcedValue<>(read, items.get().origin()));
  }

  private <E> Optional<E> item(Setting.Structured<E> setting, List<E> earlier) {
    Optional<E> value = setting.reader().read(this, earlier);
    item.finishWithValues();
    value
        .map(setting.itemName())
        .filter(earlier.stream().map(setting.itemName()).toList()::contains)
        .ifPresent(name -> reportError(Wording.quote(name) + " appears twice; remove one"));
    return value;
  }

  @Override
  public boolean has(String key) {
    return item.entry(key).isPresent();
  }

  @Override
  public <T> Optional<T> value(String key, Function<String, Decoded<T>> parser) {
    return item.parse(key, parser);
  }

  @Override
  public <T> List<T> values(String key, int itemsMax, Function<String, Decoded<T>> parser) {
    item.entry(key)
        .filter(given -> given.value() instanceof Yaml.Items list && list.items().isEmpty())
        .ifPresent(given -> item.reportMissingValue(given, "write one or remove the key"));
    return item.valueList(key, itemsMax, parser).map(SourcedValue::value).orElse(List.of());
  }

  @Override
  public Optional<List<String>> childKeys(String key) {
    return item.entry(key).map(Yaml.Entry::value).orElse(null) instanceof Yaml.Mapping below
        ? Optional.of(below.entries().stream().map(Yaml.Entry::key).toList())
        : Optional.empty();
  }

  @Override
  public <T> SortedMap<String, T> pairs(
      String key,
      int itemsMax,
      Function<String, Decoded<String>> names,
      Function<String, Decoded<T>> parser) {
    SortedMap<String, T> pairs = new TreeMap<>();
    List<Yaml.Entry> entries = item.section(key).map(Section::entries).orElse(List.of());
    if (entries.size() > itemsMax) {
      reportError(key, "more than " + itemsMax + "; remove some");
    }
    for (Yaml.Entry each : entries) {
      if (names.apply(each.key()) instanceof Decoded.Rejected<String> rejected) {
        item.reportError(each.at(), item.name(key) + ": " + rejected.reason());
      }
      item.value(item.name(key + "." + each.key()), each.value(), parser)
          .ifPresent(value -> pairs.put(each.key(), value.value()));
    }
    return pairs;
  }

  @Override
  public void reportError(String reason) {
    item.reportError(item.origin(), item.name() + ": " + reason);
  }

  @Override
  public void reportError(String key, String reason) {
    item.reportError(
        item.entry(key).map(entry -> entry.value().at()).orElse(item.origin()),
        item.name(key) + ": " + reason);
  }
}
