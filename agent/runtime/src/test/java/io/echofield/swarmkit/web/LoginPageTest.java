package io.echofield.swarmkit.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginPageTest {
  @ParameterizedTest(name = "{0} from {1} to {2}")
  @CsvSource({
    "302, http://hq:8480, http://10.0.0.1/login, true",
    "303, ws://hq:9001, https://wifi.example.org/?id=1, true",
    "307, http://hq, HTTP://10.0.0.1, true",
    "302, http://hq:8480, https://hq/, false",
    "302, http://hq:8480, /login, false",
    "301, http://hq:8480, http://new-hq/, false",
    "302, https://hq:8480, https://sso.example.org/, false",
    "302, http://hq:8480, javascript://x/, false",
    "200, http://hq:8480, http://10.0.0.1/, false",
  })
  void onlyATemporaryRedirectToAnotherHostIsALoginPage(
      int status, String asked, String to, boolean login) {
    assertThat(LoginPage.of(status, Optional.of(to), asked).isPresent()).isEqualTo(login);
  }

  @Test
  void theLoginAddressIsSafeToPrintEvenIfItIsInvalid() {
    String hostile = "http://10.0.0.1/a?to=\u001b[2J\u009b \"|" + "x".repeat(5_000);
    LoginPage page = LoginPage.of(302, Optional.of(hostile), "http://hq").orElseThrow();
    assertThat(page.url()).isEqualTo("http://10.0.0.1/a");
    assertThat(LoginPage.printable(hostile)).hasSize(203).matches("[!#-~]+");
  }

  @Test
  void status511MeansALoginPage() {
    assertThat(LoginPage.of(511, Optional.empty(), "wss://hq:443").orElseThrow().url())
        .isEqualTo("http://hq:443");
  }
}
