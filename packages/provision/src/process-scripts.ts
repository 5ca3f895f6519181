/**
 * Scripts that start and stop a process in the background, for any POSIX shell. They work from any folder and after the
 * files were moved.
 * @module
 */

export const HALF_A_SECOND = 'sleep 0.5 2>/dev/null || sleep 1'

export interface BackgroundProcess {
  /** Its name in messages, as the shell reads it. */
  readonly name: string
  readonly pidFile: string
  /** A file in its folder that its command line names. */
  readonly file: string
}

/**
 * Changes to the folder of the process, which is `place` after that of the script. Sets name, folder and the function
 * is_running. A process id alone proves nothing: after a restart of the machine it may belong to another process, so the
 * command line must name this one.
 */
export function processPrelude({ name, pidFile, file }: BackgroundProcess, place = ''): string {
  return `cd "$(dirname "$0")${place}" || exit 1
folder=$(pwd -P)
name=${name}

is_running() {
    pid=$(cat ${pidFile} 2>/dev/null) && kill -0 "$pid" 2>/dev/null || return 1
    if [ -r "/proc/$pid/cmdline" ]; then
        tr '\\0' ' ' <"/proc/$pid/cmdline"
    else
        ps -p "$pid" -o args=
    fi 2>/dev/null | grep -qF -- "$folder/${file}"
}
`
}

export interface StartSteps {
  readonly remark: string
  /** Lines before the start. */
  readonly prepare: string
  readonly command: string
  /** Condition of the shell that holds when the process is ready. */
  readonly isReady: string
  /** How many half seconds it may need. */
  readonly triesMax: number
}

export function startProcessScript(started: BackgroundProcess, steps: StartSteps): string {
  const { remark, prepare, command, isReady, triesMax } = steps
  return `#!/bin/sh
# ${remark}
${processPrelude(started)}
if is_running; then
    echo " $name runs already pid=$pid"
    exit 0
fi
${prepare}
nohup ${command} >>nohup.out 2>&1 </dev/null &
echo $! >${started.pidFile}
tries=0
while [ $tries -lt ${triesMax} ]; do
    ${HALF_A_SECOND}
    is_running || kill -0 $! 2>/dev/null || break
    if ${isReady}; then
        echo " $name start successfully pid=$pid"
        exit 0
    fi
    tries=$((tries + 1))
done
echo " $name did not start; the end of nohup.out:"
tail -n 20 nohup.out
exit 1
`
}

/** `leftovers`: files that the process leaves behind. */
export function stopProcessScript(
  stopped: BackgroundProcess,
  { remark, leftovers = [] }: { readonly remark: string; readonly leftovers?: readonly string[] },
): string {
  return `#!/bin/sh
# ${remark}
${processPrelude(stopped)}
if ! is_running; then
    echo " $name does not run"
    exit 0
fi
kill "$pid"
tries=0
while is_running; do
    if [ $tries -ge 60 ]; then
        echo " $name does not stop pid=$pid"
        exit 1
    fi
    ${HALF_A_SECOND}
    tries=$((tries + 1))
done
rm -f ${[stopped.pidFile, ...leftovers].join(' ')}
echo " $name stopped"
`
}
