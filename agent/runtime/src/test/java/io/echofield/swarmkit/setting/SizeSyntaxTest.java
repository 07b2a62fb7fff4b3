package io.echofield.swarmkit.setting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SizeSyntaxTest {
  /** An empty cell means that the spelling is refused there. */
  @ParameterizedTest(name = "size {0}")
  @CsvSource({
    "2000000,,, 2000000",
    "512B,,, 512",
    "512iB,,, 512",
    "64k,,, 65536",
    "500kB,, 500000, 512000",
    "0.001kB,, 1,",
    "700M, 700000000,, 734003200",
    "50mb, 50000000, 50000000, 52428800",
    "50 MB, 50000000, 50000000,",
    "50\u00a0MB,, 50000000,",
    "050MB, 50000000, 50000000,",
    "0MB, 0, 0,",
    "1000000MB,, 1000000000000, 1048576000000",
    "4GB, 4000000000, 4000000000, 4294967296",
    "4GiB,,, 4294967296",
    "1.5g, 1500000000,,",
    "1.001GB, 1001000000, 1001000000,",
    "2TB, 2000000000000,, 2199023255552",
    "999999.999T, 999999999000000000,,",
    "50MB a month,, 50000000,",
    "50MB/month,, 50000000,",
    "50 MB / Month,, 50000000,",
    "50MB per month,, 50000000,",
    "50MB each month,, 50000000,",
    "50MB every month,, 50000000,",
    "50MB monthly,, 50000000,",
    "50MB a day,,,",
    "1.0001GB,,,",
    "'1,5GB',,,",
    "-1MB,,,",
    "MB,,,",
    "'',,,"
  })
  void releasedSpellingsKeepTheirMeaning(String text, Long diskSpace, Long budget, Long volume) {
    assertThat(SizeSyntax.DISK_SPACE.parse(text)).isEqualTo(Optional.ofNullable(diskSpace));
    assertThat(SizeSyntax.MONTHLY_BUDGET.parse(text)).isEqualTo(Optional.ofNullable(budget));
    assertThat(SizeSyntax.VOLUME.parse(text)).isEqualTo(Optional.ofNullable(volume));
  }

  @Test
  void aHugeVolumeDoesNotOverflow() {
    assertThat(SizeSyntax.VOLUME.parse("16777216T")).contains(Long.MAX_VALUE);
  }
}
