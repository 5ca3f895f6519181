import { once } from 'node:events'
import { createServer } from 'node:net'
import { expect, it, onTestFinished } from 'vitest'
import { reservePorts } from './ports.ts'

async function listen(port: number): Promise<void> {
  const server = createServer().listen(port, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
}

it('gives ports that can be used, and never the same ones again although they are not in use', async () => {
  const firsts = await Promise.all([63, 63, 63].map(reservePorts))
  const ports = firsts.flatMap((first) => Array.from({ length: 63 }, (_, i) => first + i))
  expect(new Set(ports).size).toBe(3 * 63)
  await Promise.all(ports.map(listen))
})

it('holds the lock of a block where other processes see it', async () => {
  const first = await reservePorts(1)
  await expect(listen(first - 1)).rejects.toMatchObject({ code: 'EADDRINUSE' })
})

it.each([0, 64, 1.5])('refuses %d ports', async (count) => {
  await expect(reservePorts(count)).rejects.toThrow('ask for 1 to 63')
})
