package io.echofield.swarmkit.remedy.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.node.RepairNote;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is read from a script, and what is kept of its output. */
class ScriptTextsTest {
  private static final long SEED = 20_261_225;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          '#!/bin/sh;# Fetches maps;# More words;ls' | Fetches maps | false | 600000
          '#!/bin/sh;;#;# as: root;#Timeout : 1h30m;## Cleans' | Cleans | true | 5400000
          '# Author: me;# as needed;ls;# as: you like' | Author: me | false | 600000
          '#!/bin/sh;ls;# No help' | '' | false | 600000
          '' | '' | false | 600000
          """)
  void theCommentsAboveTheFirstCommandCount(String lines, String help, boolean root, long millis) {
    assertThat(ScriptHeader.read(lines.replace(';', '\n')))
        .isEqualTo(new Decoded.Accepted<>(new ScriptHeader(help, root, millis)));
  }

  @ParameterizedTest
  @CsvSource({
    "'#!/bin/sh;# as: admin', 2",
    "'#!/bin/sh;# as root', 2",
    "'#!/bin/sh;# user: root', 2",
    "'#!/bin/sh;# Help;# timeout: soon', 3",
    "'#!/bin/sh;# timeout=30m', 2",
    "'#!/bin/sh;# timeout: 0', 2",
    "'#!/bin/sh;# timeout: 13h', 2",
    "'#!/bin/sh;#\u00a0timeout: 13h', 2",
    "'#!/bin/sh;# timeout: none;# as: root', 3",
    "'#!/bin/sh;ls;# timeout: none', 3",
    "'#!/bin/sh;# timeout: 1m;# timeout: 2m', 3",
    "'#!/bin/sh;set -e;# as: root', 3"
  })
  void aSettingThatWouldNotCountIsAFaultOfItsLine(String lines, int line) {
    String fault = ScriptHeader.read(lines.replace(';', '\n')).fold(good -> "", reason -> reason);
    assertThat(fault).startsWith("line " + line + ": ");
  }

  @Test
  void outputKeepsItsLinesAndLosesTerminalControlCodes() {
    assertThat(ScriptOutput.tail("\n\033[1;31mred\033[0m\r\n50%\r100%\ta\007\u202e\n\n"))
        .isEqualTo("red\n50%\n100% a");
    assertThat(ScriptOutput.tail(" \n")).isEqualTo(ScriptOutput.NO_OUTPUT);
  }

  @Test
  void longOutputKeepsItsLastWholeCharacters() {
    assertThat(ScriptOutput.tail("€".repeat(1_000) + "!"))
        .isEqualTo("[...] " + "€".repeat(168) + "!");
  }

  @Test
  void outputNeverPassesForADryRun() {
    assertThat(ScriptOutput.tail(RepairNote.DRY_RUN + "no")).doesNotStartWith(RepairNote.DRY_RUN);
  }

  @Test
  void junkGivesAHeaderOrALineErrorAndBoundedOutput() {
    Random random = new Random(SEED);
    List<String> parts =
        List.of(
            "#",
            "#!",
            "\n",
            "\n# ",
            " ",
            "as",
            "timeout",
            ":",
            "root",
            "9",
            "h",
            "\r",
            "\0",
            "\033[",
            "\u2028",
            "😀".repeat(40),
            "\ud83d");
    for (int i = 0; i < 5_000; i++) {
      StringBuilder junk = new StringBuilder();
      random.ints(random.nextInt(40), 0, parts.size()).forEach(at -> junk.append(parts.get(at)));
      ScriptHeader.read(junk.toString())
          .fold(
              header -> {
                assertThat(header.help().getBytes(UTF_8).length).isLessThanOrEqualTo(100);
                return assertThat(header.help()).doesNotContainPattern("\\p{Cc}");
              },
              reason -> assertThat(reason).startsWith("line "));
      String end = ScriptOutput.tail(junk.toString());
      assertThat(end.getBytes(UTF_8).length).isBetween(1, 512);
      assertThat(end).doesNotContainPattern("[\\p{Cc}\u2028\ufffd&&[^\n]]");
    }
  }
}
