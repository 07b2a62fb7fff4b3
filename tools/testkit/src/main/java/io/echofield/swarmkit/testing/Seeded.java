package io.echofield.swarmkit.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ArgumentsSource;

/**
 * Runs a test once for each of its fixed seeds. {@code tools/check} runs the first quarter of them,
 * at least one; {@code tools/check --system} runs all.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedTest(name = "seed {0}")
@ArgumentsSource(SeedProvider.class)
@Shortened
public @interface Seeded {
  /** The seeds, as in {@code @Seeded({7, 1280})}. */
  long[] value() default {};

  /** The number of seeds, counted from 0, for a test that lists none. */
  int count() default 0;
}
