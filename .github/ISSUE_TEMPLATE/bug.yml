name: Bug report
description: EchoField does something wrong, or says something that is not true.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: >-
        Do not report a vulnerability here: use **Report a vulnerability** on this repository's **Security** tab, which is private.
        Everything below is public, so remove passwords, tokens, invitation codes and login links from what you paste.
  - type: textarea
    id: happened
    attributes:
      label: What happened, and what did you expect?
    validations:
      required: true
  - type: textarea
    id: steps
    attributes:
      label: How can we repeat it?
      description: The commands with their output, and the machine on which you typed each one.
    validations:
      required: true
  - type: textarea
    id: version
    attributes:
      label: Version
      description: The output of `echofield version`. If several machines are involved, add `echofield node list`.
      render: text
    validations:
      required: true
  - type: input
    id: system
    attributes:
      label: System, installation and links
      placeholder: Debian 12 on arm64, Debian package, embedded broker over a cellular link
    validations:
      required: true
  - type: textarea
    id: diagnostics
    attributes:
      label: Diagnostics
      description: >-
        The output of `echofield doctor` and `echofield status`, and the log from that time (`journalctl -u echofield` for the service).
        If it is about a task, add `echofield why task ID`.
      render: text
