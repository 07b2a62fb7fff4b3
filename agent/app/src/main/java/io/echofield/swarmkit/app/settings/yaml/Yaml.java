package io.echofield.swarmkit.app.settings.yaml;

import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.setting.Wording;
import java.util.List;

/** A piece of a YAML file that remembers where it stands. */
public sealed interface Yaml {
  Origin at();

  /** What it is, for a fault line. */
  String kind();

  /** A single value, as text whatever it looks like. */
  record Scalar(Origin at, String text) implements Yaml {
    @Override
    public String kind() {
      return Wording.shown(text);
    }
  }

  /** Nothing behind a key, or {@code null}. */
  record Nothing(Origin at) implements Yaml {
    @Override
    public String kind() {
      return "nothing";
    }
  }

  /** Items in order. */
  record Items(Origin at, List<Yaml> items) implements Yaml {
    @Override
    public String kind() {
      return "a list";
    }
  }

  /**
   * Keys with values; no key is there twice.
   *
   * @param inBraces written with commas, not with lines
   */
  record Mapping(Origin at, boolean inBraces, List<Entry> entries) implements Yaml {
    @Override
    public String kind() {
      return "a mapping";
    }
  }

  /**
   * One key with its value.
   *
   * @param at where the key stands
   */
  record Entry(Origin at, String key, Yaml value) {}
}
