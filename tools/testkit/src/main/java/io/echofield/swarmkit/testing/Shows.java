package io.echofield.swarmkit.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/** The statements of PROTOCOL.md that a test checks; {@code StatementsTest} reads them. */
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Shows {
  String[] value();
}
