/**
 * Runs the service on this thread, and offers it to the other processes of its user.
 * @module
 */
import { randomBytes } from 'node:crypto'
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { plainErrorOf } from '@bcos-ts/common/internal'
import { serveLoopback } from '@bcos-ts/secure-link/internal'
import { memberPath } from '@bcos-ts/shell/internal'
import type { RunningService } from './call.ts'
import { Connection } from './chain/connection.ts'
import type { ServiceInit } from './host.ts'
import { Service } from './service.ts'
import { writeDurably } from './store/files.ts'

const BODY_BYTES_MAX = 2 ** 24

/**
 * Runs the service on this thread, or resolves with `undefined` while another process runs it. The caller must close the service
 * after `onFailure`.
 */
export async function openHere(
  init: ServiceInit,
  onFailure: () => void,
): Promise<RunningService | undefined> {
  const connection = new Connection(init, 'websocket')
  let shared: RunningService | undefined
  try {
    const service = await Service.open(connection, onFailure)
    shared = service && (await shareService(init.folder, service))
    return shared
  } finally {
    if (shared === undefined) await connection.close()
  }
}

/** Serves a service on the loopback port until it is closed. If the port cannot be set up, this closes the service and throws. */
export async function shareService(
  folder: string,
  service: RunningService,
): Promise<RunningService> {
  const file = memberPath(folder, 'serviceAddress')
  const token = `Bearer ${randomBytes(32).toString('hex')}`
  const answerLine = async (text: string): Promise<object> => {
    try {
      return { result: await service.answer(JSON.parse(text)) }
    } catch (error) {
      return { error: plainErrorOf(error) }
    }
  }
  let listener: Awaited<ReturnType<typeof serveLoopback>> | undefined
  const stop = async (): Promise<void> => {
    await listener?.stop()
    await service.close()
  }
  try {
    listener = await serveLoopback({
      authorization: token,
      bodyBytesMax: BODY_BYTES_MAX,
      refuse: (status) => ({ status, body: {} }),
      answer: async (text) => ({ status: 200, body: await answerLine(text) }),
      answerLine,
    })
    const address = JSON.stringify({ port: listener.port, token })
    const close = async (): Promise<void> => {
      try {
        // Remove the file with the service's port only if it still has this process's port. If the journal was moved away,
        // another process may have started a service and overwritten the file.
        if (existsSync(file) && readFileSync(file, 'utf8') === address) rmSync(file)
      } finally {
        await stop()
      }
    }
    writeDurably(file, address)
    return { answer: (call) => service.answer(call), close }
  } catch (error) {
    await stop()
    throw error
  }
}
