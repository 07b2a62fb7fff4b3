package io.echofield.swarmkit.notice.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeloNameTest {
  @ParameterizedTest(name = "{0}, {1}")
  @CsvSource({
    "mast-4, '', mast-4",
    "Mast-4, mast-4.example.org, mast-4.example.org",
    "mast-4, localhost, mast-4",
    "mast-4, dsl-7.provider.example, mast-4",
    "mast_4, '', mast-4",
    "localhost.localdomain, localhost.localdomain, ''",
    "(none), '', ''"
  })
  void aMachineGreetsWithItsFullestLegalName(String host, String canonical, String name) {
    assertThat(HeloName.of(host, canonical).orElse("")).isEqualTo(name);
  }

  @ParameterizedTest
  @CsvSource({"192.0.2.7, [192.0.2.7]", "2001:db8::7, [IPv6:2001:db8:0:0:0:0:0:7]"})
  void withoutANameItGivesItsAddress(String address, String literal) throws Exception {
    assertThat(HeloName.literal(InetAddress.getByName(address))).isEqualTo(literal);
  }
}
