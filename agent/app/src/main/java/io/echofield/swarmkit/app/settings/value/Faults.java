package io.echofield.swarmkit.app.settings.value;

import io.echofield.swarmkit.app.Fault;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.text.PastedText;
import io.echofield.swarmkit.core.text.Texts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Collects the errors of a configuration, so that all are reported together. Not thread-safe. */
public final class Faults {
  /** The order of reporting: command-line options first, then each file from top to bottom. */
  private static final Comparator<Fault> ORDER =
      Comparator.comparing((Fault fault) -> fault.at().kind())
          .thenComparingInt(fault -> fault.at().line())
          .thenComparingInt(fault -> fault.at().column());

  private final List<Fault> faults = new ArrayList<>();
  private final Set<Origin> toleratedOrigins = new HashSet<>();
  private final Set<Origin> explainedOrigins = new HashSet<>();

  /** The name of a suspicious character that may come from pasted text, by file and line. */
  private final Map<Origin, String> oddCharacterByLine = new HashMap<>();

  /**
   * Records a line's first suspicious pasted character, which may be invisible, so that errors in
   * that line mention it.
   */
  public void scanLine(String file, int number, String text) {
    PastedText.describeTypographic(text)
        .ifPresent(name -> oddCharacterByLine.put(Origin.file(file, number, 1), name));
  }

  /** Records that the error at this location already mentions its pasted character. */
  public void markExplained(Origin origin) {
    explainedOrigins.add(origin);
  }

  /**
   * Adds an error. The message is kept to one line, since it may quote user input with control
   * characters.
   */
  public void add(Origin origin, String message) {
    // If a tolerated error exists at this location, it is the cause: make it fatal instead of
    // adding another.
    if (!toleratedOrigins.remove(origin)) {
      String odd =
          explainedOrigins.contains(origin)
              ? ""
              : Optional.ofNullable(
                      oddCharacterByLine.get(Origin.file(origin.source(), origin.line(), 1)))
                  .or(() -> PastedText.describeTypographic(message))
                  .map(name -> "; the line contains " + name)
                  .orElse("");
      faults.add(new Fault(origin, Texts.withoutControls(message) + odd));
    }
  }

  /**
   * Adds an error in input that an earlier release accepted. It does not prevent the node from
   * starting.
   */
  public void tolerate(Origin origin, String message) {
    if (faults.stream().noneMatch(fault -> fault.at().equals(origin))) {
      add(origin, message);
      toleratedOrigins.add(origin);
    }
  }

  /** Returns whether a node can start despite these faults. */
  public boolean areTolerated() {
    return faults.size() == toleratedOrigins.size();
  }

  public boolean isEmpty() {
    return faults.isEmpty();
  }

  public List<Fault> inOrder() {
    return faults.stream().sorted(ORDER).toList();
  }

  /** Returns the parsed value, or records the rejection as an error. */
  public <T> Optional<T> accept(Origin origin, Decoded<T> read) {
    if (read instanceof Decoded.Rejected<T> rejected) {
      add(origin, rejected.reason());
    }
    return read.fold(Optional::of, reason -> Optional.empty());
  }
}
