package io.echofield.swarmkit.broker.embed;

import java.lang.reflect.Field;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes final fields of HiveMQ, which Java can forbid from version 26 on (JEP 500). */
final class FinalFields {
  private static final Logger LOG = LoggerFactory.getLogger(FinalFields.class);

  private FinalFields() {}

  /** Sets an accessible field. If Java refuses, logs {@code effect} as a warning instead. */
  static void trySet(Field field, Object owner, Object value, String effect) {
    try {
      field.set(owner, value);
    } catch (IllegalAccessException e) {
      LOG.warn("broker effect=\"{}\" reason=\"{}\"", effect, e.getMessage());
    }
  }
}
