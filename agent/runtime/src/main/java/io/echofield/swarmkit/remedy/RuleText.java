package io.echofield.swarmkit.remedy;

import io.echofield.swarmkit.core.heal.Hold;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.heal.Term;
import io.echofield.swarmkit.core.health.Comparison;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Decoded;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the condition of a rule, such as {@code disk.free_pct < 10 for 3 cycles} or {@code web
 * down for 10m and wan up}.
 *
 * <p>A condition is a list of terms with {@code and} between them. A term is either a reading with
 * a comparison ({@code < <= > >=}) and a number with at most three decimals, or a check with {@code
 * down} or {@code up}. {@code for N cycles}, {@code for N of M cycles} or {@code for TIME} may
 * follow. Without it, the first term must hold for {@link Hold#USUAL} and any other term in the
 * latest cycle. A reading may be written with dots: {@code disk.free_pct} means {@code
 * disk_free_pct}. An error message gives the column, counted from 1.
 */
public final class RuleText {
  /** Maximum length of a condition; longer ones are rejected without parsing. */
  public static final int CHARACTERS_MAX = 200;

  private static final Pattern NUMBER = Pattern.compile("[+-]?[0-9]{1,12}(\\.[0-9]{1,3})?");
  private static final Pattern CYCLES =
      Pattern.compile("([0-9]{1,4})(?: of ([0-9]{1,4}))? (?:cycles?|checks?|looks?)");
  private static final Pattern COUNT_WITHOUT_UNIT = Pattern.compile("[0-9]+( of [0-9]+)?");

  /** A comparison operator, or a run of characters without spaces and operators. */
  private static final Pattern WORD = Pattern.compile("\\s*([<>]=?|[^\\s<>]+)");

  private record Word(String text, int column) {}

  private final List<Word> words = new ArrayList<>();
  private int position;

  private RuleText(String text) {
    Matcher matcher = WORD.matcher(text);
    while (matcher.find()) {
      words.add(new Word(matcher.group(1), matcher.start(1) + 1));
    }
    words.add(new Word("", text.length() + 1));
  }

  /** A syntax error in the condition. */
  private static final class SyntaxException extends Exception {
    private static final long serialVersionUID = 1L;

    SyntaxException(int column, String reason) {
      super("column " + column + ": " + reason);
    }
  }

  /** Parses a condition. */
  public static Decoded<List<Term>> parse(String condition) {
    if (condition.length() > CHARACTERS_MAX) {
      return new Decoded.Rejected<>(
          "a condition must have at most " + CHARACTERS_MAX + " characters");
    }
    try {
      return new Decoded.Accepted<>(new RuleText(condition).parseTerms());
    } catch (SyntaxException fault) {
      return new Decoded.Rejected<>(fault.getMessage());
    }
  }

  private List<Term> parseTerms() throws SyntaxException {
    List<Term> terms = new ArrayList<>();
    do {
      terms.add(parseTerm(terms.isEmpty() ? Hold.USUAL : Hold.NOW));
      if (terms.size() > Rule.TERMS_MAX) {
        throw new SyntaxException(
            words.get(position - 1).column(), "at most " + Rule.TERMS_MAX + " terms");
      }
    } while (accept("and"));
    if (!peek().text().isEmpty()) {
      throw new SyntaxException(peek().column(), "expected \"for ...\", \"and\" or the end");
    }
    return terms;
  }

  private Term parseTerm(Hold defaultHold) throws SyntaxException {
    Word name = nextWord();
    String reading = name.text().replace('.', '_').replace('-', '_');
    if (!Reading.isLegalName(reading)) {
      throw new SyntaxException(name.column(), "expected the name of a reading, like disk_pct");
    }
    accept("is");
    Word relation = nextWord();
    if (relation.text().equals("down") || relation.text().equals("up")) {
      if (!Reading.isLegalName(reading + Term.UP)) {
        throw new SyntaxException(name.column(), "expected the name of a check, like web");
      }
      Hold hold = parseHold(defaultHold);
      return relation.text().equals("up") ? Term.up(reading, hold) : Term.down(reading, hold);
    }
    Optional<Comparison> comparison = Comparison.ofSymbol(relation.text());
    if (comparison.isEmpty()) {
      throw new SyntaxException(
          relation.column(), "expected <, <=, > or >=, or \"down\" after a check");
    }
    Word number = nextWord();
    if (!NUMBER.matcher(number.text()).matches()) {
      throw new SyntaxException(number.column(), "expected a number with at most three decimals");
    }
    long milli = new BigDecimal(number.text()).movePointRight(3).longValueExact();
    return new Term(reading, comparison.get(), milli, parseHold(defaultHold));
  }

  private Hold parseHold(Hold defaultHold) throws SyntaxException {
    if (!accept("for")) {
      return defaultHold;
    }
    int column = peek().column();
    StringBuilder span = new StringBuilder();
    while (!peek().text().isEmpty() && !peek().text().equals("and")) {
      span.append(span.isEmpty() ? "" : " ").append(nextWord().text());
    }
    Matcher cycles = CYCLES.matcher(span);
    if (cycles.matches()) {
      int count = Integer.parseInt(cycles.group(1));
      int of = cycles.group(2) == null ? count : Integer.parseInt(cycles.group(2));
      if (count < 1 || of < count || of > Hold.CYCLES_MAX) {
        throw new SyntaxException(column, "expected a number of cycles, 1 to " + Hold.CYCLES_MAX);
      }
      return Hold.some(count, of);
    }
    OptionalLong millis =
        COUNT_WITHOUT_UNIT.matcher(span).matches()
            ? OptionalLong.empty()
            : TimeSpan.millis(span.toString());
    if (millis.isEmpty() || millis.getAsLong() < 1 || millis.getAsLong() > Hold.MILLIS_MAX) {
      throw new SyntaxException(
          column, "expected \"3 cycles\", \"3 of 5 cycles\" or a time like 10m");
    }
    return Hold.time(millis.getAsLong());
  }

  private Word peek() {
    return words.get(position);
  }

  /** Consumes and returns the next word, without advancing past the end of the input. */
  private Word nextWord() {
    Word word = peek();
    position = Math.min(position + 1, words.size() - 1);
    return word;
  }

  private boolean accept(String text) {
    boolean matches = peek().text().equals(text);
    if (matches) {
      nextWord();
    }
    return matches;
  }
}
