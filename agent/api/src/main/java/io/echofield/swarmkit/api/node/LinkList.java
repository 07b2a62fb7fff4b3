package io.echofield.swarmkit.api.node;

import java.util.List;

/** The answer of {@code link.list}. */
public record LinkList(List<LinkRow> links) {}
