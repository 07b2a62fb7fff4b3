package io.echofield.swarmkit.remedy.host;

import io.echofield.swarmkit.core.text.FailureText;
import io.echofield.swarmkit.remedy.RemedyException;
import io.echofield.swarmkit.remedy.TimeSpan;
import io.echofield.swarmkit.remedy.YesNo;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;

/** Parses and validates the parameters of handlers. */
final class Parameters {
  private Parameters() {}

  static void rejectUnknown(SortedMap<String, String> parameters, String... known)
      throws RemedyException {
    for (String name : parameters.keySet()) {
      if (!List.of(known).contains(name)) {
        throw new RemedyException(FailureText.parameter(name, "is not known to this handler"));
      }
    }
  }

  static String required(SortedMap<String, String> parameters, String name) throws RemedyException {
    String value = parameters.get(name);
    if (value == null) {
      throw new RemedyException(FailureText.missingParameter(name));
    }
    return value;
  }

  static long spanMillis(SortedMap<String, String> parameters, String name) throws RemedyException {
    OptionalLong millis = TimeSpan.millis(required(parameters, name));
    return millis.orElseThrow(
        () -> new RemedyException(FailureText.parameter(name, "is not a valid duration")));
  }

  static boolean flag(SortedMap<String, String> parameters, String name) throws RemedyException {
    return YesNo.of(parameters.getOrDefault(name, "false"))
        .orElseThrow(
            () -> new RemedyException(FailureText.parameter(name, "must be true or false")));
  }

  static int count(SortedMap<String, String> parameters, String name, int defaultCount, int max)
      throws RemedyException {
    String value = parameters.get(name);
    if (value == null) {
      return defaultCount;
    }
    int count = value.matches("[0-9]{1,9}") ? Integer.parseInt(value) : 0;
    if (count < 1 || count > max) {
      throw new RemedyException(FailureText.parameter(name, "must be 1 to " + max));
    }
    return count;
  }
}
