/**
 * One process at a time is the service of a folder. The other processes of its user reach it on a port of the loopback address.
 * @module
 */
import { randomBytes } from 'node:crypto'
import { readFileSync, rmSync } from 'node:fs'
import { errorOf, messageOf, type PlainError, plainErrorOf, recordOf } from '@bcos-ts/common'
import { callLoopback } from '@bcos-ts/common/internal/loopback'
import { serveLoopback } from '@bcos-ts/secure-link/internal'
import { memberPath } from '@bcos-ts/shell/internal'
import type { AnyCall, RunningService } from './call.ts'
import { ServiceError } from './errors.ts'
import { writeDurably } from './store/files.ts'

const BODY_BYTES_MAX = 2 ** 24

/** Offers a service to other processes, until it is closed. */
export async function shareService(
  folder: string,
  service: RunningService,
): Promise<RunningService> {
  const file = memberPath(folder, 'serviceAddress')
  const token = `Bearer ${randomBytes(32).toString('hex')}`
  try {
    const listener = await serveLoopback({
      authorization: token,
      bodyBytesMax: BODY_BYTES_MAX,
      refuse: (status) => ({ status, body: {} }),
      answer: (text) =>
        service.answer(JSON.parse(text)).then(
          (result) => ({ status: 200, body: { result } }),
          (error: unknown) => ({ status: 200, body: { error: plainErrorOf(error) } }),
        ),
    })
    const close = async (): Promise<void> => {
      rmSync(file, { force: true })
      await listener.stop()
      await service.close()
    }
    await Promise.resolve()
      .then(() => writeDurably(file, JSON.stringify({ port: listener.port, token })))
      .catch(async (error: unknown) => {
        await listener.stop()
        throw error
      })
    return { answer: (call) => service.answer(call), close }
  } catch (error) {
    await service.close()
    throw error
  }
}

/** The service that another process runs. `onLost` is called before a call fails because that process does not answer. */
export function remoteService(folder: string, onLost: () => void): RunningService {
  const post = async (call: AnyCall): Promise<{ result?: unknown; error?: PlainError }> => {
    const { port, token }: { port: number; token: string } = JSON.parse(
      readFileSync(memberPath(folder, 'serviceAddress'), 'utf8'),
    )
    const target = { url: `http://127.0.0.1:${port}/`, authorization: token }
    const { status, body } = await callLoopback(target, call)
    if (status !== 200) throw new Error(`status ${status}`)
    return recordOf(body)
  }
  return {
    close: async () => {},
    answer: async (call) => {
      const { result, error } = await post(call).catch((cause: unknown) => {
        onLost()
        throw new ServiceError(
          'SERVICE_UNAVAILABLE',
          `another process is the service of ${folder}, and does not answer: ${messageOf(cause)}`,
        )
      })
      if (error === undefined) return result
      throw errorOf(error)
    },
  }
}
