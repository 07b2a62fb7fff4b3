package io.echofield.swarmkit.app.links;

import io.echofield.swarmkit.api.record.MemberAnswer;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The detail field of a member's answer to a list of shared addresses (S-5).
 *
 * @param pins the pins of the keys that the member's broker or hub serves, its own key first
 * @param keepsEarlier whether the member still keeps an address from an earlier list
 */
record AddressAnswer(List<String> pins, boolean keepsEarlier) {
  private static final String PIN = "pin=";
  private static final String KEEPS_EARLIER = "keeps-earlier";
  private static final int PINS_MAX = 8;

  static AddressAnswer of(MemberAnswer answer) {
    List<String> words = List.of(answer.detail().split(" ", -1));
    return new AddressAnswer(
        words.stream()
            .filter(word -> word.matches(PIN + "[A-Za-z0-9_-]{43}"))
            .map(word -> word.substring(PIN.length()))
            .limit(PINS_MAX)
            .toList(),
        words.contains(KEEPS_EARLIER));
  }

  String detail() {
    return Stream.concat(
            pins.stream().limit(PINS_MAX).map(pin -> PIN + pin),
            keepsEarlier ? Stream.of(KEEPS_EARLIER) : Stream.empty())
        .collect(Collectors.joining(" "));
  }
}
