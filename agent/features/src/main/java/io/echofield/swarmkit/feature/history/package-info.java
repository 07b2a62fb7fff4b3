/** What the health of this node and of others was, in bounded files, and how nodes exchange it. */
package io.echofield.swarmkit.feature.history;
