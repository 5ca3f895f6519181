import { expect, it } from 'vitest'
import { quotaCores } from './cpu-quota.ts'

const v1 = (quota: number) => ({
  'cpu/cpu.cfs_quota_us': `${quota}\n`,
  'cpu/cpu.cfs_period_us': '100000\n',
})

it.each<[string, Record<string, string>, number]>([
  ['', {}, Infinity],
  ['0::/\n', { 'cpu.max': 'max 100000\n' }, Infinity],
  ['0::/\n', { 'cpu.max': '250000 100000\n' }, 3],
  ['0::/\n', { 'cpu.max': '10000 100000\n' }, 1],
  ['0::/a/b\n', { 'a/cpu.max': '200000 50000\n', 'a/b/cpu.max': '800000 100000\n' }, 4],
  ['0::/a/b\n', { 'a/cpu.max': 'max 100000\n', 'a/b/cpu.max': '800000 100000\n' }, 8],
  ['4:cpu,cpuacct:/docker/1\n0::/\n', v1(200_000), 2],
  ['4:cpu,cpuacct:/\n', v1(-1), Infinity],
  ['4:cpuset:/\n', v1(200_000), Infinity],
])('finds the quota of %j in %j', (cgroup, files, cores) => {
  const read = (path: string): string =>
    path === '/proc/self/cgroup' ? cgroup : (files[path.replace('/sys/fs/cgroup/', '')] ?? '')
  expect(quotaCores(read)).toBe(cores)
})
