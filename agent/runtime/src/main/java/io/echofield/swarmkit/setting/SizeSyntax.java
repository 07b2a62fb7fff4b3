package io.echofield.swarmkit.setting;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses sizes. Each constant accepts the released spellings of one place and no others, because
 * earlier releases must be able to read stored and shared settings.
 */
public enum SizeSyntax {
  /** Disk space in the settings: {@code 500MB}, {@code 1.5G}. */
  DISK_SPACE("([0-9]{1,6}(?:\\.[0-9]{1,3})?) *([MGT])B?", 1_000),

  /** The data budget of a link: {@code 500kB}, {@code 50MB a month}. */
  MONTHLY_BUDGET(
      "([0-9]{1,9}(?:\\.[0-9]{1,3})?)[\\s\\p{Zs}]*([KMG])B"
          + "(?:\\s*/\\s*MONTH|\\s+(?:AN?|PER|EACH|EVERY)\\s+MONTH|\\s+MONTHLY)?",
      1_000),

  /** The volume of an export: {@code 700M}, {@code 4GiB}. All units are binary, even GB. */
  VOLUME("([1-9][0-9]{0,8})([KMGT]?)(?:I?B)?", 1_024);

  /** Group 1 is the number, and group 2 the unit prefix. */
  private final Pattern form;

  private final int kilo;

  SizeSyntax(String form, int kilo) {
    this.form = Pattern.compile(form);
    this.kilo = kilo;
  }

  /** Returns the bytes, at most {@link Long#MAX_VALUE}; empty for other text. Ignores case. */
  public Optional<Long> parse(String text) {
    Matcher size = form.matcher(text.toUpperCase(Locale.ROOT));
    if (!size.matches()) {
      return Optional.empty();
    }
    int power = List.of("", "K", "M", "G", "T").indexOf(size.group(2));
    BigDecimal bytes = new BigDecimal(size.group(1)).multiply(BigDecimal.valueOf(kilo).pow(power));
    return Optional.of(bytes.min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue());
  }
}
