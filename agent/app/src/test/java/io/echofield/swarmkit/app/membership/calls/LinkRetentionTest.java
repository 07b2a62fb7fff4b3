package io.echofield.swarmkit.app.membership.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.app.settings.stored.StoredSettings;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.link.LinkStatus.State;
import io.echofield.swarmkit.wire.EnrolMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A machine that joins stores the links that it needs. */
class LinkRetentionTest {
  private static final String PIN = "?pin=" + "A".repeat(43);
  private static final String FAR = "mqtts://172.17.0.1:9883";
  private static final String NEAR = "mqtts://10.0.0.1:9883";
  private static final String WEB_FAR = "https://172.17.0.1:8443";
  private static final String WEB = "https://10.0.0.1:8443";
  private static final String PUBLIC = "mqtts://base.example.org:443";
  private static final String METERED = "?metered=50MB";
  private static final Set<String> FOLDER = Set.of("/srv/shared");

  private static final Optional<String> OVER_AN_OLD_LINK = Optional.empty();

  @Test
  void aNewMachineKeepsTheLinkOnWhichItWasAnswered() {
    LinkRetention ways = ways(false, List.of(), Map.of(FAR, State.DOWN, NEAR, State.UP));
    assertThat(ways.choose(Optional.of(NEAR), grant(), StoredSettings.NONE))
        .containsExactly(NEAR + PIN + "&name=base");
  }

  @Test
  void aMemberKeepsALinkOfEachKindEvenIfAnsweredOverAnOldLink() {
    LinkRetention ways = ways(true, List.of(), Map.of(FAR, State.DOWN, NEAR, State.UP));
    StoredSettings moved =
        StoredSettings.NONE.withLinks(List.of("mqtts://10.0.0.1:8883" + PIN + "&name=old"));
    List<String> kept = ways.choose(OVER_AN_OLD_LINK, grant(), moved);
    assertThat(kept).containsExactly(WEB + PIN + "&name=base", NEAR + PIN);
    assertThat(moved.withLinks(kept).links())
        .as("the new link replaces the dead one under its name")
        .containsExactly(NEAR + PIN + "&name=old", WEB + PIN + "&name=base");
  }

  @Test
  void eachKeptLinkIsReportedAsReachedOrNot() {
    String wrong = "mqtt://127.0.0.1:7";
    Map<String, State> states = Map.of(NEAR, State.UP, wrong, State.DOWN);
    LinkRetention ways = ways(false, List.of(wrong), states);
    List<String> kept = ways.choose(Optional.of(NEAR), grant(), StoredSettings.NONE);
    assertThat(ways.report(kept).stream().<Object>map(JsonRecords::write))
        .containsExactly(
            Map.of("link", wrong, "reached", false, "reason", "nobody there"),
            Map.of("link", NEAR + PIN + "&name=base", "reached", true));
  }

  @Test
  void theChoiceWaitsForLinksThatMayStillAnswer() {
    Map<String, State> connecting = Map.of(FAR, State.DOWN, NEAR, State.CONNECTING);
    assertThat(ways(true, List.of(), connecting).isSettled()).isFalse();
    assertThat(ways(false, List.of(), connecting).isSettled()).isTrue();
    assertThat(ways(false, List.of(NEAR), connecting).isSettled()).isFalse();
    assertThat(ways(true, List.of(), Map.of(FAR, State.CONNECTING, NEAR, State.UP)).isSettled())
        .isTrue();
  }

  @Test
  void aTypedLinkToTheInvitingNodeGetsItsKeyAndIsTheOnlyOne() {
    for (String place : List.of(NEAR, PUBLIC, WEB)) {
      LinkRetention ways = ways(false, List.of(place + METERED), Map.of(place, State.UP));
      assertThat(ways.choose(Optional.of(place), grant(), StoredSettings.NONE))
          .containsExactly(place + METERED + PIN.replace('?', '&'));
    }
  }

  @Test
  void aTypedNameOfTheBrokerReplacesItsAddressThatAnsweredFirst() {
    Map<String, State> states = Map.of(PUBLIC, State.UP, NEAR, State.UP);
    assertThat(
            ways(false, List.of(PUBLIC), states)
                .choose(Optional.of(NEAR), grant(), StoredSettings.NONE))
        .containsExactly(PUBLIC + PIN);
    assertThat(
            ways(true, List.of(PUBLIC), states)
                .choose(Optional.of(NEAR), grant(), StoredSettings.NONE))
        .containsExactly(PUBLIC + PIN, WEB + PIN + "&name=base");
  }

  @Test
  void aMemberThatWasAnsweredOnAMeteredLinkGetsNoFreeOneBesideIt() {
    String typed = "mqtt://broker.example.org" + METERED;
    LinkRetention ways = ways(true, List.of(typed), Map.of(NEAR, State.UP));
    assertThat(ways.choose(Optional.of(typed), grant(), StoredSettings.NONE))
        .containsExactly(typed);
  }

  @Test
  void ifTheTypedAddressIsNotReachedTheOtherOneOfThatBrokerIsMeteredToo() {
    String typed = PUBLIC + PIN + "&metered=true";
    LinkRetention ways = ways(false, List.of(typed), Map.of(NEAR, State.UP));
    assertThat(ways.choose(Optional.of(NEAR), grant(), StoredSettings.NONE))
        .containsExactly(typed, NEAR + PIN + "&name=base&metered=true");
  }

  private static LinkRetention ways(boolean member, List<String> typed, Map<String, State> states) {
    Map<String, LinkStatus> tried = new HashMap<>();
    states.forEach((place, state) -> tried.put(place, status(place, state)));
    Set<String> inviters = states.containsKey(PUBLIC) ? Set.of(PUBLIC) : Set.of();
    return new LinkRetention(member, typed, List.of(FAR, NEAR), FOLDER, tried, inviters);
  }

  private static LinkStatus status(String place, State state) {
    String reason = state == State.UP ? "" : "nobody there";
    return new LinkStatus(new LinkName("x"), "mqtt", place, state, reason, "", 0, 0, 0, 0, 0, 0);
  }

  private static EnrolMessage.Grant grant() {
    return new EnrolMessage.Grant(
        "",
        "",
        "v4",
        "North Sea",
        "swarm",
        Bytes.EMPTY,
        Bytes.EMPTY,
        1,
        Bytes.EMPTY,
        "base",
        List.of(FAR + PIN, NEAR + PIN, WEB_FAR + PIN, WEB + PIN),
        List.of(),
        false);
  }
}
