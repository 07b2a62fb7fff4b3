package io.echofield.swarmkit.feature.shared;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;

/** Port: reads shared texts as settings of this machine, and reloads the node with them. */
public interface NodeConfiguration {
  /**
   * What a text has.
   *
   * @param faults as documents, in the order of the text; the counts are useless if there is one
   */
  record Checked(List<Map<String, Object>> faults, int checks, int rules, int schedules) {}

  /** The node cannot run with some texts, and keeps its settings. */
  final class Unusable extends Exception {
    private static final long serialVersionUID = 1L;

    /** {@code reason}: one short line for the operator. */
    public Unusable(String reason, Throwable cause) {
      super(reason, cause);
    }
  }

  /** Returns the labels in the machine's own file. */
  SortedMap<String, String> labels();

  /**
   * Checks a text before it is shared.
   *
   * @param elsewhere whether rules may name an action that this machine does not have
   * @param allowsSecrets whether the operator has overruled the guess at secrets
   */
  Checked check(
      String file, SharedContent content, Predicate<String> elsewhere, boolean allowsSecrets);

  /** Splits a text that has no fault, and masks as comments the keys that 0.2.0 would refuse. */
  SplitText split(String yaml);

  /** Returns a text with its masked keys as they were written. */
  String unmask(String yaml);

  /** Returns the keys of a text that releases up to 0.2.0 do not see. */
  List<String> maskedKeys(String yaml);

  /** Returns what release 3775dedd does not do of the schedules of a text, in phrases. */
  List<String> lacking(String yaml);

  /** Returns a fault about a whole file, in the form of {@link Checked#faults}. */
  Map<String, Object> fileFault(String file, String message);

  /** Returns what a text has, whatever machine reads it; without faults. */
  Checked count(String yaml);

  /** Returns the first fault of a text, whatever machine reads it. */
  Optional<String> fault(SharedText text);

  /** Returns what the operator should know about each of these texts on this machine. */
  Map<SharedText, List<String>> remarks(List<SharedText> texts);

  /**
   * Runs the node with these texts over its own settings, the last one on top.
   *
   * @return false if nothing was changed, because an action runs
   */
  boolean use(List<SharedText> texts) throws Unusable;
}
