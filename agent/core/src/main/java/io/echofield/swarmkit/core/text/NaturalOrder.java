package io.echofield.swarmkit.core.text;

import java.util.Comparator;

/**
 * Sorts names for display: van-2 before van-10. Do not use it for an order that is stored, or that
 * nodes must agree on, because those are by characters.
 */
public final class NaturalOrder {
  /** Compares names in natural order. Only equal strings compare as equal. */
  public static final Comparator<String> NAMES = NaturalOrder::compare;

  private NaturalOrder() {}

  private static int compare(String one, String other) {
    int i = 0;
    int j = 0;
    while (i < one.length() && j < other.length()) {
      int oneDigits = digits(one, i);
      int otherDigits = digits(other, j);
      if (oneDigits == 0 || otherDigits == 0) {
        int order = one.charAt(i++) - other.charAt(j++);
        if (order != 0) {
          return order;
        }
      } else {
        for (int place = Math.max(oneDigits, otherDigits); place > 0; place--) {
          int order =
              (place > oneDigits ? '0' : one.charAt(i++))
                  - (place > otherDigits ? '0' : other.charAt(j++));
          if (order != 0) {
            return order;
          }
        }
      }
    }
    int rest = (one.length() - i) - (other.length() - j);
    return rest != 0 ? rest : one.compareTo(other);
  }

  private static int digits(String text, int from) {
    int end = from;
    while (end < text.length() && text.charAt(end) >= '0' && text.charAt(end) <= '9') {
      end++;
    }
    return end - from;
  }
}
