/** The machine and its processes. The processes of the benchmarks have the temporary folder in their environment. */
import { readFileSync } from 'node:fs'
import { availableParallelism, cpus } from 'node:os'
import { allPids, belongsTo, readOfProcess } from '../../test-run/processes.mjs'

const MS_A_TICK = 10
const SAMPLE_MS = 2000

export function describeMachine(): string {
  const model = cpus()[0]?.model.replaceAll(/\((?:R|TM)\)/g, '') ?? process.arch
  const has = readFileSync('/proc/cpuinfo', 'utf8').includes('avx512ifma') ? 'with' : 'without'
  const version = Number.parseInt(process.versions.node, 10)
  return `The machine has ${availableParallelism()} cores (${model.trim()}, ${has} AVX-512 IFMA), and runs Node.js ${version}.`
}

/** Starts to count the processor time of other programs. The returned function stops, and returns that time in ms. */
export function watchOtherPrograms(folder: string): () => number {
  const ticksByPid = new Map<number, number>()
  const sample = (): number => {
    for (const pid of allPids()) {
      // Threads of the kernel and ended processes have no command line.
      if (pid === process.pid || belongsTo(pid, folder) || readOfProcess(pid, 'cmdline') === '')
        continue
      const [user, system] = readOfProcess(pid, 'stat').split(') ').at(-1)!.split(' ').slice(11)
      if (system !== undefined) ticksByPid.set(pid, Number(user) + Number(system))
    }
    return MS_A_TICK * [...ticksByPid.values()].reduce((sum, ticks) => sum + ticks, 0)
  }
  const beforeMs = sample()
  const timer = setInterval(sample, SAMPLE_MS).unref()
  return () => {
    clearInterval(timer)
    return sample() - beforeMs
  }
}
