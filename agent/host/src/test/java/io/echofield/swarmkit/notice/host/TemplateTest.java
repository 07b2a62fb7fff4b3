package io.echofield.swarmkit.notice.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.notice.host.Template.Format;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TemplateTest {
  private static final Alert NOTICE =
      new Alert(
          "base", "a \"b\" & *c* \\ 5 %", "in/1", Instant.parse("2026-12-21T02:10:00.5Z"), true);

  @Test
  void eachPartIsEscapedForItsPlace() {
    assertThat(Template.fill("{\"a\": \"{text}\"}", Format.JSON, NOTICE))
        .isEqualTo("{\"a\": \"a \\\"b\\\" & *c* \\\\ 5 %\"}");
    assertThat(Template.fill("To=1&Body={text}", Format.URL, NOTICE))
        .isEqualTo("To=1&Body=a%20%22b%22%20%26%20*c*%20%5C%205%20%25");
    assertThat(Template.fill("<t>{text}</t>", Format.MARKUP, NOTICE))
        .isEqualTo("<t>a \"b\" &amp; *c* \\ 5 %</t>");
    assertThat(Template.fill("{node} {time} {none}", Format.PLAIN, NOTICE))
        .isEqualTo("base 2026-12-21T02:10:00Z {none}");
    assertThat(Template.fill("{markdown}", Format.PLAIN, NOTICE))
        .isEqualTo("a \"b\" \\& \\*c\\* \\\\ 5 %");
    assertThat(Template.fill("{html}", Format.JSON, NOTICE))
        .isEqualTo("a \\\"b\\\" &amp; *c* \\\\ 5 %");
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(
      strings = {
        "{{text}}",
        "{{ .Message }}",
        "{{msg}} {text}",
        "${text}",
        "$MESSAGE",
        "$SERVICEOUTPUT$",
        "%message%",
        "%(message)s",
        "{ text }",
        "{TEXT}",
        "{node_name} {text}",
        "{ALERT.MESSAGE}",
        "%7Btext%7D"
      })
  void aPlaceholderOfAnotherToolIsRefusedEverywhere(String foreign) {
    assertThat(Template.bodyError("{\"text\": \"" + foreign + "\"}", "")).isPresent();
    assertThat(Template.bodyError(foreign, "text/plain")).isPresent();
    assertThat(Template.urlError("https://h/send?text=" + foreign)).isPresent();
    assertThat(Template.headerError(foreign)).isPresent();
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"%s", "$1", "{0}", "[ALERT_DESCRIPTION]", "<MESSAGE>"})
  void whatMayBeAPlaceholderIsRefusedIfNothingElseStandsForTheText(String foreign) {
    assertThat(Template.bodyError("{\"text\": \"" + foreign + "\"}", "")).isPresent();
    assertThat(Template.bodyError("{\"text\": \"" + foreign + " {text}\"}", "")).isEmpty();
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(
      strings = {
        "{\"siren\": {\"on\": true}, \"more\": {}}",
        "{\"$schema\": \"s\", \"text\": \"{text} #{incident}\"}",
        "{\"query\": \"mutation { say(words: \\\"{node}\\\") { id } }\"}"
      })
  void whatOnlyResemblesAPlaceholderIsAccepted(String template) {
    assertThat(Template.bodyError(template, "")).isEmpty();
  }

  @Test
  void aTemplateWithoutATypeIsSentAsWhatItLooksLike() {
    assertThat(Template.formatOf("token=1&message={text}", "")).isEqualTo(Format.URL);
    assertThat(Template.formatOf("message={text}", "")).isEqualTo(Format.URL);
    assertThat(Template.formatOf("message={text}", "text/plain")).isEqualTo(Format.PLAIN);
    assertThat(Template.formatOf("node={node}: {text}", "")).isEqualTo(Format.PLAIN);
    assertThat(Template.formatOf("<?xml version=\"1.0\"?><t>{text}</t>", ""))
        .isEqualTo(Format.MARKUP);
  }

  @Test
  void jsonWithinAFormIsEscapedForBoth() {
    Alert quoted = new Alert("base", "\"", "", Instant.EPOCH, false);
    assertThat(Template.fill("payload={\"t\": \"{text}\"}&t={text}", Format.URL, quoted))
        .isEqualTo("payload={\"t\": \"%5C%22\"}&t=%22");
  }

  @Test
  void aUrlLosesItsUserAndKeepsItsForm() {
    assertThat(Template.uri("https://u:p@h:8/a|b/{incident}?t={text}&k=%41", NOTICE))
        .hasToString("https://h:8/a%7Cb/in%2F1?t=a%20%22b%22%20%26%20*c*%20%5C%205%20%25&k=%41");
  }

  @Test
  void theIdStaysWhenANoticeIsSentAgain() {
    Alert later = new Alert(NOTICE.node(), NOTICE.text(), NOTICE.incident(), Instant.EPOCH, true);
    assertThat(Template.id(NOTICE)).isEqualTo(Template.id(NOTICE)).matches("[0-9a-f]{32}");
    assertThat(Template.id(later)).isNotEqualTo(Template.id(NOTICE));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{\"text\": \"{text}\"} | `` | ``",
        "[\"{text}\", 1] | `` | ``",
        "{text} | `` | ``",
        "[base] {text} | `` | ``",
        "{\"text\": {text}} | `` | is not valid JSON",
        "{text: \"{text}\"} | `` | is not valid JSON",
        "{\"text\": \"{text}\"}} | `` | is not valid JSON",
        "{\"a\": 1} {\"b\": 2} | `` | is not valid JSON",
        "a={text} | application/json | is not valid JSON",
        "{text | application/x-www-form-urlencoded | ``",
        "{message} | `` | has an unknown placeholder {message}; use one of {text}, {node}"
      })
  void aMistakeInATemplateIsFound(String template, String type, String fault) {
    assertThat(Template.bodyError(template, type).orElse("")).startsWith(fault);
    assertThat(Template.bodyError(template, type).isEmpty()).isEqualTo(fault.isEmpty());
  }
}
