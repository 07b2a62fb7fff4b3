# Part of the launcher: lets a running agent answer a command, which saves the start of Java. QuickCommand is the other side.
#
#   bash ask-agent.sh BUILD COLUMNS ARGUMENT...     COLUMNS is the terminal's width, or 0 without a terminal
#
# Prints a line with the exit code, the command's output, and the byte 4. In any doubt it prints nothing, and the launcher
# starts Java. It must never choose an agent that AgentChoice would not, or trust a record that RunningAgents would not.
# shellcheck shell=bash
set -euo pipefail
shopt -s nullglob dotglob
export LC_ALL=C
build=$1 columns=$2
shift 2

give_up() { exit 1; }

# Sets $node and $data_dir. The agent declines if its parser finds other values.
read_arguments() {
  local words=() value has_c=
  node='' data_dir=''
  while (($#)); do
    case $1 in
      --*=*) set -- "${1%%=*}" "${1#*=}" "${@:2}" ;;
      -[cnotw]?*) set -- "${1:0:2}" "${1:2}" "${@:2}" ;;
    esac
    value=${2:-}
    case $1 in
      -n | --node-id) node=$value ;;
      --data-dir) data_dir=$value ;;
      -c) has_c=yes ;;
      --config | -h | --help) give_up ;;
      # The launcher's own wait would come on top of a short timeout.
      -t | --timeout) [[ $value =~ ^[1-9][0-9]+s?$ ]] || give_up ;;
      -o | --output) ;;
      *)
        [[ $1 == -* ]] || words+=("$1")
        shift
        continue
        ;;
    esac
    shift 2
  done
  case "${words[*]:-} " in
    'check '*) ;; # Here -c means --critical.
    'status ' | 'node list '* | 'task list '*) [[ -z $has_c ]] || give_up ;;
    *) give_up ;;
  esac
  [[ $data_dir != '~'* ]] || give_up
}

# Sets $text to the content of $1, which must be a regular file of the user with the ID $2.
read_owned() {
  [[ -f $1 && ! -L $1 ]] || give_up
  if (($2 == EUID)); then
    [[ -O $1 ]] || give_up
    text=$(<"$1")
  else
    [[ $(stat -c %u "$1") == "$2" ]] || give_up
    # That user could still replace it with a link to a file that only root may read.
    text=$(dd "if=$1" iflag=nofollow,nonblock bs=16384 count=1)
  fi
}

# Whether the process $1 runs, and started at the clock tick $2 (ProcessMark).
is_alive() {
  local line
  read -r line <"/proc/$1/stat" || return
  local pattern="^[^Z] ([^ ]+ ){18}$2 "
  [[ ${line##*) } =~ $pattern ]]
}

# As AgentRecord writes it, without escaped characters.
record_pattern='^\{"schema":"echofield\.running-agent/1","node":"([a-z0-9-]+)","pid":([0-9]+),"process_start":"[0-9a-f-]+:([0-9]+)",'
record_pattern+='"data_dir":"(/[^"\]*)","http":"([^"]*)","token_file":"(/[^"\]*)","started":"[^"]*"}$'

# Chooses the agent of the record $1, which the user $2 has written, if it runs and the arguments select it.
consider_record() {
  read_owned "$1" "$2"
  [[ $text =~ $record_pattern ]] || give_up
  local name=${BASH_REMATCH[1]} pid=${BASH_REMATCH[2]} tick=${BASH_REMATCH[3]} folder=${BASH_REMATCH[4]}
  local http=${BASH_REMATCH[5]} file=${BASH_REMATCH[6]} folder_owner
  [[ $chosen != "$pid $folder" && ${node:-$name} == "$name" && (-z $data_dir || $data_dir -ef $folder) ]] || return 0
  is_alive "$pid" "$tick" || return 0
  [[ -z $chosen && $http =~ ^127\.0\.0\.1:[0-9]+$ ]] || give_up
  if (($2 != EUID)); then
    # Members of the service's group may be unable to see its data folder.
    folder_owner=$(stat -L -c %u "$folder") || folder_owner=$2
    [[ $folder_owner == "$2" && $file == "$1.token" ]] || give_up
  fi
  chosen="$pid $folder" address=$http token_file=$file token_owner=$2
}

# Reads the records in the folder $1. Only that of the "service" ($2) may belong to another user.
consider_folder() {
  local records=("$1"/*.{json,copy}) record owner_and_mode owner
  [[ $1 == /* ]] || give_up
  ((${#records[@]})) || return 0
  owner_and_mode=$(stat -L -c '%u %a' "$1")
  owner=${owner_and_mode% *}
  (((8#${owner_and_mode#* } & 8#022) == 0)) || give_up
  if ((owner != EUID)); then
    [[ ${2:-} == service ]] || give_up
    # By default, the user's own agent comes first.
    [[ -z $chosen || -n $node$data_dir ]] || return 0
  fi
  for record in "${records[@]}"; do
    if [[ ! -L $record ]]; then consider_record "$record" "$owner"; fi
  done
}

# Sets $address, $token_file and $token_owner.
choose_agent() {
  chosen=
  consider_folder "${HOME:-$(unset HOME && echo ~)}/.local/state/echofield"
  if [[ -d ${XDG_RUNTIME_DIR:-} && -w $XDG_RUNTIME_DIR ]]; then consider_folder "$XDG_RUNTIME_DIR/echofield"; fi
  consider_folder "${ECHOFIELD_RUN:-/run/echofield}" service
  [[ -n $chosen ]] || give_up
}

# Sends the arguments, each with a zero byte after it, and sets $reply to the body of the response.
ask() {
  local joined
  read_owned "$token_file" "$token_owner"
  [[ $text =~ ^[0-9a-f]{64}$ ]] || give_up
  printf -v joined '%s.' "$@"
  exec 3<>"/dev/tcp/${address/://}"
  printf '%s\r\n' 'POST /v1/launcher HTTP/1.0' "Host: $address" "Authorization: Bearer $text" "Content-Length: ${#joined}" '' >&3
  printf '%s\0' "$@" >&3
  reply=$(head -c 300000 <&3)
  [[ $reply == 'HTTP/1.1 200 '* && ${reply:0:1000} == *$'\r\n\r\n'* ]] || give_up
  reply=${reply#*$'\r\n\r\n'}
}

read_arguments "$@"
choose_agent
ask "$build" "${TZ:-}" "$columns" "${NO_COLOR:-}" "$node" "$data_dir" "$@"
# Another user's agent must not control this terminal: only line ends and colours may pass.
controls=$'[^\n\e -~\x80-\xff].|\e([^[]|\\[[0-9]*[^0-9m])|\xc2[\x80-\x9f]'
[[ $reply == *$'\4' && ! $reply =~ $controls ]] || give_up
printf %s "$reply"
