package io.echofield.swarmkit.app.features;

import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.call.Call;
import io.echofield.swarmkit.api.call.CallSignature;
import io.echofield.swarmkit.api.node.NodeStatus;
import io.echofield.swarmkit.api.record.RecordTypes;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.feature.Feature;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The features of one node, in the order in which they start. Thread-safe. */
public final class FeatureSet {
  private static final Logger LOG = LoggerFactory.getLogger(FeatureSet.class);

  private final List<Feature> features;
  private final RecordTypes records;
  private final SortedMap<String, Call> calls = new TreeMap<>();

  /**
   * Creates the set. Throws {@link IllegalStateException} if two calls or record types have the
   * same name.
   */
  public FeatureSet(Collection<Feature> features) {
    this.features = List.copyOf(features);
    this.records =
        new RecordTypes(features.stream().flatMap(one -> one.records().stream()).toList());
    for (Feature feature : features) {
      for (Call call : feature.calls()) {
        if (calls.put(call.signature().name(), call) != null) {
          throw new IllegalStateException(
              "two features handle the call " + call.signature().name());
        }
      }
    }
  }

  /** Starts all features. If one throws, the caller must stop and close all of them. */
  public void start() {
    features.forEach(Feature::start);
  }

  public Optional<Call> call(String name) {
    return Optional.ofNullable(calls.get(name));
  }

  public Stream<CallSignature> signatures() {
    return calls.values().stream().map(Call::signature);
  }

  public List<Reason> problems() {
    return features.stream().flatMap(feature -> feature.problems().stream()).toList();
  }

  /**
   * Returns the feature that implements an interface.
   *
   * @throws IllegalStateException unless exactly one feature implements the interface, so that the
   *     result never depends on feature order
   */
  public <T> T getOnly(Class<T> type) {
    List<T> found = features.stream().filter(type::isInstance).map(type::cast).toList();
    if (found.size() != 1) {
      throw new IllegalStateException(found.size() + " features implement " + type.getSimpleName());
    }
    return found.getFirst();
  }

  /**
   * Returns the fields that all features add to a response; see {@link Feature#extraFields}. Throws
   * {@link IllegalStateException} if two add the same field.
   */
  public Row extraFields(Record answer) {
    Row all = new Row();
    for (Feature feature : features) {
      Row fields = feature.extraFields(answer).map(JsonRecords::write).orElseGet(Row::new);
      if (!Collections.disjoint(all.keySet(), fields.keySet())) {
        throw new IllegalStateException(
            "two features add the same field, one of " + fields.keySet());
      }
      all.putAll(fields);
    }
    return all;
  }

  /** Returns the suggestions of all features, sorted by suggested command. */
  public Stream<NodeStatus.Suggestion> suggestions() {
    return features.stream()
        .flatMap(feature -> feature.suggestion().stream())
        .sorted(Comparator.comparing(NodeStatus.Suggestion::type));
  }

  public RecordTypes records() {
    return records;
  }

  /** Stops all features in reverse order. */
  public void stop() {
    forEachInReverse(Feature::stop);
  }

  /** Closes all features in reverse order. */
  public void close() {
    forEachInReverse(Feature::close);
  }

  /**
   * Applies a shutdown step to all features in reverse order. Failures are only logged, so that the
   * node still sends its shutdown notice and closes its store.
   */
  private void forEachInReverse(Consumer<Feature> step) {
    for (int i = features.size() - 1; i >= 0; i--) {
      try {
        step.accept(features.get(i));
      } catch (RuntimeException e) {
        LOG.warn(
            "stop feature={} reason=\"{}\"",
            features.get(i).getClass().getSimpleName(),
            e.toString(),
            e);
      }
    }
  }
}
