package io.echofield.swarmkit.tools.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.tools.doctor.Diagnosis;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemoteDoctorTest {
  private static final long HOUR = 3_600_000;

  @ParameterizedTest
  @CsvSource({"7, is 3 h behind", "10, is set", "15, is set", "92, is 3 days ahead"})
  void aReportMustDateFromBetweenTheRequestAndNow(long hour, String found) {
    Diagnosis clock = Diagnosis.ok("clock", "is set");

    assertThat(RemoteDoctor.checkClock(clock, hour * HOUR, 10 * HOUR, 20 * HOUR).found())
        .startsWith(found);
  }
}
