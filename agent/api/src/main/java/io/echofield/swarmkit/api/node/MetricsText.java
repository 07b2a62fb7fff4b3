package io.echofield.swarmkit.api.node;

/** The answer of {@code metrics}, in the text format of Prometheus. */
public record MetricsText(String text) {}
