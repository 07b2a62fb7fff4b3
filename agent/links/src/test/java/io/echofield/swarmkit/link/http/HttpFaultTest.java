package io.echofield.swarmkit.link.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.link.http.HttpFrame.MalformedException;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.http.HttpConnectTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class HttpFaultTest {
  private static final String HUB = "https://hq:8480";

  static Stream<IOException> failures() {
    return Stream.of(
        new ConnectException("refused"),
        (IOException) new ConnectException().initCause(new UnresolvedAddressException()),
        new HttpConnectTimeoutException("timed out"),
        new NoRouteToHostException("no route"),
        new SSLHandshakeException("bad certificate"),
        new MalformedException("is it a web page?"),
        new EOFException("EOF reached while reading"));
  }

  @ParameterizedTest
  @MethodSource("failures")
  void eachFailedCallNamesTheAddressAndTheNextStep(IOException failure) {
    HttpFault fault = HttpFault.ofCall(failure, HUB, "");
    assertThat(fault.reason()).contains(HUB);
    assertThat(fault.advice()).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {301, 401, 403, 404, 407, 413, 500, 502, 504})
  void eachServerOrProxyStatusNamesTheAddressAndTheNextStep(int status) {
    HttpFault fault = HttpFault.ofStatus(status, Optional.of("https://there"), HUB);
    assertThat(fault.reason()).contains(HUB);
    assertThat(fault.advice()).isNotEmpty();
  }

  @Test
  void anAnswerThatStallsIsATimeout() {
    assertThat(HttpFault.ofCall(new TimeoutException(), HUB, ""))
        .isEqualTo(HttpFault.ofCall(new HttpConnectTimeoutException("timed out"), HUB, ""));
  }

  @Test
  void aProxyIsNamedIfItIsInTheWay() {
    IOException refused = new IOException("Unable to tunnel through proxy. Proxy returns 403");
    IOException login = new IOException("too many authentication attempts. Limit: 3");
    assertThat(HttpFault.ofCall(refused, HUB, "web:3128").reason())
        .startsWith("the proxy web:3128 does not let this node through");
    assertThat(HttpFault.ofCall(login, HUB, "web:3128").advice()).contains("correct them");
    assertThat(HttpFault.ofCall(new ConnectException(), HUB, "web:3128").reason())
        .isEqualTo("nothing listens on the proxy web:3128");
  }

  @Test
  void aNetworkThatAsksForALoginIsNamed() {
    Optional<String> page = Optional.of("http://10.5.50.1/login?dst=http://hq:8480/link");
    HttpFault portal = HttpFault.ofStatus(302, page, "http://hq:8480");
    assertThat(portal.reason())
        .isEqualTo(
            "this network asks for a login first and does not let this node through to"
                + " http://hq:8480");
    assertThat(portal.advice())
        .startsWith("open http://10.5.50.1/login?dst=http://hq:8480/link in a browser");
    assertThat(HttpFault.ofStatus(511, Optional.empty(), "http://hq:8480").advice())
        .isEqualTo("open http://hq:8480 in a browser");
    assertThat(HttpFault.ofStatus(302, page, HUB).reason())
        .as("only the server itself answers over TLS")
        .contains("redirects");
    IOException foreign = new SSLHandshakeException("no");
    var _ = foreign.initCause(new CertificateException("No name matching hq found"));
    assertThat(HttpFault.ofCall(foreign, HUB, "").advice()).contains("asks for a login");
  }

  @Test
  void textFromStrangersIsShortenedAndFreedOfControlCharacters() {
    IOException strange = new IOException("Invalid header \u001b[31m" + "x".repeat(5_000));
    assertThat(HttpFault.ofCall(strange, HUB, "").reason())
        .contains("Invalid header ?[31m")
        .hasSizeLessThan(300);
  }
}
