/**
 * Scripts that start and stop a process in the background, for any POSIX shell. They work from any folder and after the
 * files were moved.
 * @module
 */
import { ALLOCATOR } from './process-options.ts'

export const HALF_A_SECOND = 'sleep 0.5 2>/dev/null || sleep 1'

/** Of a start script whose process runs, but is not ready yet. */
export const EXIT_STILL_STARTING = 3

/** The shell function that gives files of root to the owner of the current folder, who could not write them otherwise. */
export const KEEP_OWNER = `keep_owner() {
    [ "$(id -u)" = 0 ] || return 0
    owner=$(ls -nd . | awk '$3 != 0 { print $3 ":" $4 }')
    [ -z "$owner" ] || find "$@" -prune -user 0 -links 1 -exec chown -h "$owner" {} +
}`

export interface BackgroundProcess {
  /** Its name in messages, as the shell reads it. */
  readonly name: string
  readonly pidFile: string
  /** A file in its folder that its command line names. */
  readonly file: string
  /** Shell functions that replace find_other and is_starting. */
  readonly functions?: string
}

/**
 * Changes to the folder of the process, which is `place` after that of the script. Sets name, folder and the functions
 * is_running and is_starting. A process id alone proves nothing: after a restart of the machine it may belong to another
 * process, so the command line must name this one.
 */
export function processPrelude(process: BackgroundProcess, place = ''): string {
  const { name, pidFile, file, functions = NO_OTHER_STARTS } = process
  return `cd "$(dirname "$0")${place}" || exit 1
folder=$(pwd -P)
name=${name}

is_own() {
    pid=$(cat ${pidFile} 2>/dev/null) || return 1
    if [ -r "/proc/$pid/cmdline" ]; then
        tr '\\0' ' ' <"/proc/$pid/cmdline"
    else
        ps -p "$pid" -o args=
    fi 2>/dev/null | grep -qF -- "$folder/${file}"
}

${functions}
is_running() {
    is_own || find_other
}
`
}

const NO_OTHER_STARTS = `find_other() { false; }
is_starting() { false; }
`

export interface StartSteps {
  readonly remark: string
  /** Lines before the start. */
  readonly prepare: string
  readonly command: string
  /** Condition of the shell that holds when the process is ready. The function output prints what it has said. */
  readonly isReady: string
  /** How long the script waits for that, unless BCOS_TS_START_SECONDS says otherwise. */
  readonly seconds: number
}

export function startProcessScript(started: BackgroundProcess, steps: StartSteps): string {
  const { remark, prepare, command, isReady, seconds } = steps
  return `#!/bin/sh
# ${remark}
${processPrelude(started)}
${STILL_STARTING}
${KEEP_OWNER}
# Two scripts at once would start two processes, and could keep the id of the one that fails.
if [ -r . ] && command -v flock >/dev/null 2>&1; then
    exec 9<.
    flock -w 10 9 2>/dev/null
fi
if is_running; then
    is_starting && still_starting
    echo " $name runs already pid=$pid"
    exit 0
fi
touch nohup.out
before=$(wc -c <nohup.out)
output() {
    tail -c "+$((before + 1))" nohup.out
}
${prepare}
nohup ${command} >>nohup.out 2>&1 </dev/null 9<&- &
pid=$!
echo $pid >${started.pidFile}
keep_owner nohup.out ${started.pidFile}
is_own || ${HALF_A_SECOND}
pid=$!
exec 9<&-
${waitForStart({ isAlive: 'kill -0 $pid 2>/dev/null', isReady, seconds })}echo " $name did not start; the end of nohup.out:"
output | tail -n 20
exit 1
`
}

/** The shell function that ends a start script whose process needs more time. */
export const STILL_STARTING: string = `still_starting() {
    echo " $name is still starting pid=$pid; run this script again to see whether it is ready"
    newest=$(ls -t log/*.log 2>/dev/null | head -n 1)
    [ -z "$newest" ] || tail -n 3 "$newest"
    exit ${EXIT_STILL_STARTING}
}`

/** A loop that only ends, without ending the script, when the process has gone. */
export function waitForStart({
  isAlive,
  isReady,
  seconds,
}: Pick<StartSteps, 'isReady' | 'seconds'> & { readonly isAlive: string }): string {
  return `tries=$((2 * \${BCOS_TS_START_SECONDS:-${seconds}}))
while { ${HALF_A_SECOND}; } && ${isAlive}; do
    if ${isReady}; then
        echo " $name start successfully pid=$pid"
        exit 0
    fi
    tries=$((tries - 1))
    [ $tries -gt 0 ] || still_starting
done
`
}

const NOT_RUNNING = '    echo " $name does not run"\n'

/** The file of a crashed process goes too, so that `bcos-ts autostart` does not start it after a stop. */
function forgetCrash(pidFile: string): string {
  return `    [ -n "$hidden" ] || rm -f ${pidFile} 2>/dev/null\n`
}

/** The text of a stop script of an earlier release, with the line that removes the file of a crashed process. */
export function withForgottenCrash(script: string, pidFile: string): string {
  const line = forgetCrash(pidFile)
  return script.includes(line) ? script : script.replace(NOT_RUNNING, () => NOT_RUNNING + line)
}

/** `leftovers`: files that the process leaves behind. */
export function stopProcessScript(
  stopped: BackgroundProcess,
  { remark, leftovers = [] }: { readonly remark: string; readonly leftovers?: readonly string[] },
): string {
  return `#!/bin/sh
# ${remark}
${processPrelude(stopped)}
hidden=
if is_own; then
    other=
elif find_other; then
    other="; another program started it, and may start it again"
else
${NOT_RUNNING}${forgetCrash(stopped.pidFile)}    [ -z "$hidden" ] || echo " unless it is the process of another user, pid=$hidden: run this script as that user"
    exit 0
fi
stopped=$pid
if ! kill "$stopped" 2>/dev/null && is_running; then
    echo " $name runs as another user, pid=$stopped: stop it as that user, or with its service manager"
    exit 1
fi
tries=0
while is_running && [ "$pid" = "$stopped" ]; do
    if [ $tries -ge 60 ]; then
        echo " $name does not stop pid=$pid"
        exit 1
    fi
    ${HALF_A_SECOND}
    tries=$((tries + 1))
done
# Another script may have started it again.
is_own || rm -f ${[stopped.pidFile, ...leftovers].join(' ')}
echo " $name stopped$other"
`
}

/** Exports the variables of the allocator, unless the user has set them. */
export function allocatorLines(): string {
  return Object.entries(ALLOCATOR)
    .map(([name, value]) => `export ${name}="\${${name}:-${value}}"`)
    .join('\n')
}
