/** The machine and its processes. The processes of the benchmarks have the temporary folder in their environment. */
import { readdirSync, readFileSync } from 'node:fs'
import { availableParallelism, cpus } from 'node:os'

const MS_A_TICK = 10
const SAMPLE_MS = 2000

export function describeMachine(): string {
  const model = cpus()[0]?.model.replaceAll(/\((?:R|TM)\)/g, '') ?? process.arch
  const has = readFileSync('/proc/cpuinfo', 'utf8').includes('avx512ifma') ? 'with' : 'without'
  const version = Number.parseInt(process.versions.node, 10)
  return `The machine has ${availableParallelism()} cores (${model.trim()}, ${has} AVX-512 IFMA), and runs Node.js ${version}.`
}

function read(pid: number, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8')
  } catch {
    // The process has ended, or belongs to another user.
    return ''
  }
}

const allPids = (): number[] => readdirSync('/proc').map(Number).filter(Number.isInteger)

const isBenchmark = (pid: number, folder: string): boolean =>
  read(pid, 'environ').includes(`FIGURES_FILE=${folder}/`)

/** Also finds the nodes and agents that have left the process group of their benchmark. */
export function killBenchmarks(folder: string): void {
  const find = () => allPids().find((pid) => isBenchmark(pid, folder))
  for (let pid = find(); pid !== undefined; pid = find()) {
    try {
      process.kill(pid, 'SIGKILL')
    } catch {
      // The process has just ended.
    }
  }
}

/** Starts to count the processor time of other programs. The returned function stops, and returns that time in ms. */
export function watchOtherPrograms(folder: string): () => number {
  const ticksByPid = new Map<number, number>()
  const sample = (): number => {
    for (const pid of allPids()) {
      // Threads of the kernel and ended processes have no command line.
      if (pid === process.pid || isBenchmark(pid, folder) || read(pid, 'cmdline') === '') continue
      const [user, system] = read(pid, 'stat').split(') ').at(-1)!.split(' ').slice(11)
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
