/** Fits messages into the frames of a link. */
package io.echofield.swarmkit.core.sync.frames;
