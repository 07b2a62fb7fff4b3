package io.echofield.swarmkit.app.settings.explain;

import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.orders.OrderRegistry;
import io.echofield.swarmkit.app.root.RootActions;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.Orders;
import io.echofield.swarmkit.remedy.host.ProgramHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Explains what operators may order on this machine. */
public final class OrderSentences {
  private OrderSentences() {}

  /** Returns a sentence that lists the accepted orders; empty if there are none. */
  public static List<String> of(Settings settings) {
    List<Action> orders = OrderRegistry.read(settings).actions();
    String all = orders.stream().map(OrderSentences::text).collect(Collectors.joining("; "));
    return orders.isEmpty() ? List.of() : List.of("Operators may order: " + all + ".");
  }

  private static String text(Action order) {
    return order.name()
        + order.variable().stream()
            .map(one -> " " + one.kind().allowed())
            .collect(Collectors.joining())
        + (ProgramHandler.isAsRoot(order.fixed()) ? ", as root" : "");
  }

  /** Returns a line for each script that is not run, and each order that lacks root privileges. */
  static List<String> warnings(Settings settings) {
    Orders orders = OrderRegistry.read(settings);
    List<String> lines = new ArrayList<>();
    orders.errorByScript().values().forEach(fault -> lines.add("a script is not run: " + fault));
    for (Action order : orders.actions()) {
      RootActions.unavailableReason(order)
          .ifPresent(why -> lines.add("the order " + order.name() + " will fail: " + why));
    }
    return lines;
  }
}
