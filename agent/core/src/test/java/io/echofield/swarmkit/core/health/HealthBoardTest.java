package io.echofield.swarmkit.core.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.testing.Shows;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HealthBoardTest {
  private static final long MAX_AGE = 900_000;
  private static final long KEEP_ALIVE = 10_000;
  private static final long T = 1_800_000_000_000L;

  private final HealthBoard board = new HealthBoard(MAX_AGE, KEEP_ALIVE);

  @Test
  void aPeerShowsItsReportedStateWithReasonAndStartTime() {
    offer(1, 1, 1, T, HealthState.OK);
    offer(1, 1, 2, T + 5, HealthState.DEGRADED);
    offer(1, 1, 3, T + 9, HealthState.DEGRADED);
    PeerView view = view(1, T + 10);
    assertThat(view.label()).isEqualTo("node-1");
    assertThat(view.state()).isEqualTo(PeerState.DEGRADED);
    assertThat(view.reason()).isEqualTo("the disk is 95 % full");
    assertThat(view.sinceWallMillis()).isEqualTo(T + 5);
  }

  @Test
  @Shows("X-49")
  void aNeighbourDoesNotMakeANodeSuspectThatTheFeedReports() {
    offer(1, 1, 1, T, HealthState.OK);
    offer(2, 1, 1, T, HealthState.OK);
    Peer far = peer(3, 1, 1, T, Optional.of(report(HealthState.OK)));
    board.offerRelayed(far, author(1), false, true, T);

    board.offerRelayed(far, author(2), true, false, T + 1);
    assertThat(view(3, T + 2).state()).isEqualTo(PeerState.OK);

    board.offerRelayed(far, author(1), true, true, T + 3);
    assertThat(view(3, T + 4).state()).isEqualTo(PeerState.SUSPECT);
  }

  @Test
  @Shows("X-45")
  void aRestartedGatewayEndsItsRouteWithAnOlderReport() {
    offer(1, 1, 1, T, HealthState.OK);
    offer(2, 1, 1, T, HealthState.OK);
    Peer stored = peer(3, 1, 1, T - 1_000, Optional.of(report(HealthState.OK)));
    board.offerRelayed(
        peer(3, 1, 2, T, Optional.of(report(HealthState.OK))), author(1), false, false, T);

    board.offerRelayed(stored, author(2), true, false, T + 1);
    assertThat(view(3, T + 2).state()).as("after another's word").isEqualTo(PeerState.OK);

    board.offerRelayed(stored, author(1), true, false, T + 3);
    assertThat(view(3, T + 4).state()).isEqualTo(PeerState.SUSPECT);
  }

  @Test
  @Shows("X-49")
  void theFeedEndsASuspicionThatANeighbourRaised() {
    offer(1, 1, 1, T, HealthState.OK);
    offer(2, 1, 1, T, HealthState.OK);
    Peer far = peer(3, 1, 1, T, Optional.of(report(HealthState.OK)));
    board.offerRelayed(far, author(2), true, false, T);
    assertThat(view(3, T + 1).state()).isEqualTo(PeerState.SUSPECT);

    board.offerRelayed(far, author(1), false, true, T + 2);

    assertThat(view(3, T + 3).state()).isEqualTo(PeerState.OK);
  }

  @ParameterizedTest(name = "session {0}, {1}")
  @CsvSource({"5, OK, true", "4, OK, true", "4, OFFLINE, false"})
  @Shows("X-49")
  void aFeedThatLostAPeerLongAgoDoesNotKeepItAlive(long session, HealthState state, boolean lost) {
    long seen = T + MAX_AGE;
    Peer latest = running(seen, 1);
    board.offer(latest);
    board.trackViaFeed(author(1));
    Peer outdated = peer(1, session, 0, T, Optional.of(report(state)));

    board.offerRelayed(outdated, author(2), lost, true, seen);
    long timeout = seen + MAX_AGE;
    board.onFeedAlive(timeout);

    assertThat(view(1, timeout).state()).isEqualTo(PeerState.OK);
    assertThat(view(1, timeout + 1).state()).isEqualTo(PeerState.SILENT);

    board.offerRelayed(latest, author(2), false, true, timeout + 2);
    board.onFeedAlive(timeout + MAX_AGE);
    assertThat(view(1, timeout + MAX_AGE).state()).isEqualTo(PeerState.OK);
  }

  @Test
  void aPeerThatStartsAgainHasNotLeftEvenBeforeItsFirstReport() {
    offer(1, 1, 1, T, HealthState.OFFLINE);

    Peer retained = board.offer(peer(1, 2, 1, 0, Optional.empty())).orElseThrow();
    Peer live = board.offer(peer(1, 2, 2, T + 9, Optional.empty())).orElseThrow();

    assertThat(retained.lastSeenWallMillis()).isEqualTo(T);
    assertThat(live.isShutDown()).isFalse();
    assertThat(view(1, T + 10).reason()).contains("has not reported its health yet");
  }

  @Test
  @Shows("F-8")
  void olderStampsAreIgnoredWheneverTheyArrive() {
    offer(1, 2, 1, T, HealthState.CRITICAL);
    assertThat(offer(1, 1, 99, T + 1, HealthState.OK)).isEmpty();
    assertThat(offer(1, 2, 1, T + 1, HealthState.OK)).isEmpty();
    assertThat(view(1, T + 2).state()).isEqualTo(PeerState.CRITICAL);
    assertThat(offer(1, 3, 0, T + 3, HealthState.OK)).isPresent();
    assertThat(view(1, T + 3).state()).isEqualTo(PeerState.OK);
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(ints = {1, 2, 3, 4})
  void anyOrderAndRepetitionOfReportsGivesTheSameNewestReport(int seed) {
    Random random = new Random(seed);
    List<Peer> told = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      HealthState state = random.nextBoolean() ? HealthState.OK : HealthState.CRITICAL;
      told.add(peer(random.nextInt(4), 1 + i / 20, i % 20, T + i, Optional.of(report(state))));
    }
    told.forEach(board::offer);
    HealthBoard other = new HealthBoard(MAX_AGE, KEEP_ALIVE);
    List<Peer> shuffled = new ArrayList<>(told);
    shuffled.addAll(told.subList(0, 30));
    Collections.shuffle(shuffled, random);
    shuffled.forEach(other::offer);
    assertThat(other.peers()).isEqualTo(board.peers());
    HealthBoard restored = new HealthBoard(MAX_AGE, KEEP_ALIVE);
    restored.restore(board.peers());
    assertThat(restored.peers()).isEqualTo(board.peers());
  }

  @Test
  void fieldsMissingFromABeaconKeepTheirEarlierValues() {
    offer(1, 1, 1, T, HealthState.DEGRADED);
    Peer before = board.peer(author(1)).orElseThrow();
    Peer brief = new Peer(author(1), "", Bytes.EMPTY, 1, 2, Optional.empty(), T + 50, false);
    Peer after = board.offer(brief).orElseThrow();
    assertThat(after.name()).isEqualTo("node-1");
    assertThat(after.publicKey()).isEqualTo(before.publicKey());
    assertThat(after.report()).isEqualTo(before.report());
    assertThat(after.counter()).isEqualTo(2);
    assertThat(after.lastSeenWallMillis()).isEqualTo(T + 50);
  }

  @Test
  void aPeerWithAnOldReportIsSilentUntilItsNextReport() {
    offer(1, 1, 1, T, HealthState.OK);
    assertThat(view(1, T + MAX_AGE).state()).isEqualTo(PeerState.SUSPECT);
    PeerView silent = view(1, T + MAX_AGE + 1);
    assertThat(silent.state()).isEqualTo(PeerState.SILENT);
    assertThat(silent.reason()).isEqualTo("nothing received for longer than 15 min");
    assertThat(silent.sinceWallMillis()).isEqualTo(T);
    offer(1, 1, 2, T + MAX_AGE + 2, HealthState.OK);
    assertThat(view(1, T + MAX_AGE + 3).state()).isEqualTo(PeerState.OK);
  }

  @Test
  void aClockThatJumpedBackDoesNotKeepAPeerFreshForEver() {
    offer(1, 1, 1, T, HealthState.OK);
    assertThat(view(1, T - 1_000).state()).isEqualTo(PeerState.OK);
    assertThat(view(1, T - MAX_AGE - 1).state()).isEqualTo(PeerState.SILENT);
  }

  @Test
  void aStateBeginsAgainAfterAnOutage() {
    offer(1, 5, 1, T, HealthState.OK);
    offer(1, 5, 2, T + MAX_AGE, HealthState.OK);
    assertThat(view(1, T + MAX_AGE).sinceWallMillis()).isEqualTo(T);
    offer(1, 5, 3, T + 3 * MAX_AGE, HealthState.OK);
    assertThat(view(1, T + 3 * MAX_AGE).sinceWallMillis()).isEqualTo(T + 3 * MAX_AGE);
    board.onDisconnectNotice("node-1", 5, T + 3 * MAX_AGE + 1);
    offer(1, 5, 4, T + 3 * MAX_AGE + 2, HealthState.OK);
    assertThat(view(1, T + 3 * MAX_AGE + 2).sinceWallMillis()).isEqualTo(T + 3 * MAX_AGE + 2);
  }

  @ParameterizedTest(name = "{0}, silent for {1} s, usual pause {2} s: {3}")
  @CsvSource({
    "OK, 50, 2, OK",
    "OK, 70, 2, SUSPECT",
    "CRITICAL, 200, 10, SUSPECT",
    "OK, 200, 60, OK",
    "OK, 400, 60, SUSPECT",
    "OFFLINE, 400, 2, OFFLINE"
  })
  void aPeerThatIsSilentForMuchLongerThanUsualIsSuspect(
      HealthState reported, long quietSeconds, long pauseSeconds, PeerState seen) {
    offer(1, 1, 1, T - pauseSeconds * 1_000, reported);
    offer(1, 1, 2, T, reported);
    long now = T + quietSeconds * 1_000;
    assertThat(view(1, now).state()).isEqualTo(seen);
    assertThat(board.presentPeers(now)).hasSize(reported == HealthState.OFFLINE ? 0 : 1);
  }

  @Test
  void oneEarlyBeaconDoesNotMakeTheUsualPauseLookLate() {
    offer(1, 1, 1, T - 61_000, HealthState.OK);
    offer(1, 1, 2, T - 1_000, HealthState.OK);
    offer(1, 1, 3, T, HealthState.OK);
    assertThat(view(1, T + 70_000).state()).isEqualTo(PeerState.OK);
  }

  @Test
  void aSilentPeerBehindARadioIsNotSuspect() {
    board.offer(peer(1, 1, 1, T, Optional.of(report(HealthState.OK))));
    board.onLiveMessage(author(1), true, 0);
    assertThat(view(1, T + MAX_AGE).state()).isEqualTo(PeerState.OK);
  }

  @Test
  void aPeerIsSilentUntilItsFirstReport() {
    board.offer(peer(1, 1, 1, T, Optional.empty()));
    assertThat(view(1, T).state()).isEqualTo(PeerState.SILENT);
    assertThat(view(1, T).reason()).contains("not reported its health");
    offer(1, 1, 2, T + 1, HealthState.OK);
    assertThat(view(1, T + 1).state()).isEqualTo(PeerState.OK);
  }

  @Test
  @Shows("T-5")
  void aWillMakesAPeerSuspectThenOfflineUntilItsNextBeacon() {
    offer(1, 5, 1, T, HealthState.OK);
    assertThat(board.onDisconnectNotice("node-1", 5, T + 100)).isTrue();
    assertThat(board.onDisconnectNotice("node-1", 5, T + 200)).isFalse();
    assertThat(view(1, T + 100).state()).isEqualTo(PeerState.SUSPECT);
    assertThat(view(1, T + 100).sinceWallMillis()).isEqualTo(T + 100);
    assertThat(view(1, T + 99 + 3 * KEEP_ALIVE).state()).isEqualTo(PeerState.SUSPECT);
    PeerView offline = view(1, T + 100 + 3 * KEEP_ALIVE);
    assertThat(offline.state()).isEqualTo(PeerState.OFFLINE);
    assertThat(offline.reason()).contains("missed 3 beacons");
    offer(1, 5, 2, T + 60_000, HealthState.OK);
    assertThat(view(1, T + 60_000).state()).isEqualTo(PeerState.OK);
  }

  @Test
  @Shows("T-5")
  void aPeerThatContinuesItsSessionIsPresentBeforeItsNextBeacon() {
    offer(1, 5, 1, T, HealthState.OK);
    board.onDisconnectNotice("node-1", 5, T + 100);
    assertThat(board.withdrawDisconnectNotice("node-1", 4)).isFalse();
    assertThat(board.withdrawDisconnectNotice("node-2", 5)).isFalse();
    assertThat(view(1, T + 200).state()).isEqualTo(PeerState.SUSPECT);

    assertThat(board.withdrawDisconnectNotice("node-1", 5)).isTrue();
    assertThat(view(1, T + 200).state()).isEqualTo(PeerState.OK);
  }

  @Test
  void aWillFromBeforeThisNodeStartedIsDatedByTheLastBeacon() {
    board.offer(peer(1, 5, 1, T, Optional.of(report(HealthState.OK))));
    long restarted = T + 100 * KEEP_ALIVE;
    assertThat(board.onDisconnectNotice("node-1", 5, restarted)).isTrue();
    assertThat(view(1, restarted).state()).isEqualTo(PeerState.OFFLINE);
    assertThat(view(1, restarted).sinceWallMillis()).isEqualTo(T + 4 * KEEP_ALIVE);
  }

  @Test
  @Shows("T-5")
  void aWillAffectsNoOtherSessionOrName() {
    offer(1, 5, 1, T, HealthState.OK);
    assertThat(board.onDisconnectNotice("node-1", 4, T)).isFalse();
    assertThat(board.onDisconnectNotice("node-1", 6, T)).isFalse();
    assertThat(board.onDisconnectNotice("node-2", 5, T)).isFalse();
    assertThat(view(1, T).state()).isEqualTo(PeerState.OK);
  }

  @Test
  void aShutdownNoticeMakesAPeerOfflineImmediatelyAndLastingly() {
    offer(1, 1, 1, T, HealthState.OK);
    Peer goodbye = new Peer(author(1), "node-1", key(1), 1, 2, Optional.empty(), T + 7, true);
    assertThat(board.offer(goodbye)).isPresent();
    assertThat(view(1, T + 2 * MAX_AGE))
        .extracting(PeerView::state, PeerView::reason, PeerView::sinceWallMillis)
        .containsExactly(PeerState.OFFLINE, "its agent has stopped", T + 7);
    offer(1, 2, 1, T + 9, HealthState.OK);
    assertThat(view(1, T + 9).sinceWallMillis()).isEqualTo(T + 9);
  }

  @Test
  @Shows("C-15")
  void reachablePeersHaveReportedHealthAndAreNotKnownToBeGone() {
    offer(1, 1, 1, T, HealthState.OK);
    offer(2, 1, 1, T, HealthState.DEGRADED);
    offer(3, 1, 1, T, HealthState.CRITICAL);
    offer(4, 1, 1, T - 1, HealthState.OK);
    offer(5, 1, 1, T, HealthState.OFFLINE);
    board.offer(peer(6, 1, 1, T, Optional.empty()));
    offer(7, 1, 1, T, HealthState.OK);
    board.offer(new Peer(author(7), "node-7", key(7), 1, 2, Optional.empty(), T, true));
    offer(8, 1, 1, T, HealthState.OK);
    assertThat(board.onDisconnectNotice("node-8", 1, T)).isTrue();
    assertThat(board.presentPeers(T + MAX_AGE)).containsExactly(author(1), author(2), author(3));
  }

  @Test
  void aRetainedBeaconIsTrustedBrieflyUntilALiveOneArrives() {
    board.offer(peer(1, 1, 1, T, Optional.of(report(HealthState.OK))));
    assertThat(view(1, T + 6 * KEEP_ALIVE).state()).isEqualTo(PeerState.OK);
    assertThat(view(1, T + 6 * KEEP_ALIVE + 1))
        .extracting(PeerView::state, PeerView::reason)
        .containsExactly(PeerState.SILENT, "nothing received from it since this node started");
    board.onLiveMessage(author(1), false, 0);
    assertThat(view(1, T + 6 * KEEP_ALIVE + 1).reason()).startsWith("nothing received for 60 s");
  }

  @Test
  void expectedPeersAreListedAsSilentUntilReachable() {
    board.expect(List.of(new NodeId("node-1"), new NodeId("node-0")), T);
    board.expect(List.of(new NodeId("node-1")), T + 5);
    assertThat(board.views(T + 9))
        .extracting(PeerView::label, PeerView::state, PeerView::sinceWallMillis)
        .containsExactly(
            tuple("node-0", PeerState.SILENT, T), tuple("node-1", PeerState.SILENT, T));
    offer(1, 1, 1, T + 10, HealthState.OK);
    offer(7, 1, 1, T + 10, HealthState.OK);
    assertThat(board.views(T + 10))
        .extracting(PeerView::label)
        .containsExactly("node-0", "node-1", "node-7");
    assertThat(board.views(T + 10).get(1).peer()).isPresent();
    board.forget(author(1));
    assertThat(board.views(T + 11).get(1).peer()).isEmpty();
  }

  @Test
  void membersAreListedAsSilentUntilReachable() {
    SortedMap<Author, EnrolledMember> members = new TreeMap<>();
    members.put(author(1), new EnrolledMember("node-1", T - 50));
    members.put(author(2), new EnrolledMember("node-2", T + 50));
    board.setMembers(members, author(2)::equals);
    board.expect(List.of(new NodeId("node-1"), new NodeId("node-3")), T);
    assertThat(board.views(T))
        .extracting(PeerView::label, PeerView::author, PeerView::sinceWallMillis)
        .containsExactly(
            tuple("node-1", Optional.of(author(1)), T - 50),
            tuple("node-2", Optional.of(author(2)), T),
            tuple("node-3", Optional.empty(), T));
    assertThat(view(1, T).state()).isEqualTo(PeerState.SILENT);
    assertThat(view(1, T).reason()).isEqualTo("a member, but nothing was ever received from it");
    assertThat(view(2, T).reason())
        .isEqualTo("a member that has sent ledger entries but no health report");
    assertThat(board.presentPeers(T)).isEmpty();
    offer(1, 1, 1, T, HealthState.OK);
    assertThat(view(1, T).state()).isEqualTo(PeerState.OK);
    assertThat(board.views(T)).hasSize(3);
  }

  @Test
  void aMemberThatWasNeverReachableCanBeForgotten() {
    SortedMap<Author, EnrolledMember> members = new TreeMap<>();
    members.put(author(1), new EnrolledMember("node-1", T));
    board.setMembers(members, any -> false);
    Optional<Peer> tombstone = board.forget(author(1));
    assertThat(tombstone.orElseThrow().isTombstone()).isTrue();
    assertThat(board.forget(author(1))).isEmpty();
    assertThat(board.views(T)).isEmpty();
    offer(1, 1, 1, T, HealthState.OK);
    assertThat(board.views(T)).hasSize(1);
  }

  @Test
  void onlyANewerBeaconBringsBackAForgottenPeerEvenAfterARestart() {
    offer(1, 3, 7, T, HealthState.OK);
    Optional<Peer> tombstone = board.forget(author(1));
    assertThat(tombstone).isPresent();
    assertThat(board.forget(author(1))).isEmpty();
    HealthBoard restored = new HealthBoard(MAX_AGE, KEEP_ALIVE);
    restored.restore(List.of(tombstone.orElseThrow()));
    for (HealthBoard each : List.of(board, restored)) {
      assertThat(each.views(T)).isEmpty();
      assertThat(each.peers()).isEmpty();
      assertThat(each.isForgotten(author(1))).isTrue();
      Optional<HealthReport> report = Optional.of(report(HealthState.OK));
      assertThat(each.offer(peer(1, 3, 7, T + 1, report))).isEmpty();
      assertThat(each.offer(peer(1, 3, 8, T + 2, report))).isPresent();
      assertThat(each.views(T + 2)).extracting(PeerView::label).containsExactly("node-1");
      assertThat(each.isForgotten(author(1))).isFalse();
    }
  }

  @Test
  void aRemovedPeerIsNeitherListedNorExpected() {
    board.expect(List.of(new NodeId("node-1"), new NodeId("node-2")), T);
    offer(1, 1, 1, T, HealthState.OK);
    SortedSet<Author> removed = new TreeSet<>(List.of(author(1), author(2)));
    SortedSet<String> names = new TreeSet<>(List.of("node-1"));
    assertThat(board.remove(removed, names)).containsExactly(author(1));
    assertThat(board.remove(removed, names)).isEmpty();
    assertThat(offer(1, 1, 2, T, HealthState.OK)).isEmpty();
    assertThat(board.views(T)).extracting(PeerView::label).containsExactly("node-2");
    assertThat(board.presentPeers(T)).isEmpty();
    board.remove(new TreeSet<>(), new TreeSet<>());
    assertThat(offer(1, 1, 3, T, HealthState.OK)).isPresent();
  }

  @Test
  @Shows("I-2")
  void twoKeysThatClaimOneNameAreBothShown() {
    board.offer(named(1, "twin"));
    assertThat(board.views(T).get(0).label()).isEqualTo("twin");
    board.offer(named(2, "twin"));
    assertThat(board.views(T))
        .extracting(PeerView::label)
        .containsExactly("twin (key 0000..)", "twin (key 0000..)");
    Peer renamed = new Peer(author(2), "other", key(2), 2, 1, Optional.empty(), T, false);
    assertThat(board.offer(renamed)).isPresent();
    assertThat(board.views(T)).extracting(PeerView::label).containsExactly("other", "twin");
  }

  @Test
  void aFullBoardRefusesNewPeersAndKeepsTheOld() {
    for (int i = 0; i < HealthBoard.PEERS_MAX; i++) {
      offer(i, 1, 1, T, HealthState.OK);
    }
    assertThat(offer(HealthBoard.PEERS_MAX, 1, 1, T, HealthState.OK)).isEmpty();

    assertThat(offer(3, 1, 2, T, HealthState.OK)).isPresent();
    assertThat(board.views(T)).hasSize(HealthBoard.PEERS_MAX);
  }

  @Test
  @Shows("F-8")
  void aRestoredPeerIsBackWithItsFirstSignedReport() {
    Peer goodbye = peer(1, 7, 90, T, Optional.of(report(HealthState.OFFLINE)));
    board.offer(goodbye);
    long now = T + 60_000;

    assertThat(board.offerIgnoringStamp(running(T, 5), () -> true, now)).as("a replay").isEmpty();
    assertThat(board.offerIgnoringStamp(running(now, 5), () -> false, now))
        .as("unsigned")
        .isEmpty();
    assertThat(board.offerIgnoringStamp(running(now, 5), () -> true, now)).isPresent();

    assertThat(board.offer(goodbye)).as("retained on another link").isEmpty();
    assertThat(view(1, now).state()).isEqualTo(PeerState.OK);
  }

  @Test
  void onlyANewProcessReplacesOneThatHasNotShutDown() {
    offer(1, 7, 90, T, HealthState.OK);
    long now = T + 60_000;

    assertThat(board.offerIgnoringStamp(running(now, 60), () -> true, now)).isEmpty();
    assertThat(board.offerIgnoringStamp(running(now, 5), () -> true, now)).isPresent();
  }

  @ParameterizedTest(name = "clock off by {0} min, link broke: {1}")
  @CsvSource({"0, false", "-141, false", "141, false", "0, true", "-141, true"})
  @Shows("F-8")
  void aSignedReportCorrectsTooHighAStampAfterTheMaximumAge(long minutes, boolean linkBroke) {
    long skew = minutes * 60_000;
    board.offer(skewed(T, skew));
    board.offer(peer(1, 500, 668, T, Optional.empty()));
    board.onLiveMessage(author(1), false, 0);
    if (linkBroke) {
      board.onLinkDown(author -> false, T);
    }
    long now = T + MAX_AGE + 1;

    assertThat(board.offerIgnoringStamp(skewed(now - 1, skew), () -> true, now - 1))
        .as("too early")
        .isEmpty();
    assertThat(board.offerIgnoringStamp(skewed(T, skew).withLastSeen(now), () -> true, now))
        .as("a replay")
        .isEmpty();
    assertThat(board.offerIgnoringStamp(skewed(now, skew), () -> false, now))
        .as("unsigned")
        .isEmpty();
    assertThat(board.offerIgnoringStamp(skewed(now, skew), () -> true, now)).isPresent();
    assertThat(view(1, now).state()).isEqualTo(PeerState.OK);
  }

  @ParameterizedTest(name = "clock off by {0} min")
  @ValueSource(longs = {-141, 10, 141})
  @Shows("F-8")
  void onlyALaterReportOfARestoredPeerReplacesItsShutdownNotice(long minutes) {
    long skew = minutes * 60_000;
    Peer last = skewed(T, skew);
    Peer notice = new Peer(author(1), "node-1", key(1), 7, 90, last.report(), T, true);
    board.offer(notice);
    long now = T + MAX_AGE + 1;

    assertThat(board.offerIgnoringStamp(last.withLastSeen(now), () -> true, now)).isEmpty();
    assertThat(board.offerIgnoringStamp(skewed(now, skew), () -> true, now)).isPresent();
    assertThat(board.offer(notice)).as("retained on another link").isEmpty();
  }

  /** Returns the report of a long-running peer whose clock is ahead by {@code skewMillis}. */
  private static Peer skewed(long now, long skewMillis) {
    return running(now + skewMillis, 86_400).withLastSeen(now);
  }

  private static Peer running(long now, long uptimeSeconds) {
    HealthReport report =
        new HealthReport(
            HealthState.OK, 100, HybridTime.ofWall(now), List.of(), uptimeSeconds, 0, 0, 0, 0);
    return peer(1, 5, 1, now, Optional.of(report));
  }

  private Optional<Peer> offer(int node, long session, long counter, long at, HealthState state) {
    Optional<Peer> peer = board.offer(peer(node, session, counter, at, Optional.of(report(state))));
    board.onLiveMessage(author(node), false, 0);
    return peer;
  }

  private PeerView view(int node, long now) {
    return board.view(author(node), now).orElseThrow();
  }

  private static Peer named(int node, String name) {
    return new Peer(author(node), name, key(node), 1, 1, Optional.empty(), T, false);
  }

  private static Peer peer(
      int node, long session, long counter, long at, Optional<HealthReport> report) {
    return new Peer(author(node), "node-" + node, key(node), session, counter, report, at, false);
  }

  private static HealthReport report(HealthState state) {
    List<Reading> readings =
        List.of(new Reading("disk_pct", 95_000, state), new Reading("load1", 10, HealthState.OK));
    return new HealthReport(state, 80, HybridTime.ofWall(T), readings, 1, 0, 0, 0, 0);
  }

  private static Author author(int node) {
    return new Author(key(node).slice(26, 32));
  }

  private static Bytes key(int node) {
    return Bytes.ofHex(Texts.format("%064x", node));
  }
}
