/**
 * Generates the start, stop and helper scripts of nodes, for any POSIX shell (protocol/files §11). They work from any
 * current folder, and after the chain's folder was moved.
 * @module
 */
import { YOUNG_ROOM } from '../process-options.ts'
import {
  allocatorLines,
  EXIT_STILL_STARTING,
  HALF_A_SECOND,
  KEEP_OWNER,
  processPrelude,
  startProcessScript,
  stopProcessScript,
} from '../process-scripts.ts'
import { containerPrelude, startContainerScript, stopContainerScript } from './containers.ts'
import { NODE, RUNNING } from './find-node.ts'
import { type PlannedFile, programFile, within } from './planned-file.ts'

/** The name of the script through which the other scripts start the command. */
export const LAUNCHER = 'bcos-ts'

/** A shell function that prints `config.ini` without Windows line ends and without the zero bytes of UTF-16. */
const CONFIG_TEXT = String.raw`export LC_ALL=C
config_text() {
    tr -d '\r\000' <config.ini
}`

/** Quotes a word for the shell. */
export function quote(word: string): string {
  return `'${word.replaceAll("'", String.raw`'\''`)}'`
}

/**
 * Returns the launcher, the script `bcos-ts` in a host's folder. It is the only file that contains the program's path.
 */
export function launcherScript(command: readonly string[]): string {
  return `#!/bin/sh
# Calls bcos-ts: the program that BCOS_TS names, else the one that has last started a node here, else one on the PATH.
if [ -n "$BCOS_TS" ]; then
    exec "$BCOS_TS" "$@"
fi
${launcherCall(command)}`
}

/** Returns the part of the launcher that runs `command`, with fallbacks in case its files have moved. */
export function launcherCall(command: readonly string[]): string {
  return `missing=
for part in ${command.map(quote).join(' ')}; do
    case $part in
    /*) [ -f "$part" ] || missing=$part ;;
    esac
done
if [ -z "$missing" ]; then
    exec ${command.map(quote).join(' ')} "$@"
fi
${withOtherNodeJs(command)}if command -v bcos-ts >/dev/null 2>&1; then
    exec bcos-ts "$@"
fi
echo "bcos-ts is not found, $missing is missing: install it on this host, or name it in BCOS_TS" >&2
exit 127
`
}

/**
 * Returns the launcher's fallback for when an upgrade has removed the original Node.js. It tries other versions beside
 * that one, where version managers install them, and then `node` on the PATH.
 */
function withOtherNodeJs([node = '', main = '', ...rest]: readonly string[]): string {
  if (!node.startsWith('/') || !main.startsWith('/') || rest.length > 0) return ''
  const onPath = `if [ -f ${quote(main)} ] && node ${quote(main)} --version >/dev/null 2>&1; then
    exec node ${quote(main)} "$@"
fi
`
  const [, home, stem = '', inner = ''] = /^((.*[/v-])\d+\.\d+\.\d+[^/]*)(\/.*)$/.exec(node) ?? []
  if (home === undefined) return onPath
  const file = main.startsWith(`${home}/`)
    ? `"$home"${quote(main.slice(home.length))}`
    : quote(main)
  const call = `"$home"${quote(inner)} ${file}`
  return `found=
for home in ${quote(stem)}[0-9]*; do
    ${call} --version >/dev/null 2>&1 && found=$home
done
home=$found
[ -z "$home" ] || exec ${call} "$@"
${onPath}`
}

/**
 * Plans the scripts of a node. `launcher` is the launcher's path from the node's folder, or `undefined` for a node in a
 * container.
 */
export function nodeScripts(launcher: string | undefined): readonly PlannedFile[] {
  const inContainer = launcher === undefined
  const prelude = inContainer ? containerPrelude('/..') : processPrelude(NODE, '/..')
  return [
    programFile('start.sh', inContainer ? startContainerScript() : startScript(launcher)),
    programFile('stop.sh', inContainer ? stopContainerScript() : stopScript()),
    ...within('scripts', [
      programFile('load_new_groups.sh', loadNewGroupsScript(prelude)),
      programFile('reload_whitelist.sh', reloadWhitelistScript(prelude)),
      programFile('reload_sdk_allowlist.sh', reloadSdkAllowlistScript(prelude)),
      programFile('monitor.sh', monitorScript(prelude)),
    ]),
  ]
}

/** Plans `start_all.sh` and `stop_all.sh` for a host's folder. */
export function hostScripts(): readonly PlannedFile[] {
  return [
    programFile('start_all.sh', allScript('start')),
    programFile('stop_all.sh', allScript('stop')),
  ]
}

/** The shell lines that set a node's memory options. They match `nodeEnvironment` in `process-options.ts`. */
function environmentLines(): string {
  return `export NODE_OPTIONS="${YOUNG_ROOM} $NODE_OPTIONS"\n${allocatorLines()}`
}

function startScript(launcher: string): string {
  return startProcessScript(NODE, {
    remark: 'Starts this node in the background; does nothing when it runs already.',
    prepare: environmentLines(),
    command: `${launcher} start -c "$folder/config.ini"`,
    isReady: `output | grep -q '${RUNNING}'`,
    seconds: 30,
  })
}

function stopScript(): string {
  return stopProcessScript(NODE, { remark: 'Stops this node and waits until it has gone.' })
}

/**
 * Returns the `start_all.sh` of an alliance member. It calls `bcos-ts run`, and starts the processes itself if the
 * release lacks that command.
 */
