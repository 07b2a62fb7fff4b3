package io.echofield.swarmkit.tools.show;

import java.util.List;

/** Text that is wrapped or shortened to the width at which it is shown. */
@FunctionalInterface
public interface FittedText {
  /** Returns lines of at most this width. Only a single long word may exceed it. */
  List<String> lines(int columns);
}
