package io.echofield.swarmkit.tools.measure;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The parameter values of one benchmark run. Immutable. */
public final class Values {
  private final Map<BenchParameter, Long> values = new LinkedHashMap<>();

  /**
   * Uses the chosen values, and defaults for the rest.
   *
   * @param chosen the values set by the user, by parameter name
   * @throws IllegalArgumentException if a value is out of range or a name is unknown
   */
  public Values(List<BenchParameter> parameters, Map<String, Long> chosen) {
    for (BenchParameter parameter : parameters) {
      long value = chosen.getOrDefault(parameter.name(), parameter.defaultValue());
      values.put(parameter, parameter.checkRange(value));
    }
    List<String> known = parameters.stream().map(BenchParameter::name).toList();
    for (String name : chosen.keySet()) {
      if (!known.contains(name)) {
        throw new IllegalArgumentException("--" + name + " is not an option of this benchmark");
      }
    }
  }

  public long get(BenchParameter parameter) {
    return values.get(parameter);
  }

  public int getInt(BenchParameter parameter) {
    return Math.toIntExact(values.get(parameter));
  }

  /** Returns all values by name. */
  Map<String, Object> document() {
    Map<String, Object> document = new LinkedHashMap<>();
    values.forEach((parameter, value) -> document.put(parameter.name(), value));
    return document;
  }
}
