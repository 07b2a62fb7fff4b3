package io.echofield.swarmkit.security;

import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TWO;
import static java.math.BigInteger.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Sizes;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Holds the verifier to the JDK's, which released nodes use. Random signatures would show nothing:
 * the cases are built on purpose, with plain arithmetic that shares no code with either.
 */
class Ed25519AgreementTest {
  private static final BigInteger P = TWO.pow(255).subtract(BigInteger.valueOf(19));
  private static final BigInteger L =
      TWO.pow(252).add(new BigInteger("27742317777372353535851937790883648493"));
  private static final BigInteger D =
      BigInteger.valueOf(-121_665).multiply(BigInteger.valueOf(121_666).modInverse(P));
  private static final Point NEUTRAL = new Point(ZERO, ONE);
  private static final Point B =
      Point.at(BigInteger.valueOf(4).multiply(BigInteger.valueOf(5).modInverse(P)).mod(P));

  /** All eight points of small order. The point with y = 3 has the order 8L. */
  private static final List<Point> SMALL = smallPoints();

  private Ed25519Verifier verifier = new Ed25519Verifier();

  private record Point(BigInteger x, BigInteger y) {
    /** Returns the point with an even x. */
    static Point at(BigInteger y) {
      BigInteger x2 =
          y.pow(2).subtract(ONE).multiply(D.multiply(y.pow(2)).add(ONE).modInverse(P)).mod(P);
      BigInteger root = x2.modPow(P.add(BigInteger.valueOf(3)).shiftRight(3), P);
      BigInteger x =
          root.modPow(TWO, P).equals(x2)
              ? root
              : root.multiply(TWO.modPow(P.shiftRight(2), P)).mod(P);
      assertThat(x.modPow(TWO, P)).isEqualTo(x2);
      return new Point(x.testBit(0) ? P.subtract(x) : x, y);
    }

    Point plus(Point other) {
      BigInteger xx = x.multiply(other.x);
      BigInteger yy = y.multiply(other.y);
      BigInteger all = D.multiply(xx).multiply(yy).mod(P);
      return new Point(
          x.multiply(other.y).add(y.multiply(other.x)).multiply(ONE.add(all).modInverse(P)).mod(P),
          yy.add(xx).multiply(ONE.subtract(all).modInverse(P)).mod(P));
    }

    Point times(BigInteger number) {
      Point sum = NEUTRAL;
      for (int bit = number.bitLength() - 1; bit >= 0; bit--) {
        sum = number.testBit(bit) ? sum.plus(sum).plus(this) : sum.plus(sum);
      }
      return sum;
    }

    Bytes encoded() {
      return bytes(x.testBit(0) ? y.setBit(255) : y);
    }
  }

  private static List<Point> smallPoints() {
    Point first = Point.at(BigInteger.valueOf(3)).times(L);
    List<Point> all = Stream.iterate(NEUTRAL, first::plus).limit(8).toList();
    assertThat(all).doesNotHaveDuplicates();
    return all;
  }

