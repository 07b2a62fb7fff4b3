/** The ways to people: mail, ntfy, Telegram, webhooks, MQTT topics and programs. */
package io.echofield.swarmkit.notice.host;
