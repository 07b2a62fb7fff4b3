# Sourced by chosen.sh: lets a user with sudo run the tests that need root.
# shellcheck shell=bash

# again_as_root ARGUMENT...: runs tools/check again through sudo, with this user's JDK and Maven folder, and exits with
# its status. The whole check becomes root, because the tests own, signal and delete what root's processes leave.
again_as_root() {
  as_root true || fail 'some of these tests need root: run them as root, or allow sudo without a password' 77
  say 'some of these tests need root; continuing through sudo'
  trap give_files_back EXIT
  # The program changes its advice for SUDO_USER. Git needs SUDO_UID, to trust this user's checkout.
  sudo -n --preserve-env env -u SUDO_USER -u TMPDIR -u XDG_RUNTIME_DIR -u XDG_CACHE_HOME -u XDG_CONFIG_HOME \
    HOME=~root USER=root LOGNAME=root PATH="$PATH" MAVEN_OPTS="-Duser.home=$HOME ${MAVEN_OPTS:-}" tools/check "$@"
  exit
}

# Otherwise the user's next build could not replace what root has built or downloaded.
give_files_back() {
  local folder
  for folder in ~/.m2 target */target {agent,tools}/*/target; do
    if [[ -d $folder ]]; then as_root chown -RH --no-dereference --from=root "$EUID:$(id -g)" "$folder"; fi
  done
}
