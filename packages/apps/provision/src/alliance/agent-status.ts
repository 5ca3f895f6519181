/**
 * Lets other processes find out, from files in a member's folder, whether its agent and its service are running.
 * @module
 */
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { memberPath, writeMemberFile } from '@bcos-ts/shell/internal/client'

/** The content of `agent/service.status`, in which the agent reports on the service process. */
export interface ServiceStatus {
  readonly agentPid: number
  /**
   * Why the service is down. If absent, the service is running, starting, or waiting for its first use or for the
   * journal.
   */
  readonly problem?: string | undefined
}

function isAgent(pid: number): boolean {
  // Check the command line too, because after a reboot the process id may belong to another program.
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

/**
 * Reads the service's status file. Returns `undefined` if the agent is stopped.
 */
export function readServiceStatus(folder: string): ServiceStatus | undefined {
  try {
    const text = readFileSync(memberPath(folder, 'serviceStatus'), 'utf8')
    const status: ServiceStatus = JSON.parse(text)
    return isAgent(status.agentPid) ? status : undefined
  } catch {
    return undefined
  }
}

/**
 * Writes the service's status file, and never throws. If writing fails, as on a full disk, the file is removed.
 * Commands then try to run the service themselves, and report why that fails.
 */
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
    // On a read-only disk the file cannot be removed. That is harmless: readers ignore it once its agent has ended.
  }
}

/** Whether the agent is running the service or about to start it. If so, no other process should run the service. */
export function isServiceRunByAgent(folder: string): boolean {
  const status = readServiceStatus(folder)
  if (status !== undefined) return status.problem === undefined
  // The agent is still starting if its control file is missing: the start script removes it, and the agent rewrites it.
  return !existsSync(memberPath(folder, 'control')) && hasAgentProcess(folder)
}
