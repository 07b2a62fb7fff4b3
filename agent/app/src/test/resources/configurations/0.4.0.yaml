# Files that `config check` of 0.4.0 accepts, most of them from its manual. Never change them.
# README.md
collect:
  - {folder: /srv/echofield/camera, delete: when-full}
health:
  checks:
    service: {nginx: running}
remediation:
  rules:
    - {when: nginx down, do: {restart: nginx}}
---
# docs/reference/settings.md
links:
  - {name: mast, mqtt: "mqtt://192.0.2.7:1883"}
  - {name: hq, http: "https://hq.example.org/echofield"}
  - {name: drop, files: /srv/swarm_sync}
  - {name: radio, meshtastic: usb}
---
# docs/reference/settings.md
health:
  checks:
    memory: {degraded: 85, critical: 95}
    service:
      web: {name: nginx, url: "http://127.0.0.1/", after: db}
      db: "tcp://127.0.0.1:5432"
---
# docs/reference/settings.md
health:
  checks:
    mqtt:
      tank: sensors/tank within 10m
      fridge_c:
        topic: zigbee2mqtt/fridge
        field: temperature
        within: 2h
        critical: [below 2, above 8]
        broker: mqtt://127.0.0.1
---
# docs/reference/settings.md
remediation:
  actions:
    reset-modem:
      handler: command
      command: /usr/local/sbin/reset-modem {port}
      port: {one_of: [ttyUSB0, ttyUSB2], default: ttyUSB2}
      help: switches the modem off and on
