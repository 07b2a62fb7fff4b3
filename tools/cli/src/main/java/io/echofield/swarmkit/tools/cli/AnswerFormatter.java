package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.tools.show.AnswerFields;
import io.echofield.swarmkit.tools.show.Colours;
import java.time.Instant;
import java.util.List;

/** Formats an agent's answer as human-readable text. */
public interface AnswerFormatter {
  /** Returns the lines, without line separators. */
  List<String> lines(AnswerFields answer, Colours colours, Instant now);
}
