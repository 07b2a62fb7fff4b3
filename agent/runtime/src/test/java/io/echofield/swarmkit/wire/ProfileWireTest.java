package io.echofield.swarmkit.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.testing.Shows;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Profiles on the wire: as much as fits, and nothing that could mislead a reader. */
@Shows("X-47")
class ProfileWireTest {
  private static final SortedMap<String, String> LABELS =
      new TreeMap<>(Collections.singletonMap("site", "north"));

  @Test
  void everyKindOfParameterIsReadAsItWasWritten() {
    List<NodeProfile.Parameter> parameters = new ArrayList<>();
    for (NodeProfile.Kind kind : NodeProfile.Kind.values()) {
      parameters.add(
          new NodeProfile.Parameter(
              kind.name().toLowerCase(Locale.ROOT),
              kind,
              -5,
              7_000_000_000L,
              List.of("a", "ä"),
              usual(kind),
              "é"));
    }
    NodeProfile profile =
        profile("https://van-1.example:8443/", List.of(action("restart-web", "x", parameters)));
    assertThat(ProfileWire.fromProto(ProfileWire.toProto(profile))).contains(profile);
  }

  @Test
  void aNodeThatAcceptsNothingDiffersFromOneThatDoesNotTell() {
    for (List<String> words : List.of(List.<String>of(), List.of("orders", "repairs=*"))) {
      NodeProfile profile = telling(words);
      assertThat(ProfileWire.fromProto(ProfileWire.toProto(ProfileWire.shrinkToFit(profile))))
          .contains(profile);
    }
    assertThat(
            ProfileWire.fromProto(ProfileWire.toProto(NodeProfile.BLANK)).orElseThrow().consent())
        .isEmpty();
    assertThat(ProfileWire.fromProto(ProfileWire.toProto(telling(List.of("a\nb"))))).isEmpty();
  }

  private static NodeProfile telling(List<String> words) {
    return new NodeProfile(
        LABELS,
        "auto",
        "",
        List.of(),
        false,
        Optional.of(new NodeProfile.Consent(words, words)),
        new NodeProfile.Machine("Debian 12", List.of("192.0.2.7"), 40));
  }

  private static Optional<String> usual(NodeProfile.Kind kind) {
    return kind == NodeProfile.Kind.TEXT ? Optional.empty() : Optional.of("");
  }

  @Test
  void anOversizedProfileDropsHelpLinesFirstThenActions() {
    List<NodeProfile.Action> actions = new ArrayList<>();
    for (int i = 10; i < 40; i++) {
      actions.add(action("action-" + i, "h".repeat(80), List.of()));
    }
    NodeProfile fitting = ProfileWire.shrinkToFit(profile("", actions));
    assertThat(ProfileWire.toProto(fitting).getSerializedSize()).isLessThanOrEqualTo(2_048);
    assertThat(fitting.actions()).hasSize(30);
    assertThat(fitting.partial()).isFalse();
    assertThat(fitting.actions().get(0).help()).isNotEmpty();
    assertThat(fitting.actions().get(29).help()).isEmpty();

    for (int i = 100; i < 300; i++) {
      actions.add(action("b-long-name-of-an-action-" + i, "", List.of()));
    }
    NodeProfile many = ProfileWire.shrinkToFit(profile("", actions));
    assertThat(many.actions()).hasSizeBetween(31, 64);
    assertThat(many.partial()).isTrue();
    assertThat(ProfileWire.fromProto(ProfileWire.toProto(many))).contains(many);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "javascript:alert(1)",
        "file:///etc/passwd",
        "van-1.example",
        "https://a b",
        "https://a\u001b[2J"
      })
  void aProfileWhosePageIsNoWebAddressIsIgnored(String page) {
    assertThat(ProfileWire.fromProto(ProfileWire.toProto(profile(page, List.of())))).isEmpty();
  }

  @Test
  void aProfileThatBreaksARuleIsIgnored() {
    NodeProfile.Action one = action("a", "", List.of());
    NodeProfile.Parameter parameter =
        new NodeProfile.Parameter(
            "p", NodeProfile.Kind.TRUTH, 0, 0, List.of(), Optional.empty(), "");
    for (NodeProfile bad :
        List.of(
            profile("", List.of(one, one)),
            profile("", List.of(action("a", "two\nlines", List.of()))),
            profile("", List.of(action("a", "", List.of(parameter, parameter)))),
            profile("", List.of(action("a", "x".repeat(2_048), List.of()))))) {
      assertThat(ProfileWire.fromProto(ProfileWire.toProto(bad))).as(bad.toString()).isEmpty();
    }
    assertThat(
            ProfileWire.fromProto(
                io.echofield.swarmkit.wire.v1.Card.newBuilder()
                    .addActions(
                        io.echofield.swarmkit.wire.v1.Card.Action.newBuilder().setName("No Name"))
                    .build()))
        .isEmpty();
  }

  @Test
  void aParameterKindOfALaterVersionIsReadAsOther() {
    io.echofield.swarmkit.wire.v1.Card later =
        io.echofield.swarmkit.wire.v1.Card.newBuilder()
            .addActions(
                io.echofield.swarmkit.wire.v1.Card.Action.newBuilder()
                    .setName("fly")
                    .addParameters(
                        io.echofield.swarmkit.wire.v1.Card.Parameter.newBuilder()
                            .setName("height")
                            .setKindValue(99)))
            .build();
    assertThat(ProfileWire.fromProto(later))
        .hasValueSatisfying(profile ->
            assertThat(profile.actions().get(0).parameters().get(0).kind())
                .isEqualTo(NodeProfile.Kind.OTHER));
  }

  private static NodeProfile profile(String page, List<NodeProfile.Action> actions) {
    return new NodeProfile(LABELS, "approve", page, actions, false);
  }

  private static NodeProfile.Action action(
      String name, String help, List<NodeProfile.Parameter> parameters) {
    return new NodeProfile.Action(new ActionName(name), help, parameters, true, false);
  }
}
