package io.echofield.swarmkit.app;

import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.Orders;
import java.nio.file.Path;
import java.util.List;

/**
 * What the machine's own file says about {@link Orders}.
 *
 * @param accepted the value of {@code accept.orders}
 * @param actions {@code restart}, {@code reboot} and shared scripts, as far as they are accepted
 * @param installed whether the file is in {@code /etc/echofield}
 */
public record OrderSetting(boolean accepted, List<Action> actions, boolean installed) {
  /** Only the scripts in the data folder. */
  public static final OrderSetting USUAL = new OrderSetting(false, List.of(), false);

  public OrderSetting {
    actions = List.copyOf(actions);
  }

  /** Returns the folder with the scripts of a node that has this data folder. */
  public Path scripts(Path dataDir) {
    Path system = Path.of(Orders.FOLDER);
    return installed ? system : dataDir.resolve(system.getFileName());
  }
}
