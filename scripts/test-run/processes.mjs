// The processes of this machine, as Linux shows them. This file is JavaScript, because `npm test` starts before the installation.
import { existsSync, readdirSync, readFileSync } from 'node:fs'

export const allPids = () =>
  existsSync('/proc') ? readdirSync('/proc').map(Number).filter(Number.isInteger) : []

export function readOfProcess(pid, file) {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8')
  } catch {
    // The process has ended, or belongs to another user.
    return ''
  }
}

export const belongsTo = (pid, folder) =>
  pid !== process.pid && readOfProcess(pid, 'environ').includes(`=${folder}`)

export function killProcessesOf(folder) {
  const find = () => allPids().find((pid) => belongsTo(pid, folder))
  for (let pid = find(); pid !== undefined; pid = find()) {
    try {
      process.kill(pid, 'SIGKILL')
    } catch {
      // The process has just ended.
    }
  }
}
