package io.echofield.swarmkit.data.delivery;

import io.echofield.swarmkit.wire.collect.KnownSource;

/** Identifies a source on the receiver, by the names of its station and itself. */
public record SourceKey(String station, String source) {
  /** Maximum number of sources on one machine. */
  public static final int PER_STATION_MAX = 16;

  /** Maximum length of a source's name, which leaves room for the suffixes of readings. */
  public static final int NAME_CHARACTERS_MAX = 20;

  /** The hidden part of the collected folder, which records what has arrived of each source. */
  public static final String INBOXES = ".echofield";

  public static SourceKey of(KnownSource source) {
    return new SourceKey(source.getStation(), source.getSource());
  }

  /** Returns the relative path under which the receiver stores anything of this source. */
  public String folder() {
    return station + "/" + source;
  }

  public static boolean isLegalName(String name) {
    return name.length() <= NAME_CHARACTERS_MAX && name.matches("[a-z][a-z0-9-]*");
  }
}
