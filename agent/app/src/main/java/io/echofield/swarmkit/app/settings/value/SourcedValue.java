package io.echofield.swarmkit.app.settings.value;

import io.echofield.swarmkit.app.Origin;

/** A value that a source gives, and where. */
public record SourcedValue<T>(T value, Origin origin) {}
