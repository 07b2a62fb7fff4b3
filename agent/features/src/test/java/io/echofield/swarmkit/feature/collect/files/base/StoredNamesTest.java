package io.echofield.swarmkit.feature.collect.files.base;

import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.grown;
import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.renamed;
import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.whole;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.wire.collect.PieceReceipt;
import java.io.IOException;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StoredNamesTest {
  private final TestInbox base = new TestInbox();

  private void refuse(String regex) {
    Pattern refused = Pattern.compile(regex);
    base.filterPaths((operation, path) -> {
      if (refused.matcher(path).find()) {
        throw new IOException("Invalid argument");
      }
      return path;
    });
  }

  static Stream<String> unusualNames() {
    return Stream.of(
        "08:15.wav", "\"*<>?\\|", "a\nb", "a.", "a ", " ", "aux.txt", "Möwe", "n".repeat(255));
  }

  @ParameterizedTest(name = "name {index}")
  @MethodSource("unusualNames")
  void aDiskThatTakesANameKeepsIt(String name) throws IOException {
    base.unpack(whole(name + "/" + name, "one"));

    assertThat(base.stored()).containsExactly(name + "/" + name + "=one");
  }

  @ParameterizedTest(name = "name {index}")
  @MethodSource("unusualNames")
  void aSubstituteIsFoundAgainEvenOnAnotherDisk(String name) throws IOException {
    String path = name + "/" + name;
    refuse("[\"*:<>?\\\\|]|[^ -~]|[. ](/|$)|/aux\\.|[^/]{144}");
    base.unpack(whole(path, "one"));
    base.unpack(grown(path, "one", " two"));
    base.tree = base.disk;
    base.unpack(grown(path, "one two", " six"));

    assertThat(base.stored()).singleElement().asString().endsWith("=one two six");
  }

  @Test
  void similarNamesStayApart() throws IOException {
    refuse("[:?]");
    base.unpack(whole("ö:1.wav", "a"), whole("ö?1.wav", "ab"), whole("ö_1.wav", "abc"));

    assertThat(base.stored()).hasSize(3).allMatch(file -> file.matches("ö_1(_\\w{8})?\\.wav=.*"));
  }

  @Test
  void aDiskThatIgnoresCaseAndTrailingDotsLosesNothing() throws IOException {
    base.filterPaths((operation, path) -> path.toLowerCase(Locale.ROOT).replaceFirst("\\.$", ""));
    base.unpack(whole("a", "one"), whole("a.", "one dot"));

    PieceReceipt receipt = base.unpack(whole("A", "six+"), grown("a", "one", "++"));
    base.unpack(renamed("a", "six+", ""));

    assertThat(receipt.getRejected().toByteArray()).containsExactly(0b10);
    assertThat(base.disk.files().values())
        .map(TestInbox::text)
        .containsExactlyInAnyOrder("one", "one dot", "six+");
  }
}
