package io.echofield.swarmkit.app.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.call.Call;
import io.echofield.swarmkit.api.call.CallSignature;
import io.echofield.swarmkit.feature.Feature;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FeatureSetTest {
  private final List<String> steps = new ArrayList<>();

  private Feature feature(String name, String call) {
    return new Feature() {
      @Override
      public void start() {
        steps.add("start " + name);
      }

      @Override
      public List<Call> calls() {
        return List.of(Call.of(CallSignature.of(call), given -> Documents.of(call)));
      }

      @Override
      public void stop() {
        steps.add("stop " + name);
        throw new IllegalStateException("a bug");
      }

      @Override
      public void close() {
        steps.add("close " + name);
      }
    };
  }

  @Test
  void featuresEndInReverseOrderEvenIfOneFails() {
    FeatureSet set = new FeatureSet(List.of(feature("a", "a.show"), feature("b", "b.show")));

    set.start();
    set.stop();
    set.close();

    assertThat(steps)
        .containsExactly("start a", "start b", "stop b", "stop a", "close b", "close a");
  }

  @Test
  void theOrderNeverChoosesBetweenTwoFeaturesWithOneInterface() {
    Feature one = feature("a", "a.show");
    FeatureSet both = new FeatureSet(List.of(one, feature("b", "b.show")));

    assertThat(new FeatureSet(List.of(one)).getOnly(Feature.class)).isSameAs(one);
    assertThatThrownBy(() -> both.getOnly(Feature.class))
        .hasMessage("2 features implement Feature");
  }

  @Test
  void twoFeaturesCannotAnswerTheSameCall() {
    List<Feature> both = List.of(feature("a", "same"), feature("b", "same"));

    assertThatThrownBy(() -> new FeatureSet(both)).hasMessage("two features handle the call same");
  }
}
