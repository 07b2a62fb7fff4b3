# A base and two nodes; container.md in the manual has the three commands that start them.
x-node: &node
  image: echofield
  pull_policy: never
  read_only: true
  cap_drop: [ALL]
  restart: unless-stopped
  stop_grace_period: 1m

services:
  base:
    <<: *node
    environment: {ECHOFIELD_NODE: base}
    volumes: ["base:/var/lib/echofield"]
  van-1:
    <<: *node
    environment:
      ECHOFIELD_NODE: van-1
      # By name: the address of a container changes.
      ECHOFIELD_JOIN: ${INVITATION:-} --link mqtts://base --accept scripts
    volumes: ["van-1:/var/lib/echofield"]
  van-2:
    <<: *node
    environment:
      ECHOFIELD_NODE: van-2
      ECHOFIELD_JOIN: ${INVITATION:-} --link mqtts://base --accept scripts
      ECHOFIELD_SETTINGS: |
        labels: {site: north}
    volumes: ["van-2:/var/lib/echofield"]

volumes: {base: {}, van-1: {}, van-2: {}}
