package io.echofield.swarmkit.link.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TunnelTest {
  /** A proxy that says all it has to say at once. */
  private static final class Answering extends Socket {
    final ByteArrayOutputStream asked = new ByteArrayOutputStream();
    final ByteArrayInputStream answer;

    Answering(byte[] answer) {
      this.answer = new ByteArrayInputStream(answer);
    }

    @Override
    public InputStream getInputStream() {
      return answer;
    }

    @Override
    public OutputStream getOutputStream() {
      return asked;
    }
  }

  private static Answering open(String proxy, String host, byte[] answer) throws IOException {
    Answering socket = new Answering(answer);
    ProxyServer server =
        ((Decoded.Accepted<ProxyServer>) ProxyServer.parse(proxy, "all_proxy")).value();
    Tunnel.open(socket, server, host, 8883, 1_000);
    return socket;
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  @Test
  void connectNamesTheHostAndLeavesBytesAfterTheAnswerUnread() throws IOException {
    Answering socket =
        open("http://me:secret@web", "2001:db8::7", ascii("HTTP/1.0 200 OK\r\nVia: x\r\n\r\nTLS"));
    assertThat(socket.asked.toString(StandardCharsets.US_ASCII).split("\r\n", -1))
        .containsExactly(
            "CONNECT [2001:db8::7]:8883 HTTP/1.1",
            "Host: [2001:db8::7]:8883",
            "Proxy-Authorization: Basic bWU6c2VjcmV0",
            "",
            "");
    assertThat(socket.answer.readAllBytes()).isEqualTo(ascii("TLS"));
  }

  @ParameterizedTest
  @CsvSource({
    // RFC 1928: greeting, then a request with a name (03), an IPv4 (01) or an IPv6 address (04)
    "socks5://any, hq, 050100 05010003026871 22b3, 0500 05000001 00000000 0000",
    "socks5h://any, 192.0.2.7, 050100 05010001c0000207 22b3, 0500 05000003 026162 0000",
    "socks://any, ::1, 050100 0501000400000000000000000000000000000001 22b3,"
        + " 0500 05000004 00000000000000000000000000000000 0000",
    // RFC 1929: user and password
    "socks5://me:pw@any, hq, 05020002 01026d65027077 05010003026871 22b3,"
        + " 0502 0100 05000001 00000000 0000",
  })
  void socksIsSpokenAsItsStandardsSay(String proxy, String host, String asked, String answer)
      throws IOException {
    Answering socket = open(proxy, host, Bytes.ofHex(answer.replace(" ", "") + "16").toArray());
    assertThat(Bytes.copyOf(socket.asked.toByteArray()).hex()).isEqualTo(asked.replace(" ", ""));
    assertThat(socket.answer.readAllBytes()).containsExactly(0x16);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0500 05020001 | the proxy any:1080 does not allow connections to hq:8883
          0500 05050001 | the proxy any:1080 cannot reach hq:8883
          05ff          | the proxy any:1080 requires a user name and a password
          48545450      | any:1080 does not answer as a proxy: it does not speak SOCKS 5
          0500          | any:1080 does not answer as a proxy: it closed the connection
          """)
  void aRefusalOfSocksIsExplained(String answer, String reason) {
    assertThatThrownBy(
            () -> open("socks5://any", "hq", Bytes.ofHex(answer.replace(" ", "")).toArray()))
        .isInstanceOf(ProxyException.class)
        .hasMessage(reason);
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3})
  @Needs.Time
  @Gate
  void anyAnswerEndsInATunnelOrAReason(long seed) {
    Random random = new Random(seed);
    for (int i = 0; i < 400; i++) {
      byte[] answer = ascii("HTTP/1.1 200 Connection established\r\nA: b\r\n\r\n");
      if (random.nextBoolean()) {
        answer = new byte[random.nextInt(40_000)];
        random.nextBytes(answer);
      }
      for (int flips = random.nextInt(4); flips > 0 && answer.length > 0; flips--) {
        answer[random.nextInt(answer.length)] = (byte) random.nextInt();
      }
      try {
        var _ = open(random.nextBoolean() ? "any" : "socks5://any", "hq", answer);
      } catch (IOException e) {
        assertThat(e).isInstanceOf(ProxyException.class);
      }
    }
  }
}
