# An image on Debian, for another CPU type or with further programs. Its context is the folder that tools/package wrote:
#
#   docker build -t echofield tools/target/packages
ARG BASE=debian:13-slim
FROM $BASE

RUN apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends openjdk-25-jre-headless iputils-ping tzdata \
    && rm -rf /var/lib/apt/lists/*

ADD echofield-[0-9]*.tar.gz echofield-broker-*.tar.gz /opt/
RUN mv /opt/echofield-* /opt/echofield \
    && ln -s /opt/echofield/bin/echofield /opt/echofield/share/container/echofield-container /usr/bin/ \
    && useradd --uid 10001 --home-dir /var/lib/echofield --shell /usr/sbin/nologin echofield \
    && install -d -o echofield -g echofield /var/lib/echofield /var/lib/echofield/tmp \
    && mkdir -p /srv/echofield && ln -s /var/lib/echofield/collected /srv/echofield/collected \
    && rm -rf /tmp && ln -s /var/lib/echofield/tmp /tmp

USER 10001:10001
ENV HOME=/var/lib/echofield ECHOFIELD_DATA=/var/lib/echofield/node ECHOFIELD_CONFIG=/var/lib/echofield/config.yaml LANG=C.UTF-8
WORKDIR /var/lib/echofield
VOLUME /var/lib/echofield
EXPOSE 8883
HEALTHCHECK --interval=30s --timeout=30s --start-period=15m CMD ["echofield-container", "alive"]
ENTRYPOINT ["echofield-container"]
