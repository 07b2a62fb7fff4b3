package io.echofield.swarmkit.core.id;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkNameTest {
  private static final String LONGEST = "a-broker-with-a-very-long-name-1";

  @ParameterizedTest(name = "{0}")
  @CsvSource({"mast, mast-2", LONGEST + ", a-broker-with-a-very-long-name-2"})
  void aTakenNameGetsANumberAndStaysLegal(String proposal, String expected) {
    assertThat(LinkName.unused(proposal, Set.of(new LinkName(proposal))::contains))
        .isEqualTo(new LinkName(expected));
  }

  @Test
  void aFreeNameStays() {
    assertThat(LinkName.unused(LONGEST, name -> false)).isEqualTo(new LinkName(LONGEST));
  }
}
