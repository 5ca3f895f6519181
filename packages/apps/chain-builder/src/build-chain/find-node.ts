/**
 * How scripts find the process of a node, whoever has started it: they themselves, a service manager, a container, or
 * the scripts of 2.x through a link named `fisco-bcos`.
 * @module
 */
import type { BackgroundProcess } from '../process-scripts.ts'

/** A grep pattern for the line that a node prints once it serves clients (protocol/files §5). */
export const RUNNING: string = String.raw`is running\.\.\.`

/**
 * An awk program that reads a process's arguments, one per line, and prints its configuration file if the process is a
 * node. The file name alone is not enough, because editors, shells and other bcos-ts commands may name it too.
 */
const CONFIG_OF_ARGUMENTS = String.raw`
    function base(path) { sub(/.*\//, "", path); return path }
    NR == 1 && base($0) ~ /^node(js)?[0-9.-]*$/ { script = 1; next }
    script && /^-/ { skip = /^(-r|--require|--import|--conditions)$/; next }
    skip { skip = 0; next }
    program == "" { program = base($0); is_script = script; script = 0; next }
    wanted { config = $0; wanted = 0; next }
    $0 == "-c" || $0 == "--config" { wanted = 1 }
    /^(--config=|-c.)/ { config = $0; sub(/^(--config=|-c)/, "", config) }
    command == "" { command = $0 }
    END {
        is_ours = program ~ /^(bcos-ts|fisco-bcos)(\.[cm]?js)?$/
        if (command == "start" && config == "" && is_ours) config = "config.ini"
        if (command == "start" ? is_ours || is_script : is_ours && command ~ /^(-c|--config)/) print config
    }`

export const NODE: BackgroundProcess = {
  name: '$(basename "$folder")',
  pidFile: 'node.pid',
  file: 'config.ini',
  functions: String.raw`# Sets pid to a node of this folder that another program has started. Needs /proc.
find_other() {
    for line in $(grep -lE 'start|config|\.ini' /proc/[0-9]*/cmdline 2>/dev/null); do
        process=$(dirname "$line")
        config=$(tr '\0' '\n' 2>/dev/null <"$line" | LC_ALL=C awk '${CONFIG_OF_ARGUMENTS}')
        case $config in
        '') continue ;;
        /*) [ -e "$process/root/." ] && config=$process/root$config ;;
        *)
            # A process that has just ended has no folder either, and no command line any more.
            [ -e "$process/cwd/." ] || ! grep -q . "$line" 2>/dev/null || hidden=$(basename "$process")
            config=$process/cwd/$config
            ;;
        esac
        if [ "$(dirname "$config")" -ef "$folder" ]; then
            pid=$(basename "$process")
            return 0
        fi
    done
    return 1
}

# Only a node that writes to nohup.out says so.
is_starting() {
    { [ ! -d /proc/self ] && is_own; } || [ "/proc/$pid/fd/1" -ef nohup.out ] || return 1
    LC_ALL=C grep -aE 'Initializing\.\.\.|${RUNNING}|exit normally|^error' nohup.out | tail -n 1 | grep -qv '${RUNNING}'
}
`,
}
