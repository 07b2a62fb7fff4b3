/**
 * Real agents, a real broker and proxies between them, to measure a swarm as a whole. Each is a
 * separate process; everything is in one scratch folder, which is deleted on close.
 */
package io.echofield.swarmkit.tools.field;
