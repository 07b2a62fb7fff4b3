package io.echofield.swarmkit.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a system test that {@code tools/check --gate} runs, as CI does for every change. The gate
 * has one scenario for each real component, the tests of released interfaces, and simulations that
 * cost too much for {@code tools/check}. It runs a {@link Shortened} test at its short size.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("gate")
public @interface Gate {}
