# Sourced by tools/package: the container image, made of this machine's Java and Debian programs, without a registry or root.
# shellcheck shell=bash

# What jdeps finds in the jars, and what they load by name. java.desktop has java.beans, which the broker needs.
IMAGE_MODULES=java.base,java.desktop,java.logging,java.management,java.naming,java.net.http,java.security.sasl,java.sql,java.xml
IMAGE_MODULES+=,jdk.crypto.cryptoki,jdk.httpserver,jdk.management,jdk.net,jdk.unsupported

# What the launcher and the agent call, and what simple scripts expect.
IMAGE_PROGRAMS=(sh bash basename cat chmod cp cut date df dirname du echo env false find flock grep gzip head id ln ls mkdir mktemp mv
  nice printf prlimit readlink rm rmdir sed setsid sha256sum sleep sort stat stty sync tail tar tee test timeout touch tr true uname wc xargs)

IMAGE_USER=10001

# Prints the folder of the JDK.
image_jdk() {
  local java=${JAVA_HOME:+$JAVA_HOME/bin/java}
  java=$(readlink -f "${java:-$(type -P java)}")
  echo "${java%/bin/java}"
}

# image_programs FOLDER FILE...: copies programs. Names of one file become hard links: some systems have all of coreutils in one.
image_programs() {
  local file inode
  local -A copies=()
  for file in "${@:2}"; do
    inode=$(stat -L -c %d:%i "$file")
    if [[ -n ${copies[$inode]:-} ]]; then ln "${copies[$inode]}" "$1/${file##*/}"; else cp -L "$file" "$1/"; fi
    copies[$inode]=$1/${file##*/}
  done
}

# image_system TREE: Java, the programs, their libraries, and for scanners and lawyers the Debian packages that they are from.
image_system() {
  local tree=$1 jdk file package files=() nss
  jdk=$(image_jdk)
  mkdir -p "$tree"/{etc,opt,usr/{bin,lib,lib64},var/lib/dpkg/status.d}
  for file in bin lib lib64; do ln -s "usr/$file" "$tree/$file"; done
  "$jdk/bin/jlink" --add-modules "$IMAGE_MODULES" --strip-java-debug-attributes --no-header-files --no-man-pages --output "$tree/opt/java"
  # Graphics and sound are never loaded, and would need libraries of their own.
  rm -f "$tree"/opt/java/lib/lib{awt*,fontmanager,freetype,javajpeg,jawt,jsound,lcms,mlib_image,splashscreen}.so
  for file in "${IMAGE_PROGRAMS[@]}"; do
    files+=("$(PATH=/usr/bin:/bin type -P "$file")")
  done
  image_programs "$tree/usr/bin" "${files[@]}"
  # Java and NSS load these by name, for large files. Without them, an agent only needs more CPU time.
  mapfile -t nss < <(dpkg-query -L "libnss3:$(dpkg --print-architecture)" 2>/dev/null | grep -E '/lib(nss3|softokn3|freebl(priv)?3)\.so$')
  while read -r file; do
    files+=("$file")
    install -D "$file" "$tree/usr${file#/usr}"
  done < <({
    ldd "$tree"/usr/bin/* "$tree"/opt/java/lib/{,server/}*.so "${nss[@]}"
    printf ' %s\n' "${nss[@]}"
  } | grep -oP '(?<=\s)/(usr/)?lib\S+' | sort -u)
  cp -r /usr/lib/locale/C.utf8 --parents "$tree"
  # Java has its own time zones; scripts need these.
  if [[ -d /usr/share/zoneinfo ]]; then
    cp -r /usr/share/zoneinfo --parents "$tree"
    rm -rf "$tree"/usr/share/zoneinfo/{right,posix,localtime}
    files+=(/usr/share/zoneinfo/Etc/UTC)
  fi
  cp -L /etc/os-release "$tree/etc/"
  ln -s /opt/java/bin/java "$tree/usr/bin/java"
  # A link and its target may belong to different packages.
  mapfile -t -O "${#files[@]}" files < <(readlink -f "${files[@]}")
  # dpkg knows a file either below /usr or without it.
  files=("${files[@]#/usr}")
  for package in $(dpkg-query -S "${files[@]}" "${files[@]/#//usr}" "$jdk/lib/modules" 2>/dev/null | grep -v '^diversion' | cut -d: -f1 | sort -u); do
    dpkg-query -s "$package" >"$tree/var/lib/dpkg/status.d/$package"
    [[ ! -f /usr/share/doc/$package/copyright ]] || install -Dm644 "/usr/share/doc/$package/copyright" "$tree/usr/share/doc/$package/copyright"
  done
  printf '%s\n' 'root:x:0:0::/:/bin/sh' "echofield:x:$IMAGE_USER:$IMAGE_USER::/var/lib/echofield:/bin/sh" >"$tree/etc/passwd"
  printf '%s\n' 'root:x:0:' "echofield:x:$IMAGE_USER:" >"$tree/etc/group"
  ln -s /var/lib/echofield/tmp "$tree/tmp"
  mkdir -p "$tree/srv/echofield"
  ln -s /var/lib/echofield/collected "$tree/srv/echofield/collected"
}

# image_blob LAYOUT FILE TYPE: moves the file to its place, and prints its descriptor.
image_blob() {
  local sum
  sum=$(sha256sum <"$2" | cut -d' ' -f1)
  printf '{"mediaType":"application/vnd.oci.image.%s","digest":"sha256:%s","size":%s}' "$3" "$sum" "$(stat -c %s "$2")"
  mv "$2" "$1/blobs/sha256/$sum"
}

# image_pack FILE TAG SYSTEM PROGRAM WORK: writes an OCI archive with a layer for each tree, and one for the volume.
# manifest.json is for Docker before version 25.
image_pack() {
  local file=$1 tag=$2 layout=$5/layout volume=$5/volume tree owner layers=() sums=() names=() name config manifest
  mkdir -p "$layout/blobs/sha256" "$volume/var/lib/echofield/tmp"
  for tree in "$3" "$4" "$volume"; do
    settle "$tree"
    if [[ $tree == "$volume" ]]; then owner=("--owner=$IMAGE_USER" "--group=$IMAGE_USER" var/lib/echofield); else owner=(--owner=0 --group=0 .); fi
    tar -C "$tree" --sort=name --numeric-owner --format=gnu -cf "$5/layer" "${owner[@]}"
    sums+=("\"sha256:$(sha256sum <"$5/layer" | cut -d' ' -f1)\"")
    gzip -n "$5/layer"
    layers+=("$(image_blob "$layout" "$5/layer.gz" layer.v1.tar+gzip)")
  done
  local IFS=,
  cat >"$5/config" <<JSON
{"created":"$(date -u -d "@$SOURCE_DATE_EPOCH" +%FT%TZ)","os":"linux","architecture":"$(dpkg --print-architecture | sed 's/^arm[eh].*/arm/; s/i386/386/')",
"config":{"User":"$IMAGE_USER:$IMAGE_USER","Entrypoint":["echofield-container"],"WorkingDir":"/var/lib/echofield",
"Env":["PATH=/usr/local/bin:/usr/bin","HOME=/var/lib/echofield","ECHOFIELD_DATA=/var/lib/echofield/node",
"ECHOFIELD_CONFIG=/var/lib/echofield/config.yaml","LANG=C.UTF-8"],
"Volumes":{"/var/lib/echofield":{}},"ExposedPorts":{"8883/tcp":{}},
"Healthcheck":{"Test":["CMD","echofield-container","alive"],"Interval":30000000000,"Timeout":30000000000,"StartPeriod":900000000000},
"Labels":{"org.opencontainers.image.title":"EchoField SwarmKit","org.opencontainers.image.version":"$tag"}},
"rootfs":{"type":"layers","diff_ids":[${sums[*]}]}}
JSON
  config=$(image_blob "$layout" "$5/config" config.v1+json)
  printf '{"schemaVersion":2,"mediaType":"application/vnd.oci.image.manifest.v1+json","config":%s,"layers":[%s]}' "$config" "${layers[*]}" >"$5/manifest"
  manifest=$(image_blob "$layout" "$5/manifest" manifest.v1+json)
  # containerd stores a name as it is written, and Docker and Kubernetes look for the full one.
  for name in latest "$tag"; do
    names+=("$(printf '%s,"annotations":{"io.containerd.image.name":"docker.io/library/echofield:%s","org.opencontainers.image.ref.name":"%s"}}' \
      "${manifest%\}}" "$name" "$name")")
  done
  printf '{"schemaVersion":2,"manifests":[%s]}' "${names[*]}" >"$layout/index.json"
  printf '{"imageLayoutVersion":"1.0.0"}' >"$layout/oci-layout"
  printf '[{"Config":%s,"RepoTags":["echofield:%s","echofield:latest"],"Layers":[%s]}]' "$config" "$tag" "${layers[*]}" |
    sed -E 's|\{"mediaType":"[^"]*","digest":"sha256:([0-9a-f]*)","size":[0-9]*\}|"blobs/sha256/\1"|g' >"$layout/manifest.json"
  settle "$layout"
  tar -C "$layout" --sort=name --owner=0 --group=0 --numeric-owner --format=gnu -cf "$file" blobs index.json manifest.json oci-layout
}
