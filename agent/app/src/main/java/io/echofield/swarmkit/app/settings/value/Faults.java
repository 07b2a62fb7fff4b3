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

/** Collects the faults of a configuration, so that all are reported together. One thread. */
public final class Faults {
  /** Flags before files, and a file from top to bottom. */
  private static final Comparator<Fault> ORDER =
      Comparator.comparing((Fault fault) -> fault.at().kind())
          .thenComparingInt(fault -> fault.at().line())
          .thenComparingInt(fault -> fault.at().column());

  private final List<Fault> faults = new ArrayList<>();
  private final Set<Origin> tolerated = new HashSet<>();
  private final Set<Origin> explained = new HashSet<>();

  /** By file and line: a character that may have come with pasted text. */
  private final Map<Origin, String> oddCharacters = new HashMap<>();

  /** Makes the faults of a line name its first pasted character, which may be invisible. */
  public void noteLine(String file, int number, String text) {
    PastedText.oddCharacter(text)
        .ifPresent(name -> oddCharacters.put(Origin.file(file, number, 1), name));
  }

  /** Notes that the fault at this place names its pasted character itself. */
  public void explained(Origin at) {
    explained.add(at);
  }

  /** Names of keys come from the user and may have any character; the message stays one line. */
  public void add(Origin at, String message) {
    // A tolerated fault at this place is the cause, and now prevents the start.
    if (!tolerated.remove(at)) {
      String odd =
          explained.contains(at)
              ? ""
              : Optional.ofNullable(oddCharacters.get(Origin.file(at.source(), at.line(), 1)))
                  .or(() -> PastedText.oddCharacter(message))
                  .map(name -> "; the line contains " + name)
                  .orElse("");
      faults.add(new Fault(at, Texts.withoutControls(message) + odd));
    }
  }

  /** Adds a fault in something that a release accepted. It must not keep a node from starting. */
  public void tolerate(Origin at, String message) {
    if (faults.stream().noneMatch(fault -> fault.at().equals(at))) {
      add(at, message);
      tolerated.add(at);
    }
  }

  /** Returns whether a node can start despite these faults. */
  public boolean areTolerated() {
    return faults.size() == tolerated.size();
  }

  public boolean isEmpty() {
    return faults.isEmpty();
  }

  public List<Fault> inOrder() {
    return faults.stream().sorted(ORDER).toList();
  }

  /** Returns what was read, or adds the reason why it was rejected. */
  public <T> Optional<T> accept(Origin at, Decoded<T> read) {
    if (read instanceof Decoded.Rejected<T> rejected) {
      add(at, rejected.reason());
    }
    return read.fold(Optional::of, reason -> Optional.empty());
  }
}
