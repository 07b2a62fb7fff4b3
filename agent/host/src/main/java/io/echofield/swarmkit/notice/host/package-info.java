/** The senders: mail, ntfy, Telegram, webhooks, MQTT topics and programs. */
package io.echofield.swarmkit.notice.host;
