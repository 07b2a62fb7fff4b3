package io.echofield.swarmkit.feature.shared;

import io.echofield.swarmkit.core.node.context.NodeSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The next step from the texts with which a node has run well to those that it should have.
 *
 * <p>New texts are tried together, because the node should not run with a mixture that nobody
 * shared. If that fails, they are tried one at a time, so that only the cause is refused.
 *
 * @param texts what the node runs with in this step, the last one on top
 * @param suspects those of them that are blamed for a failure
 */
record RolloutStep(List<SharedText> texts, List<SharedText> suspects) {
  /** As {@link Rollout#LAYERS}. */
  private static final Comparator<SharedText> LAYERS =
      Comparator.comparing((SharedText text) -> !text.label().isEmpty())
          .thenComparing(text -> text.label().startsWith(NodeSettings.NODE_LABEL + "="))
          .thenComparingLong(SharedText::number);

  /**
   * Plans the step. Both lists have the last text on top.
   *
   * @param hasFailed whether a text was a suspect in a trial that failed
   */
  static RolloutStep next(
      List<SharedText> proven, List<SharedText> wanted, Predicate<SharedText> hasFailed) {
    List<SharedText> fresh = wanted.stream().filter(text -> !proven.contains(text)).toList();
    if (fresh.isEmpty()) {
      return new RolloutStep(wanted, uncovered(proven, wanted).stream().toList());
    }
    return topmost(fresh.stream().filter(hasFailed).toList())
        .map(text -> alone(text, proven))
        .orElseGet(() -> new RolloutStep(wanted, fresh));
  }

  private static RolloutStep alone(SharedText text, List<SharedText> proven) {
    List<SharedText> texts = new ArrayList<>(proven);
    texts.removeIf(old -> old.label().equals(text.label()));
    texts.add(text);
    texts.sort(LAYERS);
    return new RolloutStep(List.copyOf(texts), List.of(text));
  }

  /** A text that is taken away may have replaced a harmful setting of one below it. */
  private static Optional<SharedText> uncovered(List<SharedText> proven, List<SharedText> wanted) {
    int gone =
        topmost(proven.stream().filter(text -> !wanted.contains(text)).toList())
            .map(proven::indexOf)
            .orElse(0);
    return topmost(proven.subList(0, gone).stream().filter(wanted::contains).toList())
        .or(() -> topmost(wanted));
  }

  private static Optional<SharedText> topmost(List<SharedText> texts) {
    return texts.stream().reduce((one, next) -> next);
  }
}
