package io.echofield.swarmkit.feature.collect;

/** Identifies a source on the receiver, by the names of its station and itself. */
record SourceKey(String station, String source) {}
