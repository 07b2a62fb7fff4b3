package io.echofield.swarmkit.feature.collect.files.base;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A small {@link HintLog} as a map, which is read when it is first used. Not thread-safe. */
final class HintTable {
  private final HintLog log;
  private final long fullBytes;
  private final Map<Long, String> textByKey = new HashMap<>();
  private final List<HintLog.Entry> unsaved = new ArrayList<>();
  private boolean loaded;

  HintTable(HintLog log, long fullBytes) {
    this.log = log;
    this.fullBytes = fullBytes;
  }

  Optional<String> get(String name) {
    load();
    return Optional.ofNullable(textByKey.get(HintLog.keyOf(name)));
  }

  void put(String name, String text) {
    load();
    textByKey.put(HintLog.keyOf(name), text);
    unsaved.add(new HintLog.Entry(HintLog.keyOf(name), text));
  }

  private void load() {
    if (!loaded) {
      log.read(key -> true, entry -> textByKey.put(entry.key(), entry.text()));
      loaded = true;
    }
  }

  void save() {
    log.append(unsaved, fullBytes);
    unsaved.clear();
  }
}
