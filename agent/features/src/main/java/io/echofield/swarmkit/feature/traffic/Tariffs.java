package io.echofield.swarmkit.feature.traffic;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.Tariff;
import java.util.Map;

/** The tariffs of the configured links that are metered. */
public record Tariffs(Map<LinkName, Tariff> byLink) {}
