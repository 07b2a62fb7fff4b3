/** The answers of the calls about membership, which the agent builds and the commands read. */
package io.echofield.swarmkit.app.membership.answers;
