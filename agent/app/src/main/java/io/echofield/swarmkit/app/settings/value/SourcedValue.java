package io.echofield.swarmkit.app.settings.value;

import io.echofield.swarmkit.app.Origin;

/** A setting's value together with its origin. */
public record SourcedValue<T>(T value, Origin origin) {}
