package io.echofield.swarmkit.app.settings.yaml;

import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.setting.Wording;
import java.util.List;

/** A YAML node with its position in the file. */
public sealed interface Yaml {
  Origin at();

  /** Describes this node for an error message. */
  String describe();

  /** A scalar, kept as a string even if it looks like a number or a boolean. */
  record Scalar(Origin at, String text) implements Yaml {
    @Override
    public String describe() {
      return Wording.quote(text);
    }
  }

  /** A missing value, or an explicit {@code null}. */
  record Nothing(Origin at) implements Yaml {
    @Override
    public String describe() {
      return "nothing";
    }
  }

  /** A YAML sequence. */
  record Items(Origin at, List<Yaml> items) implements Yaml {
    @Override
    public String describe() {
      return "a list";
    }
  }

  /**
   * A YAML mapping with unique keys.
   *
   * @param inBraces whether the mapping is written in flow style, with braces and commas
   */
  record Mapping(Origin at, boolean inBraces, List<Entry> entries) implements Yaml {
    @Override
    public String describe() {
      return "a mapping";
    }
  }

  /**
   * One key with its value.
   *
   * @param at the position of the key
   */
  record Entry(Origin at, String key, Yaml value) {}
}
