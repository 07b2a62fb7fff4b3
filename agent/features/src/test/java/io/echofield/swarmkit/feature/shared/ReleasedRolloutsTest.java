package io.echofield.swarmkit.feature.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.record.MemberAnswer;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.feature.RecordTasks;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The expected values were written by releases 3775dedd and 0.3.0. */
class ReleasedRolloutsTest {
  private static final TaskKey KEY = new TaskKey(Bytes.ofHex("1122334455667788"));
  private static final ActionName SCRIPT = new ActionName("hi");

  @Test
  void aMachineNamesEachReleaseWhoseMaskedSettingsItHasRead() {
    MemberAnswer answer = RolloutRemarks.applied(false, List.of(RolloutRemarks.readMasked("0.3")));

    assertThat(answer.note()).isEqualTo("applied: settings of 0.3 read");
    assertThat(RolloutRemarks.skippedMasked(answer, "0.3")).isFalse();
    assertThat(RolloutRemarks.skippedMasked(answer, "0.4")).isTrue();
    assertThat(RolloutRemarks.displayText(answer)).isEmpty();
  }

  @Test
  void aHeadKeepsItsBytes() {
    Map<String, String> head =
        Map.of(
            "file",
            "north.yaml",
            "label",
            "site=north",
            "number",
            "3",
            "text",
            "1122334455667788 1122334455667788");

    assertThat(Rollout.parameters(3, "site=north", "north.yaml", List.of(KEY, KEY)))
        .isEqualTo(head);
    assertThat(Rollout.of(RecordTasks.of(new ActionName("swarm-settings"), head)).orElseThrow())
        .extracting(Rollout::number, Rollout::label, Rollout::file, Rollout::parts)
        .containsExactly(3L, "site=north", "north.yaml", List.of(KEY, KEY));
  }

  /** Only this direction: another zlib may compress in another way. */
  @Test
  void releasedPartsAreRead() {
    SortedMap<String, String> part =
        new TreeMap<>(Map.of("a", "eJzLSE3MKcmwUqjOzCtJLSpLzLFSMC2u5QIAaFsIOg"));

    assertThat(TextParts.join(List.of(part)))
        .isEqualTo(new Decoded.Accepted<>("health: {interval: 5s}\n"));
    assertThat(TextParts.joinChained("eJzLyGRITc7IV8jI5AIAFakDbA"))
        .isEqualTo(new Decoded.Accepted<>("hi\0echo hi\n"));
  }

  @Test
  void partsKeepTheirParametersAndSizes() {
    String text = new Random(1).longs(200).mapToObj(Long::toString).collect(Collectors.joining());

    assertThat(TextParts.split(text).get(0))
        .containsOnlyKeys("a", "b")
        .allSatisfy((name, value) -> assertThat(value).hasSize(416));
    assertThat(TextParts.CHAINED.writeRest(TextParts.splitChained(text), part -> KEY))
        .containsOnlyKeys("a", "b", "next")
        .containsEntry("next", "1122334455667788")
        .hasEntrySatisfying("b", value -> assertThat(value).hasSize(400));
  }

  @Test
  void answersKeepTheirPhrases() {
    MemberAnswer none =
        RolloutRemarks.applied(
            true,
            List.of(
                RolloutRemarks.REPAIRS, RolloutRemarks.allRejected(List.of(SCRIPT), true, "why")));
    MemberAnswer one =
        RolloutRemarks.applied(false, List.of(RolloutRemarks.scriptRejected(SCRIPT, "why")));

    assertThat(none.note())
        .isEqualTo(
            "applied: scripts and schedules read; accepted repairs run; lacks the script hi, the schedules: why");
    assertThat(one.note()).isEqualTo("applied: the script hi is left out: why");
    assertThat(RolloutRemarks.applied(false, List.of()).note()).isEqualTo("applied");
    assertThat(List.of(none, one)).allMatch(answer -> RolloutRemarks.rejectsScript(answer, SCRIPT));
    assertThat(RolloutRemarks.rejectsScript(one, new ActionName("h"))).isFalse();
    assertThat(Stream.of(none, one).map(RolloutRemarks::hasReadAll)).containsExactly(true, false);
    assertThat(Stream.of(none, one).map(RolloutRemarks::runsRepairs)).containsExactly(true, false);
    assertThat(RolloutRemarks.displayText(none))
        .isEqualTo("lacks the script hi, the schedules: why");
  }

  @Test
  void aLongAnswerIsCutWhereItWas() {
    MemberAnswer refused = new MemberAnswer(MemberAnswer.State.REFUSED, "x".repeat(600));

    assertThat(RolloutRemarks.truncate(refused).note())
        .isEqualTo("refused: " + "x".repeat(458) + "..; echofield config check there has the rest");
  }
}
