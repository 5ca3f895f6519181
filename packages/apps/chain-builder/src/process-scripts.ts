/**
 * Scripts that start and stop a process in the background, for any POSIX shell. They work from any folder and after the
 * files were moved.
 * @module
 */
import { ALLOCATOR } from './process-options.ts'

export const HALF_A_SECOND = 'sleep 0.5 2>/dev/null || sleep 1'

/** The exit code of a start script whose process is running, but not ready yet. */
export const EXIT_STILL_STARTING = 3

/**
 * A shell function that, when run as root, gives root's new files to the owner of the current folder, who could not
 * write them otherwise.
 */
export const KEEP_OWNER = `keep_owner() {
    [ "$(id -u)" = 0 ] || return 0
    owner=$(ls -nd . | awk '$3 != 0 { print $3 ":" $4 }')
    [ -z "$owner" ] || find "$@" -prune -user 0 -links 1 -exec chown -h "$owner" {} +
}`

/** How the scripts name and recognise a process that runs in the background. */
export interface BackgroundProcess {
  /** The process's name in the scripts' messages. The shell expands it, so it may be an expression. */
  readonly name: string
  readonly pidFile: string
  /** A file in the process's folder whose path appears in its command line. The scripts recognise the process by it. */
  readonly file: string
  /**
   * Definitions of the shell functions `find_other` (finds a process that another program started) and `is_starting`.
   * By default both are false.
   */
  readonly functions?: string
}

/**
 * Returns the first lines of a process's scripts. They change to its folder (the script's folder plus `place`), set
 * `name` and `folder`, and define `is_running` and `is_starting`. `is_running` also checks the command line, because
 * after a reboot the process id may belong to another program.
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
  /** Shell lines to run before the process is started. */
  readonly prepare: string
  readonly command: string
  /**
   * A shell condition that is true once the process is ready. It can call `output`, which prints the process's output
   * so far.
   */
  readonly isReady: string
  /** How long the script waits for the process to be ready, unless BCOS_TS_START_SECONDS overrides it. */
  readonly seconds: number
}

/** The text of a script that starts the process, and waits until it is ready. */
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

/** A shell function that reports that the process is still starting, and exits with {@link EXIT_STILL_STARTING}. */
export const STILL_STARTING: string = `still_starting() {
    echo " $name is still starting pid=$pid; run this script again to see whether it is ready"
    newest=$(ls -t log/*.log 2>/dev/null | head -n 1)
    [ -z "$newest" ] || tail -n 3 "$newest"
    exit ${EXIT_STILL_STARTING}
}`

/**
 * Returns a shell loop that waits for a started process. It exits the script if the process is ready or the time is up.
 * The lines after the loop run only if the process has died.
 */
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

/**
 * The line of a stop script that removes a crashed process's pid file, so that `bcos-ts autostart` does not restart it
 * after the stop.
 */
function forgetCrash(pidFile: string): string {
  return `    [ -n "$hidden" ] || rm -f ${pidFile} 2>/dev/null\n`
}

/** Adds the line that removes a crashed process's pid file to a stored stop script that lacks it. */
export function withForgottenCrash(script: string, pidFile: string): string {
  const line = forgetCrash(pidFile)
  return script.includes(line) ? script : script.replace(NOT_RUNNING, () => NOT_RUNNING + line)
}

/**
 * Returns a script that stops a background process and waits for its end. It also removes `leftovers`, the files that
 * the process leaves behind.
 */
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

/** Returns shell lines that export the variables of {@link ALLOCATOR}, unless the user has set them. */
export function allocatorLines(): string {
  return Object.entries(ALLOCATOR)
    .map(([name, value]) => `export ${name}="\${${name}:-${value}}"`)
    .join('\n')
}
