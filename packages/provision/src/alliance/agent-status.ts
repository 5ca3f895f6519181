/**
 * What other processes can tell from the folder of a member about its agent, and about the service that the agent runs.
 * @module
 */
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { memberPath, writeMemberFile } from '@bcos-ts/shell/internal/client'

/** `agent/service.status`. */
export interface ServiceStatus {
  readonly agentPid: number
  /** Why the service is down. Without it, the service runs, is starting, or waits for its first use or for the journal. */
  readonly problem?: string | undefined
}

function isAgent(pid: number): boolean {
  // After a restart of the machine, the id may belong to another process.
  if (existsSync('/proc/self'))
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes('settings.json')
  return pid > 0 && process.kill(pid, 0)
}

export function hasAgentProcess(folder: string): boolean {
  try {
    return isAgent(Number(readFileSync(memberPath(folder, 'agentPid'), 'utf8')))
  } catch {
    return false
  }
}

/** `undefined` while the agent is stopped, or is of a release that runs no service. */
export function readServiceStatus(folder: string): ServiceStatus | undefined {
  try {
    const text = readFileSync(memberPath(folder, 'serviceStatus'), 'utf8')
    const status: ServiceStatus = JSON.parse(text)
    return isAgent(status.agentPid) ? status : undefined
  } catch {
    return undefined
  }
}

/** It never throws. On a full disk it leaves no status, so that commands try the service themselves, and report why it fails. */
export function writeServiceStatus(folder: string, status: ServiceStatus): void {
  try {
    writeMemberFile(folder, 'serviceStatus', `${JSON.stringify(status)}\n`)
  } catch {
    removeServiceStatus(folder)
  }
}

export function removeServiceStatus(folder: string): void {
  try {
    rmSync(memberPath(folder, 'serviceStatus'), { force: true })
  } catch {
    // On a read-only disk the file stays. It counts only while its agent runs.
  }
}

/** Whether the agent runs the service or is about to, so that no other process should take it over. */
export function isServiceRunByAgent(folder: string): boolean {
  const status = readServiceStatus(folder)
  if (status !== undefined) return status.problem === undefined
  // The start script removes this file, and the agent writes it when it has started.
  return !existsSync(memberPath(folder, 'control')) && hasAgentProcess(folder)
}