  /** Each seed is 256 cases. */
  static LongStream seeds() {
    return Sizes.seeds("signatures.seeds", 1, 20);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Campaign
  @Needs.Time
  @Gate
  void agreesWhenKeyAndNonceHaveAPartOfSmallOrder(long seed) {
    Random random = new Random(seed);
    BigInteger secret = new BigInteger(250, random);
    BigInteger nonce = new BigInteger(250, random);
    // With 0 the point is of small order itself.
    for (BigInteger a : List.of(secret, ZERO)) {
      Point key = B.times(a);
      for (BigInteger r : List.of(nonce, ZERO)) {
        Point commitment = B.times(r);
        List<Boolean> verdicts = new ArrayList<>();
        for (Point inKey : SMALL) {
          for (Point inNonce : SMALL) {
            verdicts.add(
                signed(
                    key.plus(inKey).encoded(), a, commitment.plus(inNonce).encoded(), r, random));
          }
        }
        // A verifier that uses the cofactor accepts all of them.
        assertThat(verdicts).contains(true, false);
      }
    }
  }

  @Test
  @Needs.Time
  @Gate
  void agreesWhenTheAuthorIsBusy() {
    Random random = new Random(4);
    BigInteger nonce = new BigInteger(250, random);
    Point commitment = B.times(nonce);
    for (BigInteger a : List.of(new BigInteger(250, random), ZERO)) {
      List<Boolean> verdicts = new ArrayList<>();
      for (Point inKey : SMALL) {
        Bytes key = B.times(a).plus(inKey).encoded();
        PointTables tables = new PointTables(() -> 0, review -> {});
        for (int use = 0; use < PointTables.BUSY_USES; use++) {
          assertThat(tables.of(CurvePoint.BASE)).isPresent();
          assertThat(tables.of(key)).isPresent();
        }
        verifier = new Ed25519Verifier(tables);
        for (Point inNonce : SMALL) {
          verdicts.add(signed(key, a, commitment.plus(inNonce).encoded(), nonce, random));
        }
      }
      assertThat(verdicts).contains(true, false);
    }
  }

  @Test
  void narrowAndWideTablesAreExactForExtremeDigits() {
    Point key = Point.at(BigInteger.valueOf(3));
    List<PointTable> ofBase = bothTables(B);
    List<PointTable> ofKey = bothTables(key);
    for (String digits : List.of("00", "01", "77", "7f", "80", "81", "88", "ff")) {
      BigInteger s = new BigInteger(digits.repeat(32), 16).mod(TWO.pow(253));
      BigInteger k = TWO.pow(253).subtract(ONE).subtract(s);
      Point product = key.times(k);
      Bytes expected = B.times(s).plus(new Point(product.x().negate(), product.y())).encoded();
      for (PointTable base : ofBase) {
        assertThat(ofKey)
            .as(digits)
            .allMatch(table -> base.timesMinus(s, table, k).isEncodedAs(expected));
      }
    }
  }

  private static List<PointTable> bothTables(Point point) {
    return CurvePoint.decode(point.encoded())
        .map(decoded -> List.of(PointTable.narrow(decoded), PointTable.wide(decoded)))
        .orElseThrow();
  }

  @Test
  void agreesOnEveryEncodingThatIsNotCanonical() {
    List<Bytes> odd = new ArrayList<>();
    for (int y = 0; y < 19; y++) {
      odd.add(bytes(P.add(BigInteger.valueOf(y))));
      odd.add(bytes(P.add(BigInteger.valueOf(y)).setBit(255)));
    }
    // x is 0, but has a sign; and y = 2, which is not on the curve.
    Stream.of(ONE.setBit(255), P.subtract(ONE).setBit(255), TWO).forEach(y -> odd.add(bytes(y)));
    Random random = new Random(1);

    for (Bytes encoding : odd) {
      for (Point small : SMALL) {
        assertThat(signed(encoding, ZERO, small.encoded(), ZERO, random)).isFalse();
        assertThat(signed(small.encoded(), ZERO, encoding, ZERO, random)).isFalse();
      }
    }
  }

  @Test
  void agreesOnExtremeValuesOfS() {
    Bytes key = NEUTRAL.encoded();
    Stream<BigInteger> digits =
        Stream.of("7", "8", "f").map(digit -> new BigInteger(digit.repeat(63), 16));
    for (BigInteger s :
        Stream.concat(digits, Stream.of(ZERO, ONE, TWO.pow(252), L.subtract(ONE))).toList()) {
      Bytes r = B.times(s).encoded();
      assertThat(verdict(key, Bytes.EMPTY, r.concat(bytes(s)))).isTrue();
      for (BigInteger more = s.add(L); more.bitLength() <= 256; more = more.add(L)) {
        assertThat(verdict(key, Bytes.EMPTY, r.concat(bytes(more)))).isFalse();
      }
    }
  }

  /** Not compared with the JDK: 17 accepts a signature with a zero byte appended, 25 does not. */
  @Test
  void refusesOtherLengths() {
    Ed25519Signer signer = Ed25519Signer.generate(new Random(5));
    Bytes key = signer.publicKey();
    Bytes signature = signer.sign(Bytes.EMPTY);
    Bytes zero = Bytes.ofHex("00");

    assertThat(verifier.verify(key, Bytes.EMPTY, signature.concat(zero))).isFalse();
    assertThat(verifier.verify(key, Bytes.EMPTY, signature.slice(0, 63))).isFalse();
    assertThat(verifier.verify(key.concat(zero), Bytes.EMPTY, signature)).isFalse();
    assertThat(verifier.verify(key.slice(0, 31), Bytes.EMPTY, signature)).isFalse();
  }

  @Test
  @Needs.Time
  void agreesWhenAnyBitIsFlipped() {
    Ed25519Signer signer = Ed25519Signer.generate(new Random(2));
    Bytes message = Bytes.ofHex("0123");
    Bytes whole = signer.publicKey().concat(signer.sign(message)).concat(message);
    for (int bit = 0; bit < 8 * whole.size(); bit++) {
      byte[] flipped = whole.toArray();
      flipped[bit / 8] ^= (byte) (1 << (bit % 8));
      Bytes parts = Bytes.copyOf(flipped);
      assertThat(verdict(parts.slice(0, 32), parts.slice(96, 98), parts.slice(32, 96))).isFalse();
    }
  }

  @Test
  @Needs.Time
  void acceptsMoreAuthorsThanItKeepsTablesFor() {
    Random random = new Random(3);
    List<Ed25519Signer> signers =
        Stream.generate(() -> Ed25519Signer.generate(random))
            .limit(PointTables.POINTS_MAX + 1)
            .toList();
    for (Ed25519Signer signer :
        Stream.concat(signers.stream(), signers.stream().limit(2)).toList()) {
      assertThat(verifier.verify(signer.publicKey(), Bytes.EMPTY, signer.sign(Bytes.EMPTY)))
          .isTrue();
    }
  }

  /** Signs a random message as if key and commitment were a·B and r·B, and returns the verdict. */
  private boolean signed(Bytes key, BigInteger a, Bytes commitment, BigInteger r, Random random) {
    Bytes message = bytes(new BigInteger(256, random));
    byte[] hash =
        Hashing.sha512().hashBytes(commitment.concat(key).concat(message).toArray()).asBytes();
    BigInteger s = r.add(CurvePoint.littleEndian(hash).multiply(a)).mod(L);
    return verdict(key, message, commitment.concat(bytes(s)));
  }

  private boolean verdict(Bytes key, Bytes message, Bytes signature) {
    boolean expected = byTheJdk(key, message, signature);
    assertThat(verifier.verify(key, message, signature))
        .as("key %s, message %s, signature %s", key.hex(), message.hex(), signature.hex())
        .isEqualTo(expected);
    return expected;
  }

  private static boolean byTheJdk(Bytes key, Bytes message, Bytes signature) {
    try {
      Signature check = Signature.getInstance("Ed25519");
      byte[] x509 = Bytes.ofHex("302a300506032b6570032100").concat(key).toArray();
      check.initVerify(
          KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(x509)));
      check.update(message.toArray());
      return check.verify(signature.toArray());
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  private static Bytes bytes(BigInteger number) {
    byte[] bytes = new byte[32];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = number.shiftRight(8 * i).byteValue();
    }
    return Bytes.copyOf(bytes);
  }
}
