/** Empty on a system without `/proc`. */
export function allPids(): number[]

/** A file of a process in `/proc`, or an empty text. */
export function readOfProcess(pid: number, file: string): string

/** Whether another process has the temporary folder of a run in its environment. */
export function belongsTo(pid: number, folder: string): boolean

/** Kills the processes of a run, also the nodes and agents that have left its process group. */
export function killProcessesOf(folder: string): void