export function startMemberScript(): string {
  return allScript(
    'start',
    `./${LAUNCHER} run --background .
code=$?
[ $code = 2 ] || exit $code
echo " this release refuses that command, so the script starts the processes itself"
`,
  )
}

/** `start_all.sh` and `stop_all.sh`: run the same script of every node in parallel. */
function allScript(verb: 'start' | 'stop', first = ''): string {
  return `#!/bin/sh
# Runs ${verb}.sh of every node in this folder, all at once.
cd "$(dirname "$0")" || exit 1
${first}ids=
for script in */${verb}.sh; do
    sh "$script" &
    ids="$ids $!"
done
code=0
for id in $ids; do
    wait "$id"
    case $? in
    0) ;;
    ${EXIT_STILL_STARTING}) [ $code = 1 ] || code=${EXIT_STILL_STARTING} ;;
    *) code=1 ;;
    esac
done
exit $code
`
}

/**
 * Returns a script that creates a signal file for a running node (protocol/files §6), and waits until the node has
 * removed it.
 */
function signalScript(
  prelude: string,
  {
    remark,
    file,
    done,
    check = '',
  }: {
    readonly remark: string
    readonly file: string
    readonly done: string
    readonly check?: string
  },
): string {
  return `#!/bin/sh
# ${remark}
${prelude}
${check}# A node whose process cannot be seen from here takes the file too.
tries_max=4
problem='does not run: it will read its files when it starts'
if is_running; then
    tries_max=20
    problem='did not react: it may be still starting; its log says more'
    is_starting && problem='is still starting: run this script again when it is ready'
fi
touch ${file} || exit 1
tries=0
while [ -e ${file} ]; do
    if [ $tries -ge $tries_max ]; then
        rm -f ${file}
        echo " $name $problem"
        exit 1
    fi
    ${HALF_A_SECOND}
    tries=$((tries + 1))
done
echo " $name ${done}"
`
}

function loadNewGroupsScript(prelude: string): string {
  return signalScript(prelude, {
    remark: 'Makes the running node load group.N.genesis files that are new in conf.',
    file: 'config.ini.append_group',
    done: 'is loading new groups; see its log',
  })
}

function reloadWhitelistScript(prelude: string): string {
  return signalScript(prelude, {
    remark:
      'Makes the running node read certificate_whitelist and certificate_blacklist of config.ini again.',
    file: 'config.ini.reset_certificate_whitelist',
    done: 'has read the lists of nodes; see its log',
    check: `${CONFIG_TEXT}
bad=$(config_text | grep -E '^[[:space:]]*(cal|crl)\\.' | grep -Ev '^[^=]*=[[:space:]]*([0-9A-Fa-f]{128})?[[:space:]]*$')
if [ -n "$bad" ]; then
    echo " not a node id of 128 hexadecimal digits in config.ini:"
    echo "$bad"
    exit 1
fi
`,
  })
}

function reloadSdkAllowlistScript(prelude: string): string {
  return signalScript(prelude, {
    remark: 'Makes the running node read sdk_allowlist of all conf/group.N.ini files again.',
    file: 'config.ini.reset_allowlist',
    done: 'has read the allow lists of SDKs; see its log',
  })
}

function monitorScript(prelude: string): string {
  return `#!/bin/sh
# For cron, once a minute: starts the node when it has gone, and says so when a group stands still. A group that
# works moves its block number or, when it has nothing to do, its view. Needs curl to ask for them.
${prelude}
${KEEP_OWNER}
alarm() {
    echo "[$(date '+%Y-%m-%d %H:%M:%S')] $name: $1"
}

if ! is_running; then
    alarm "is not running, is started"
    sh ./start.sh
    exit
fi
if is_starting; then
    alarm "is still starting"
    exit 0
fi
command -v curl >/dev/null 2>&1 || exit 0

${CONFIG_TEXT}
setting() {
    config_text | tr -d ' \\t' | sed -n "s/^$1=//p" | head -n 1
}

case $(setting jsonrpc_listen_ip) in
'' | 0.0.0.0) host=127.0.0.1 ;;
:: | ::1 | '[::]') host='[::1]' ;;
'['*) host=$(setting jsonrpc_listen_ip) ;;
*:*) host="[$(setting jsonrpc_listen_ip)]" ;;
*) host=$(setting jsonrpc_listen_ip) ;;
esac
url="http://$host:$(setting jsonrpc_listen_port)"

# Prints the result of a method for a group.
ask() {
    body="{\\"jsonrpc\\":\\"2.0\\",\\"id\\":1,\\"method\\":\\"$1\\",\\"params\\":[$2]}"
    # A token among the arguments would be in the list of processes.
    sed 's/.*/header = "Authorization: Bearer &"/' local.token 2>/dev/null |
        curl -K - -s -m 10 -H 'Content-Type: application/json' -d "$body" "$url" |
        sed -n 's/.*"result" *: *"\\(0x[0-9a-f]*\\)".*/\\1/p'
}

for genesis in conf/group.*.genesis; do
    group=\${genesis#conf/group.}
    group=\${group%.genesis}
    last=scripts/.monitor.$group
    now="$(ask getBlockNumber "$group") $(ask getPbftView "$group")"
    if [ "$now" = ' ' ]; then
        alarm "group $group does not answer at $url"
    elif [ "$now" = "$(cat "$last" 2>/dev/null)" ]; then
        alarm "group $group has no new block since block and view $now"
    fi
    echo "$now" >"$last"
    keep_owner "$last"
done
`
}
