/**
 * The CPU quota of a container or a service on Linux, which `availableParallelism` of Node.js 20 ignores.
 * @module
 */
import { readFileSync } from 'node:fs'

const MOUNT = '/sys/fs/cgroup'

/** The lowest quota of the process's cgroup and of those above it, in whole cores. `Infinity` without one. */
export function quotaCores(read: (path: string) => string = textOf): number {
  let cores = Infinity
  for (const line of read('/proc/self/cgroup').split('\n')) {
    const [, controllers, path = ''] = /^\d+:([^:]*):(\/.*)$/.exec(line) ?? []
    const isVersion2 = controllers === ''
    if (!isVersion2 && controllers?.split(',').includes('cpu') !== true) continue
    // A container may have only its own cgroup, at the top of the mount.
    let folder = isVersion2 ? MOUNT : `${MOUNT}/cpu`
    for (const name of path.replace(/\/$/, '').split('/')) {
      folder += name === '' ? '' : `/${name}`
      const [quota, period] = isVersion2
        ? read(`${folder}/cpu.max`).split(' ')
        : [read(`${folder}/cpu.cfs_quota_us`), read(`${folder}/cpu.cfs_period_us`)]
      // No quota is written as "max" or -1.
      const share = Number(quota) / Number(period)
      if (share > 0) cores = Math.min(cores, Math.ceil(share))
    }
  }
  return cores
}

function textOf(path: string): string {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    // Other systems have no cgroups, and a cgroup without the controller has no such file.
    return ''
  }
}
