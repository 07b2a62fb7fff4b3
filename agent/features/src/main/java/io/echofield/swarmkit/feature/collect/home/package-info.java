/** What the base has of each source: the count of its folder, and what follows from that. */
package io.echofield.swarmkit.feature.collect.home;
