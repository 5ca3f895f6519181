/**
 * One process at a time is the service of a folder. The other processes of its user reach it on a port of the loopback address.
 * @module
 */
import { randomBytes, timingSafeEqual } from 'node:crypto'
import { readFileSync, rmSync } from 'node:fs'
import { errorOf, messageOf, plainErrorOf, utf8 } from '@bcos-ts/common'
import { readBody, sendJson, serveHttp } from '@bcos-ts/secure-link/http'
import { memberPath } from '@bcos-ts/shell/internal'
import type { RunningService, ServiceCall } from './call.ts'
import { ServiceError } from './errors.ts'
import { writeDurably } from './store/files.ts'

const BODY_BYTES_MAX = 2 ** 24
/** Far above the longest wait of a request. */
const DEADLINE_MS = 240_000

/** Offers a service to other processes, until it is closed. */
export async function shareService(
  folder: string,
  service: RunningService,
): Promise<RunningService> {
  const file = memberPath(folder, 'serviceAddress')
  const token = `Bearer ${randomBytes(32).toString('hex')}`
  try {
    const listener = await serveHttp({ host: '127.0.0.1', port: 0 }, async (exchange) => {
      const given = utf8(exchange.request.headers.authorization ?? '')
      if (given.length !== token.length || !timingSafeEqual(given, utf8(token)))
        return sendJson(exchange, 401, {})
      const call: ServiceCall = JSON.parse((await readBody(exchange.request, BODY_BYTES_MAX)) ?? '')
      const answer = await service.answer(call).then(
        (result) => ({ result }),
        (error: unknown) => ({ error: plainErrorOf(error) }),
      )
      return sendJson(exchange, 200, answer)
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
  const post = async (
    call: ServiceCall,
  ): Promise<{ result?: unknown; error?: Parameters<typeof errorOf>[0] }> => {
    const { port, token }: { port: number; token: string } = JSON.parse(
      readFileSync(memberPath(folder, 'serviceAddress'), 'utf8'),
    )
    const response = await fetch(`http://127.0.0.1:${port}/`, {
      method: 'POST',
      headers: { Authorization: token },
      body: JSON.stringify(call),
      redirect: 'manual',
      signal: AbortSignal.timeout(DEADLINE_MS),
    })
    if (!response.ok) throw new Error(`status ${response.status}`)
    return JSON.parse(await response.text())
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
