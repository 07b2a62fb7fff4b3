/** Answers calls about tasks, and explains their states. */
package io.echofield.swarmkit.api.task;
