package io.echofield.swarmkit.tools.show;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TableTest {
  private static final Colours PLAIN = new Colours(false);

  @Test
  void alignsColumnsWithoutTrailingSpaces() {
    Table table = new Table(PLAIN, "NODE", ">SCORE", "REASON");
    table.row("node-a", 97, "");
    table.row("b", 5, "disk");
    assertThat(table.lines())
        .containsExactly("NODE    SCORE  REASON", "node-a     97", "b           5  disk");
  }

  @Test
  void anEmptyCellInTheMiddleKeepsItsPlace() {
    Table table = new Table(PLAIN, "A", ">B", "C", "D");
    table.row("aa", "", "", "d");
    table.row("a", "bb", "c", "d");
    assertThat(table.lines()).containsExactly("A    B  C  D", "aa         d", "a   bb  c  d");
  }

  @Test
  void coloursDoNotChangeTheAlignment() {
    Table table = new Table(new Colours(true), "STATE", "X");
    table.row("ok", 1);
    table.row("offline", 2);
    assertThat(table.lines())
        .anySatisfy(line -> assertThat(line).contains("\u001b["))
        .extracting(line -> line.replaceAll("\u001b\\[[0-9]*m", ""))
        .containsExactly("STATE    X", "ok       1", "offline  2");
  }

  @Test
  void textFromPeersNeverMovesTheCursor() {
    Table table = new Table(PLAIN, "NAME");
    table.row("a\u001b[2Jb\nc\u202ed");
    assertThat(table.lines()).containsExactly("NAME", "a?[2Jb?c?d");
  }

  @Test
  void wrapsWideRowsOnlyOnATerminal() {
    Table table = new Table(PLAIN, "NODE", "REASON");
    assertThat(table.row("a", "the disk is full").lines()).contains("a     the disk is full");
    Table narrow = new Table(new Colours(true, 14), "NODE", "STATE", "REASON");
    narrow.row("a", "ok", "the disk is full").row("b", "up", "");
    assertThat(narrow.lines())
        .extracting(line -> line.replaceAll("\u001b\\[[0-9]*m", ""))
        .containsExactly("NODE  STATE", "a     ok", "  the disk is", "  full", "b     up");
  }

  @Test
  void shortensOnlyColumnsThatAllowIt() {
    Table table = new Table(new Colours(false, 30), "ID", "~ACTION", "~ON", "REMARK");
    table.row("0123456789ab", "restart-web-server", "van-2", "no such service here");
    assertThat(table.lines())
        .containsExactly(
            "ID            ACTION     ON",
            "0123456789ab  restart..  van-2",
            "  no such service here");
  }

  @Test
  void aTextDoesNotBeginInAColumnThatIsTooNarrowForIt() {
    Table table = new Table(new Colours(false, 30), "ID", "NODE", "REMARK");
    table.row("0123456789ab", "north-ridge", "It waits for van-1");
    assertThat(table.lines()).endsWith("0123456789ab  north-ridge", "  It waits for van-1");
  }

  @Test
  void aLongReasonContinuesBelowItselfAndKeepsNamesWhole() {
    Table table = new Table(new Colours(false, 40), "NODE", "STATE", "REASON");
    table.row("van-2", "silent", "it was last heard by north-ridge-gateway an hour ago");
    assertThat(table.lines())
        .containsExactly(
            "NODE   STATE   REASON",
            "van-2  silent  it was last heard by",
            "               north-ridge-gateway an",
            "               hour ago");
  }
}
