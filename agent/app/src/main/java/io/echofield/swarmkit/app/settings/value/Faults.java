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

  /**
   * Adds an error that explains all others at its location, which are then left out. The message
   * must itself mention any pasted character.
   */
  public void addCause(Origin origin, String message) {
    faults.add(new Fault(origin, Texts.withoutControls(message)));
    explainedOrigins.add(origin);
  }

  /**
   * Adds an error. The message is kept to one line, since it may quote user input with control
   * characters.
   */
  public void add(Origin origin, String message) {
    if (!explainedOrigins.contains(origin)) {
      String odd =
          Optional.ofNullable(
                  oddCharacterByLine.get(Origin.file(origin.source(), origin.line(), 1)))
              .or(() -> PastedText.describeTypographic(message))
              .map(name -> "; the line contains " + name)
              .orElse("");
      faults.add(new Fault(origin, Texts.withoutControls(message) + odd));
    }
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
