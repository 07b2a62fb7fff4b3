package io.echofield.swarmkit.broker.embed;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.broker.BrokerAccess;
import io.echofield.swarmkit.broker.BrokerAccounts;
import io.echofield.swarmkit.broker.BrokerSettings.Anonymous;
import io.echofield.swarmkit.broker.embed.Account.Kind;
import io.echofield.swarmkit.broker.embed.Admission.Admitted;
import io.echofield.swarmkit.broker.embed.Admission.Refusal;
import io.echofield.swarmkit.broker.embed.Admission.Refused;
import io.echofield.swarmkit.broker.embed.ConnectingClient.Origin;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.MemberPassword;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AccessPolicyTest {
  private static final Bytes KEY = Bytes.ofHex("0123456789abcdef");
  private static final String PASSWORD = BrokerAccounts.password(KEY, new NodeId("n1"));
  private static final Account N1 = new Account(Kind.NODE, "n1", "open");

  private final AccessPolicy policy = policy(Anonymous.HEALTH);

  @ParameterizedTest(name = "n1 publishes to {0}: {1}")
  @CsvSource({
    "swarm/health/n1, true",
    "swarm/beacon/n1, true",
    "swarm/r/n1, true",
    "swarm/ledger/head/n1, true",
    "swarm/ledger/tail/n1/0, true",
    "swarm/ledger/tail/n1/15/x, true",
    "swarm/ledger/delta/n1, true",
    "swarm/sync/all, true",
    "swarm/sync/cell-7, true",
    "swarm/health/n2, false",
    "swarm/health/n10, false",
    "swarm/health, false",
    "swarm/health/n1/x, false",
    "swarm//n1, false",
    "swarm, false",
    "swarm/ledger/head/n2, false",
    "swarm/ledger/tail/n2/0, false",
    "swarm/ledger/head, false",
    "swarm/ledger, false",
    "other/health/n1, false",
    "/swarm/health/n1, false",
    "swarm2/health/n1, false",
    "$SYS/n1/n1, false",
    "homeassistant/sensor/n1, false",
  })
  void onlyNodesPublishAndOnlyToAllowedTopics(String topic, boolean allowed) {
    assertThat(policy.mayPublish(N1, topic)).isEqualTo(allowed);
    assertThat(policy.mayPublish(Account.ANONYMOUS, topic)).isFalse();
  }

  @ParameterizedTest(name = "n1 writes of {1} via {2}, {3}, on {0}: {4}")
  @CsvSource({
    "swarm/health/n2, n2, n1, ok, true",
    "swarm/health/n2, n2, n1, offline, true",
    "swarm/health/n2, n3, n1, ok, false",
    "swarm/health/n2, n2, n3, ok, false",
    "swarm/health/n2, n2, '', ok, false",
    "swarm/beacon/n2, n2, n1, ok, false",
    "swarm/health/n2/x, n2, n1, ok, false",
    "swarm/health, n2, n1, ok, false",
    "other/health/n2, n2, n1, ok, false",
  })
  void aNodeReportsAnotherNodeOnlyWithAnAllowedDocument(
      String topic, String node, String via, String state, boolean allowed) {
    assertThat(policy.mayRelayHealth(N1, topic, document(node, via, state, 0))).isEqualTo(allowed);
    assertThat(policy.mayRelayHealth(Account.ANONYMOUS, topic, document(node, via, state, 0)))
        .isFalse();
  }

  @Test
  void aGatewayDeletesNothingButHealth() {
    assertThat(policy.mayRelayHealth(N1, "swarm/health/n2", Bytes.EMPTY)).isTrue();
    assertThat(policy.mayRelayHealth(N1, "swarm/beacon/n2", Bytes.EMPTY)).isFalse();
    assertThat(policy.mayRelayHealth(N1, "swarm/health/n2/x", Bytes.EMPTY)).isFalse();
    assertThat(policy.mayRelayHealth(Account.ANONYMOUS, "swarm/health/n2", Bytes.EMPTY)).isFalse();
  }

  @Test
  void aGatewayPublishesNoWillForAnotherNode() {
    assertThat(policy.mayRelayHealth(N1, "swarm/health/n2", document("n2", "n1", "offline", 7)))
        .isFalse();
    assertThat(policy.mayRelayHealth(N1, "swarm/health/n2", document("n2", "n1", "ok", 7)))
        .isTrue();
  }

  private static Bytes document(String node, String via, String state, int session) {
    return Bytes.copyOf(
        Texts.format(
                "{\"node\":\"%s\",\"ts\":\"2026-12-20T08:00:00Z\",\"state\":\"%s\",\"session\":%d,\"via\":\"%s\"}",
                node, state, session, via)
            .getBytes(US_ASCII));
  }

  @ParameterizedTest(name = "{0}: node {1}, anonymous {2}")
  @CsvSource({
    "swarm/#, true, false",
    "swarm, true, false",
    "swarm/+/n2, true, false",
    "swarm/ledger/tail/#, true, false",
    "swarm/health/#, true, true",
    "swarm/health/+, true, true",
    "swarm/health/n2, true, true",
    "swarm/health, true, true",
    "swarm/healthy/n2, true, false",
    "swarm/+/#, true, false",
    "+/health/#, false, false",
    "#, false, false",
    "+/#, false, false",
    "$share/g/swarm/health/#, false, false",
    "$SYS/#, false, false",
    "other/health/#, false, false",
    "swarm2/#, false, false",
    "/swarm/#, false, false",
  })
  void subscriptionsAreAllowedByAccountAndFilter(String filter, boolean node, boolean anonymous) {
    assertThat(policy.maySubscribe(N1, filter)).isEqualTo(node);
    assertThat(policy.maySubscribe(Account.ANONYMOUS, filter)).isEqualTo(anonymous);
  }

  @ParameterizedTest(name = "n1 as {0}: {1}")
  @CsvSource({
    "n1, true",
    "n1~tail, true",
    "n1~0123456789012345678901234567890, true",
    "n1~01234567890123456789012345678901, false",
    "n1~, false",
    "n1~A, false",
    "n1~a~b, false",
    "n2, false",
    "n2~n1, false",
    "n11, false",
    "_n1, false",
    "'', false",
  })
  void aNodeIsAdmittedOnlyWithAMatchingClientId(String clientId, boolean allowed) {
    Admission admission = policy.admit(node(clientId, "n1", PASSWORD, null));
    if (allowed) {
      assertThat(admission).isEqualTo(new Admitted(N1));
    } else {
      assertThat(refusal(admission)).isEqualTo(Refusal.CLIENT_ID);
    }
  }

  @Test
  void passwordOfAnotherNodeOrNoneIsRefused() {
    String other = BrokerAccounts.password(KEY, new NodeId("n2"));
    assertThat(refusal(policy.admit(node("n1", "n1", other, null)))).isEqualTo(Refusal.CREDENTIALS);
    assertThat(refusal(policy.admit(node("n1", "n1", "", null)))).isEqualTo(Refusal.CREDENTIALS);
    assertThat(refusal(policy.admit(node("n1", "n1", null, null)))).isEqualTo(Refusal.CREDENTIALS);
    assertThat(refusal(policy.admit(node("n1", "n1", PASSWORD + "a", null))))
        .isEqualTo(Refusal.CREDENTIALS);
  }

  @Test
  void aMachineWhoseInvitationHasEndedLearnsWhy() {
    Bytes invitation = Bytes.ofHex("0badcafe");
    BrokerAccess.Invited over =
        new BrokerAccess.Invited(Optional.empty(), invitation, "this code was withdrawn");
    BrokerAccess access =
        new BrokerAccess(KEY, new TreeMap<>(), false, List.of(over), List.of(), List.of(), true);
    policy.replaceTable(new AccessTable(access, List.of()));
    String password = BrokerAccounts.password(invitation, new NodeId("join-1"));
    assertThat(policy.admit(node("join-1", "join-1", password, null)))
        .isEqualTo(new Refused(Refusal.CREDENTIALS, "this code was withdrawn"));
    assertThat(refusal(policy.admit(node("join-1", "join-1", PASSWORD, null))))
        .isEqualTo(Refusal.CREDENTIALS);
  }

  @Test
  void aNodeThatHasTakenOverAdmitsUnknownNamesOnlyUntilItKnowsThem() {
    NodeId van = new NodeId("van");
    NodeId gone = new NodeId("gone");
    List<BrokerAccess.Invited> any =
        List.of(new BrokerAccess.Invited(Optional.empty(), Bytes.EMPTY));
    List<BrokerAccess.Removed> removed = List.of(new BrokerAccess.Removed(gone, KEY));
    AccessTable open =
        new AccessTable(
            new BrokerAccess(KEY, new TreeMap<>(), false, any, List.of(), removed, true),
            List.of());
    Account guest = open.authenticateNode(van, KEY, Origin.TLS).orElseThrow();
    assertThat(open.isValid(guest)).isTrue();
    assertThat(open.authenticateNode(van, KEY, Origin.PLAIN_LOOPBACK)).isEmpty();
    assertThat(open.authenticateNode(gone, KEY, Origin.TLS)).isEmpty();

    BrokerAccess known =
        new BrokerAccess(
            KEY, new TreeMap<>(Map.of(van, KEY)), false, any, List.of(), List.of(), false);
    AccessTable later = new AccessTable(known, List.of());
    assertThat(later.isValid(guest)).as("it must log in as that member").isFalse();
    assertThat(later.authenticateNode(van, KEY, Origin.TLS)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theDataOfUnlistedNodesIsKeptUntilTheRosterArrives(boolean awaitsRoster) {
    BrokerAccess access =
        new BrokerAccess(
            KEY,
            new TreeMap<>(Map.of(new NodeId("n1"), KEY)),
            false,
            List.of(),
            List.of(),
            List.of(),
            awaitsRoster);
    policy.replaceTable(new AccessTable(access, List.of()));
    String other = BrokerAccounts.password(KEY, new NodeId("n2"));

    assertThat(policy.admit(node("n1", "n1", PASSWORD, null))).isInstanceOf(Admitted.class);
    assertThat(refusal(policy.admit(node("n2", "n2", other, null)))).isEqualTo(Refusal.CREDENTIALS);
    assertThat(policy.shouldKeepSession("n2")).isEqualTo(awaitsRoster);
    assertThat(policy.shouldKeepRetained("swarm/health/n2", Set.of())).isEqualTo(awaitsRoster);
  }

  @Test
  void aFormerMemberLearnsThatItWasRemoved() {
    Bytes pin = Bytes.copyOf(new byte[32]);
    NodeId van = new NodeId("van-1");
    Ed25519Signer key = Ed25519Signer.generate(new SecureRandom());
    BrokerAccess access =
        new BrokerAccess(
            KEY,
            new TreeMap<>(),
            false,
            List.of(),
            List.of(),
            List.of(new BrokerAccess.Removed(van, key.publicKey())),
            true);
    policy.replaceTable(new AccessTable(access, List.of(pin)));
    String password = MemberPassword.of(key, pin, van);
    assertThat(policy.admit(node("van-1", "van-1", password, null)))
        .isEqualTo(new Refused(Refusal.CREDENTIALS, BrokerAccess.REMOVED));
    assertThat(policy.admit(node("van-1", "van-1", PASSWORD, null)))
        .as("a stranger does not learn who was removed")
        .isEqualTo(new Refused(Refusal.CREDENTIALS, "user name or password is wrong"));
  }

  @ParameterizedTest(name = "user \"{0}\"")
  @ValueSource(strings = {"", "N1", "n1/n2", "+", "#", "-n1", "n1~x", "$SYS"})
  void illegalUserNamesAreRefused(String userName) {
    assertThat(refusal(policy.admit(node(userName, userName, PASSWORD, null))))
        .isEqualTo(Refusal.CREDENTIALS);
  }

  @Test
  void aWillFollowsTheRuleOfAPublish() {
    assertThat(policy.admit(node("n1", "n1", PASSWORD, "swarm/health/n1")))
        .isEqualTo(new Admitted(N1));
    assertThat(refusal(policy.admit(node("n1", "n1", PASSWORD, "swarm/health/n2"))))
        .isEqualTo(Refusal.RIGHTS);
  }

  @Test
  void anonymousIsAdmittedOnLoopbackWithItsMarkAndWithoutAWill() {
    assertThat(policy.admit(anonymous("_watcher", null, true)))
        .isEqualTo(new Admitted(Account.ANONYMOUS));
    assertThat(refusal(policy.admit(anonymous("n1", null, true)))).isEqualTo(Refusal.CLIENT_ID);
    assertThat(refusal(policy.admit(anonymous("_watcher", null, false))))
        .isEqualTo(Refusal.CREDENTIALS);
    assertThat(refusal(policy.admit(anonymous("_watcher", "swarm/health/x", true))))
        .isEqualTo(Refusal.RIGHTS);
  }

  @Test
  void anonymousNoneRefusesAll() {
    AccessPolicy closed = policy(Anonymous.NONE);
    assertThat(refusal(closed.admit(anonymous("_watcher", null, true))))
        .isEqualTo(Refusal.CREDENTIALS);
    assertThat(closed.admit(node("n1", "n1", PASSWORD, null))).isEqualTo(new Admitted(N1));
  }

  @ParameterizedTest(name = "keep-alive {0} s: {1}")
  @CsvSource({"0, false", "1, true", "600, true", "601, false"})
  void keepAliveIsBounded(int seconds, boolean allowed) {
    Admission admission =
        policy.admit(
            new ConnectingClient(
                "_w",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Origin.PLAIN_LOOPBACK,
                seconds));
    assertThat(admission instanceof Admitted).isEqualTo(allowed);
  }

  @ParameterizedTest(name = "root \"{0}\"")
  @ValueSource(strings = {"", "+", "#", "a/b", "$SYS", "Swarm"})
  void rootMustBeOnePlainLevel(String root) {
    assertThatThrownBy(() -> new NodeTopics(root))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("\"" + root + "\"");
  }

  @Test
  void accountsAreReadAsTheyWereWritten() {
    assertThat(Account.parse(N1.text())).isEqualTo(N1);
    assertThat(Account.parse(Account.ANONYMOUS.text())).isEqualTo(Account.ANONYMOUS);
  }

  private static ConnectingClient node(String clientId, String user, String password, String will) {
    return new ConnectingClient(
        clientId,
        Optional.of(user),
        Optional.ofNullable(password).map(text -> Bytes.copyOf(text.getBytes(US_ASCII))),
        Optional.ofNullable(will),
        Origin.PLAIN_LOOPBACK,
        60);
  }

  private static AccessPolicy policy(Anonymous anonymous) {
    AccessTable table = new AccessTable(BrokerAccess.open(KEY), List.of());
    return new AccessPolicy(new NodeTopics("swarm"), anonymous, table);
  }

  private static ConnectingClient anonymous(String clientId, String will, boolean loopback) {
    return new ConnectingClient(
        clientId,
        Optional.empty(),
        Optional.empty(),
        Optional.ofNullable(will),
        loopback ? Origin.PLAIN_LOOPBACK : Origin.PLAIN_NETWORK,
        60);
  }

  private static Refusal refusal(Admission admission) {
    assertThat(admission).isInstanceOf(Refused.class);
    return ((Refused) admission).refusal();
  }
}
