package io.echofield.swarmkit.app.settings.value;

import io.echofield.swarmkit.app.Fault;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.text.Texts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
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

  /** Names of keys come from the user and may have any character; the message stays one line. */
  public void add(Origin at, String message) {
    // A tolerated fault at this place is the cause, and now prevents the start.
    if (!tolerated.remove(at)) {
      faults.add(new Fault(at, Texts.withoutControls(message)));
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