---
# docs/reference/settings.md
collect:
  - {name: camera, folder: /srv/echofield/camera, delete: when-full}
  - {topics: [sensors/#]}
---
# docs/addresses-and-keys.md
broker: {enabled: true, bind: 0.0.0.0}
---
# docs/alerts.md
notices: {to: "file:/etc/echofield/alerts"}
---
# docs/alerts.md
notices:
  to: file:/etc/echofield/alerts
  alive: "https://uptime.example.org/api/push/KEY?status=up&msg=OK&ping="
---
# docs/alerts.md
notices:
  to:
    # Gotify
    - webhook: file:/etc/echofield/gotify         # https://gotify.example.org/message?token=TOKEN
      template: '{"title": "{node}", "message": "{text}", "priority": 8}'
    # Matrix
    - webhook: file:/etc/echofield/matrix         # https://matrix.example.org/_matrix/client/v3/rooms/!ROOM:example.org/send/m.room.message/{id}
      method: PUT
      headers:
        Authorization: file:/etc/echofield/login  # Bearer TOKEN
      template: '{"msgtype": "m.text", "body": "{text}"}'
    # Slack
    - webhook: file:/etc/echofield/slack          # https://hooks.slack.com/services/T0/B0/KEY
      template: '{"text": "{html}", "mrkdwn": false}'
    # Discord
    - webhook: file:/etc/echofield/discord        # https://discord.com/api/webhooks/1234/KEY?wait=true
      template: '{"content": "{markdown}", "allowed_mentions": {"parse": []}}'
    # Teams: the URL of a workflow that posts to a channel when a webhook request is received
    - webhook: file:/etc/echofield/teams          # https://ID.01.environment.api.powerplatform.com:443/powerautomate/automations/direct/workflows/1/triggers/manual/paths/invoke?sp=%2Ftriggers&sig=KEY
      template: >-
        {"type": "message", "attachments": [{"contentType": "application/vnd.microsoft.card.adaptive", "content":
        {"type": "AdaptiveCard", "$schema": "http://adaptivecards.io/schemas/adaptive-card.json", "version": "1.2",
        "body": [{"type": "RichTextBlock", "inlines": [{"type": "TextRun", "text": "{text}"}]}]}}]}
---
# docs/carry.md
collected: {rescue: station-1, discard: station-2 station-3}
---
# docs/collect.md
collect:
  - {name: camera, folder: /srv/echofield/camera, delete: when-full}
---
# docs/collect.md
collected: {folder: /data/field, quota: 20GB}
---
# docs/configuration.md
labels: {site: north}
health: {interval: 1m}
---
# docs/dashboard.md
http: {page: "0.0.0.0:8443"}
---
# docs/dashboard.md
http: {page: "0.0.0.0:8443", url: "https://base.example:8443"}
---
# docs/encryption.md
links:
  - mqtt: mqtts://broker.example.org
    documents: false
---
# docs/healing.md
health:
  checks:
    service: {web: "http://127.0.0.1:8080/health"}
remediation:
  rules:
    - {when: web down for 3 cycles, do: {restart: web}}
---
# docs/integrations.md
http: {port: 8481}
---
# docs/integrations.md
homeassistant: {discovery: true}
---
# docs/integrations.md
tasks: {events: true}
---
# docs/links.md
discovery: {mdns: true}
---
# docs/links.md
http: {links: "0.0.0.0:8480"}
---
# docs/links.md
links:
  - {name: hq, http: "https://hq.example.org:8480", pin: aFxJ1kWvJw0cWm3kTq0pZt7oG5uYb2nS9dRlH4eXyQA}
---
# docs/links.md
links:
  - {name: lte, mqtt: "mqtts://hub.example.org", metered: 50MB a month}      # or: metered: true
---
# docs/links.md
links: [{name: drop, files: /srv/swarm_sync}]
---
# docs/radio.md
links: [{name: radio, meshtastic: usb}]
---
# docs/radio.md
links:
  - {name: radio, mqtt: "mqtt://127.0.0.1:1884", profile: radio, frame_bytes: 200, rate: 1200bps, airtime: 15}
---
# docs/recipes.md
schedules: [{do: process-pictures, cron: "* * * * *"}]
---
# docs/sensors.md
broker: {enabled: true, port: 1883}
collect:
  - {topics: [sensors/#]}
---
# docs/sensors.md
broker: {enabled: true, bind: 0.0.0.0, insecure: true}
collect:
  - {name: devices, topics: [tele/+/SENSOR, well/+/+/state, zigbee2mqtt/+]}
---
# docs/sensors.md
broker: {enabled: true, port: 1883}
health:
  checks:
    mqtt: {tank: sensors/tank within 10m}
---
# docs/sensors.md
health:
  checks:
    mqtt:
      tank: {topic: sensors/tank, within: 10m, degraded: below 20, critical: below 10}
      fridge_c: {topic: zigbee2mqtt/fridge, field: temperature, within: 2h, critical: [below 2, above 8], broker: "mqtt://127.0.0.1"}
remediation:
  rules:
    - {when: tank < 30 for 10m, do: {notify: order water}}
    - {when: fridge_c down, do: {restart: zigbee2mqtt}}
---
# docs/sensors.md
health:
  readings: [tank, ups_battery]       # [] names none
  checks:
    mqtt: {tank: sensors/tank within 10m}
    plugin: {ups: /usr/lib/nagios/plugins/check_ups -H 127.0.0.1 -u main}
---
# docs/shared-settings.md
health:
  checks:
    memory: {degraded: 85, critical: 95}
    service: {web: "http://127.0.0.1:8080/"}
remediation:
  rules:
    - {when: mem > 85% for 10m, do: {notify: memory is low}}
    - {when: web down for 3 cycles, do: {restart: web}}
---
# docs/station.md
presence: 14d
collect:
  - {name: camera, folder: /srv/echofield/camera, delete: when-full, max_wait: 30d}
---
# docs/tutorial.md
notices: {to: "file:/etc/echofield/alerts", alive: "https://hc-ping.com/YOUR-UUID"}
---
# flat keys
node_id: node-a
sync_path: ./swarm_sync
task_store_path: ./data/tasks.json
state_store_path: ./data/state.json
peers: node-b, node-c
---
# keys without an effect
broker: {enabled: true, in_process: true, websocket_port: 0}
discovery: {any_broker: false}
---
# characters that are a mistake elsewhere
labels: {site: "“north”", price: $HOME}
sync_path: /srv/100$/a~b
notices:
  alive: https://example.org/%24ID
  to:
    - smtp://example.org/?from=a@example.org&to=b@example.org&to=c@example.org
    - {webhook: "https://example.org/{incident}", template: '{"text": "{text} costs $5"}'}
remediation:
  actions:
    page: {handler: notify, text: full, webhook: "https://example.org/$MY_HOOK"}
