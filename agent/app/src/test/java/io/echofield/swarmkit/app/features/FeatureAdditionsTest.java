package io.echofield.swarmkit.app.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.echofield.swarmkit.api.node.LinkList;
import io.echofield.swarmkit.api.node.NodeStatus.Suggestion;
import io.echofield.swarmkit.feature.Feature;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What features add to an answer does not depend on their order. */
class FeatureAdditionsTest {
  private static final LinkList ANSWER = new LinkList(List.of());
  private static final Feature SPOOL = new Adder(new Spool(3), "echofield spool");
  private static final Feature MAIL = new Adder(new Mail(true), "echofield mail");

  record Spool(long spoolFiles) {}

  record Mail(boolean hasMail) {}

  private record Adder(Record fields, String command) implements Feature {
    @Override
    public Optional<Record> extraFields(Record answer) {
      return Optional.of(fields);
    }

    @Override
    public Optional<Suggestion> suggestion() {
      return Optional.of(new Suggestion("try it", command));
    }
  }

  @Test
  void eitherOrderGivesTheSameFieldsAndSuggestions() {
    for (List<Feature> order : List.of(List.of(SPOOL, MAIL), List.of(MAIL, SPOOL))) {
      FeatureSet features = new FeatureSet(order);
      assertThat(features.extraFields(ANSWER))
          .isEqualTo(Map.of("spool_files", 3L, "has_mail", true));
      assertThat(features.suggestions().map(Suggestion::type))
          .containsExactly("echofield mail", "echofield spool");
    }
  }

  @Test
  void twoFeaturesCannotAddTheSameField() {
    FeatureSet features = new FeatureSet(List.of(SPOOL, new Adder(new Spool(4), "")));
    assertThatIllegalStateException()
        .isThrownBy(() -> features.extraFields(ANSWER))
        .withMessageContaining("spool_files");
  }
}
