package io.echofield.swarmkit.feature.shared;

import io.echofield.swarmkit.core.node.context.NodeSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The next step from a node's known-good shared settings towards the desired ones.
 *
 * <p>New settings files are tried together, because the node should not run with a mixture that
 * nobody shared. If that fails, they are tried one at a time, so that only the cause is refused.
 *
 * @param texts the settings to apply in this step; later ones take precedence
 * @param suspects the settings that are blamed if the step fails
 */
record RolloutStep(List<SharedText> texts, List<SharedText> suspects) {
  /** Orders settings by ascending precedence, like {@link Rollout#BY_PRECEDENCE}. */
  private static final Comparator<SharedText> BY_PRECEDENCE =
      Comparator.comparing((SharedText text) -> !text.label().isEmpty())
          .thenComparing(text -> text.label().startsWith(NodeSettings.NODE_LABEL + "="))
          .thenComparingLong(SharedText::number);

  /**
   * Plans the next step. In both lists, later settings take precedence.
   *
   * @param hasFailed tests whether a settings file was a possible cause of a failed trial
   */
  static RolloutStep next(
      List<SharedText> knownGood, List<SharedText> wanted, Predicate<SharedText> hasFailed) {
    List<SharedText> fresh = wanted.stream().filter(text -> !knownGood.contains(text)).toList();
    if (fresh.isEmpty()) {
      return new RolloutStep(wanted, exposedByRemoval(knownGood, wanted).stream().toList());
    }
    return topmost(fresh.stream().filter(hasFailed).toList())
        .map(text -> tryAlone(text, knownGood))
        .orElseGet(() -> new RolloutStep(wanted, fresh));
  }

  private static RolloutStep tryAlone(SharedText text, List<SharedText> knownGood) {
    List<SharedText> texts = new ArrayList<>(knownGood);
    texts.removeIf(old -> old.label().equals(text.label()));
    texts.add(text);
    texts.sort(BY_PRECEDENCE);
    return new RolloutStep(List.copyOf(texts), List.of(text));
  }

  /**
   * Returns the settings to blame if a removal fails: the removed layer may have overridden a
   * harmful value in the one below.
   */
  private static Optional<SharedText> exposedByRemoval(
      List<SharedText> knownGood, List<SharedText> wanted) {
    int gone =
        topmost(knownGood.stream().filter(text -> !wanted.contains(text)).toList())
            .map(knownGood::indexOf)
            .orElse(0);
    return topmost(knownGood.subList(0, gone).stream().filter(wanted::contains).toList())
        .or(() -> topmost(wanted));
  }

  private static Optional<SharedText> topmost(List<SharedText> texts) {
    return texts.stream().reduce((one, next) -> next);
  }
}
