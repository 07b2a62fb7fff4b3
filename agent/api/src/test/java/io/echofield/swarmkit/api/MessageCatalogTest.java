package io.echofield.swarmkit.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.api.problem.Phrase;
import io.echofield.swarmkit.api.problem.ProblemCode;
import io.echofield.swarmkit.core.text.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Properties;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MessageCatalogTest {
  @Test
  void eachCodeHasATextAndEachTextHasACode() throws IOException {
    List<String> codes =
        Stream.<Reason.Code>concat(Stream.of(ProblemCode.values()), Stream.of(Phrase.values()))
            .map(Reason.Code::word)
            .toList();
    assertThat(keys("problems").map(key -> key.replaceFirst("\\..*", "")).distinct())
        .containsExactlyInAnyOrderElementsOf(codes);
    assertThat(keys("reasons").map(key -> key.replaceFirst("\\..*", "")))
        .doesNotContainAnyElementsOf(codes);
  }

  private static Stream<String> keys(String file) throws IOException {
    Properties texts = new Properties();
    try (InputStream in = MessageCatalog.class.getResourceAsStream(file + ".properties")) {
      texts.load(in);
    }
    return texts.stringPropertyNames().stream();
  }

  @Test
  @Tag("words")
  void valuesAreInsertedLiterallyAndAMissingOneDropsItsPhrase() {
    Reason down = ProblemCode.LINK_DOWN.reason().with("link", "ridge");
    assertThat(MessageCatalog.of(down)).isEqualTo("The link ridge is down.");
    assertThat(MessageCatalog.of(down.with("cause", "$1 \\ {link} [x]")))
        .isEqualTo("The link ridge is down: $1 \\ {link} [x].");
    assertThat(MessageCatalog.of(down.with("cause", "It was refused.")))
        .isEqualTo("The link ridge is down: It was refused.");
    assertThat(MessageCatalog.of(down, "why")).isEmpty();
  }

  @Test
  void aFieldThatASentenceNeedsMustBeThere() {
    assertThatThrownBy(() -> MessageCatalog.of(ProblemCode.LINK_DOWN.reason()))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageEndingWith("lacks link");
  }

  @Test
  void moreThanTwelveNamesEndWithANumber() {
    List<String> names = IntStream.rangeClosed(1, 13).mapToObj(i -> "n" + i).toList();
    assertThat(MessageCatalog.joinNames(names.subList(0, 1))).isEqualTo("n1");
    assertThat(MessageCatalog.joinNames(names.subList(0, 12))).endsWith("n10, n11 and n12");
    assertThat(MessageCatalog.joinNames(names)).endsWith("n10, n11 and 2 more");
  }
}
