node_id: pump-1
data_dir: watched
health:
  interval: 1s
remediation:
  rules:
    - {when: flow_lpm > 40 for 2 cycles, do: read-meter}
