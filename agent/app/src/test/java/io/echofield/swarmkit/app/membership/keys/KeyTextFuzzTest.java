package io.echofield.swarmkit.app.membership.keys;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.lab.swarm.SwarmParts;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Fuzzer;
import io.echofield.swarmkit.testing.Fuzzer.Target;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Damaged invitation codes, memberships, recovery files, rosters and key files. */
@Campaign
class KeyTextFuzzTest {
  /** Each case writes a file. */
  private static final int FILES_PART = 8;

  private static final Ed25519Signer SIGNER = Ed25519Signer.ofSeed(Bytes.ofHex("05".repeat(32)));
  private static final SwarmId SWARM = new SwarmId(Bytes.ofHex("07".repeat(16)));

  static Stream<Target> parsers() throws KeyException {
    SwarmParts parts = new SwarmParts();
    List<Entry> roster = parts.roster(1, List.of(SIGNER), 1);
    return Stream.of(
        Target.ofText(
            "an invitation code", codes(), IllegalArgumentException.class, InviteCode::parse),
        Target.ofText(
            "a membership",
            List.of(membership(roster).text()),
            KeyException.class,
            MembershipText::parse),
        Target.ofText(
            "a recovery file",
            List.of(new RecoveryText("North Sea", SWARM, SIGNER).text()),
            KeyException.class,
            RecoveryText::parse),
        new Target(
            "a roster",
            List.of(RosterFile.encode(roster).toArray()),
            KeyException.class,
            input -> RosterFile.decode(Path.of("roster"), Bytes.copyOf(input), parts.codec())));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("parsers")
  void damagedTextIsReadOrRefused(Target target) {
    Fuzzer.test(target);
  }

  @ParameterizedTest
  @ValueSource(strings = {NodeKeyFile.NAME, SwarmKeyFile.NAME, RosterFile.NAME})
  void aDamagedKeyFileIsReadOrRefused(String name, @TempDir Path folder) throws Exception {
    Path keys = folder.resolve("keys");
    membership(List.of()).install(keys);
    Path file = keys.resolve(name);
    Target target =
        new Target(
            name,
            List.of(Files.readAllBytes(file)),
            KeyException.class,
            input -> {
              Files.write(file, input);
              NodeKeyFile.loadOrCreate(keys, new Random(1));
              SwarmKeyFile.read(keys);
              RosterFile.load(keys, new SwarmParts().codec());
            });
    Fuzzer.test(target, Fuzzer.cases() / FILES_PART);
  }

  private static MembershipText membership(List<Entry> roster) {
    ClosedSwarm swarm =
        ClosedSwarm.of(
            "farm", SWARM, Bytes.ofHex("08".repeat(32)), SIGNER.publicKey(), "North Sea", 3);
    return new MembershipText(new NodeId("van-2"), SIGNER, swarm, "all", roster);
  }

  private static List<String> codes() {
    Bytes secret = Bytes.ofHex("0c".repeat(Invitation.SECRET_BYTES));
    Bytes pin = Bytes.ofHex("0d".repeat(InviteCode.PIN_BYTES));
    List<InviteCode.Endpoint> own =
        List.of(new InviteCode.Endpoint("10.0.0.1", 8883), new InviteCode.Endpoint("::1", 1));
    return List.of(
        new InviteCode("north", secret, Bytes.EMPTY, List.of(), "swarm/all", List.of()).text(),
        new InviteCode("north", secret, pin, own, "farm/x", List.of("mqtt://a:1883")).text());
  }
}
