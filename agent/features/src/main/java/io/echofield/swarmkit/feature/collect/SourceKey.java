package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.wire.collect.KnownSource;

/** Identifies a source on the receiver, by the names of its station and itself. */
record SourceKey(String station, String source) {
  /** Maximum number of sources on one machine. */
  static final int PER_STATION_MAX = 16;

  /** Maximum length of a source's name, which leaves room for the suffixes of readings. */
  static final int NAME_CHARACTERS_MAX = 20;

  static SourceKey of(KnownSource source) {
    return new SourceKey(source.getStation(), source.getSource());
  }

  static boolean isLegalName(String name) {
    return name.length() <= NAME_CHARACTERS_MAX && name.matches("[a-z][a-z0-9-]*");
  }
}
