package io.echofield.swarmkit.data.cargo;

import java.util.List;

/**
 * The state of a wait for the files of a source that are too new to be sent.
 *
 * @param sinceMillis when the wait began, by the source's own clock
 * @param pending whether waiting longer would bring more
 * @param unsettled the paths of some files that have not settled yet
 */
public record Settling(long sinceMillis, boolean pending, List<String> unsettled) {
  /** The state of data that needs no time to settle. */
  public static final Settling NONE = new Settling(0, false, List.of());

  public Settling {
    unsettled = List.copyOf(unsettled);
  }
}
