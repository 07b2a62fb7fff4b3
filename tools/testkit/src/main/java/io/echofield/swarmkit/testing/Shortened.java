package io.echofield.swarmkit.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a test that uses {@link Sizes#shortened}. It runs at a reduced size in {@code tools/check},
 * and again at its normal size in {@code tools/check --system}.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("shortened")
public @interface Shortened {}
