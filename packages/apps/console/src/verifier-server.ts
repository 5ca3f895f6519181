/**
 * The part of Etherscan's interface with which Foundry and Hardhat verify a contract. It listens on loopback, under a
 * secret path, because each request can make the console's account sign.
 * @module
 */
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { createServer, type IncomingMessage } from 'node:http'
import { LruMap, messageOf, parseJsonText, recordOf } from '@bcos-ts/common/internal'
import { type PublishedSource, sourceOfBuildInfo } from '@bcos-ts/solidity'
import { ConsoleStateError } from './errors.ts'

const HOST = '127.0.0.1'
const BODY_BYTES_MAX = 16 * 1024 * 1024
const RESULTS_KEPT = 1000

/** Compares a source with the code at an address, and publishes it. Throws the reason why not. */
export type Publish = (address: string, source: PublishedSource) => Promise<void>

type Answer = Readonly<{ status: '0' | '1'; message: string; result: unknown }>

const yes = (result: unknown): Answer => ({ status: '1', message: 'OK', result })
const no = (result: string): Answer => ({ status: '0', message: 'NOTOK', result })

/** Throws `CONSOLE_STATE` when the port is in use. */
export async function serveVerifier(
  port: number,
  publish: Publish,
): Promise<{ readonly url: string; readonly stop: () => void }> {
  const path = `/${randomBytes(16).toString('hex')}/api`
  const answer = verifier(publish)
  const server = createServer((request, response) => {
    const send = (status: number, body: Answer): void =>
      void response
        .writeHead(status, { 'content-type': 'application/json' })
        .end(JSON.stringify(body))
    if (request.url?.startsWith(path) !== true)
      return send(404, no('use the whole address that the console has printed'))
    void fieldsOf(request)
      .then(answer)
      .catch((error: unknown) => no(messageOf(error)))
      .then((body) => send(200, body))
  })
  await once(server.listen(port, HOST), 'listening').catch((error: unknown) => {
    throw new ConsoleStateError(`port ${port}`, `${messageOf(error)}; name another one`)
  })
  return {
    url: `http://${HOST}:${Number(recordOf(server.address())['port'])}${path}`,
    stop: () => server.close().closeAllConnections(),
  }
}

async function fieldsOf(request: IncomingMessage): Promise<URLSearchParams> {
  let body = ''
  for await (const piece of request.setEncoding('utf8'))
    if (body.length <= BODY_BYTES_MAX) body += String(piece)
  if (body.length > BODY_BYTES_MAX)
    throw new ConsoleStateError('the request', 'it has more than 16 MiB')
  return new URLSearchParams(`${body}&${request.url?.split('?')[1] ?? ''}`)
}

/** Tools match these texts. No contract counts as verified in advance, because a registration is only a claim. */
function verifier(publish: Publish): (fields: URLSearchParams) => Answer | Promise<Answer> {
  const results = new LruMap<string, Answer>(RESULTS_KEPT)
  let turn: Promise<unknown> = Promise.resolve()
  // A failure is the answer to the submission, so tools show it also when they do not ask for the status.
  const submit = async (fields: URLSearchParams): Promise<Answer> => {
    const done = turn.then(() => publish(fields.get('contractaddress') ?? '', sourceOf(fields)))
    turn = done.catch(() => {})
    await done
    const id = randomBytes(25).toString('hex')
    results.set(id, yes('Pass - Verified'))
    return yes(id)
  }
  return (fields) => {
    switch (fields.get('action') ?? '') {
      case 'getabi':
        return no('Contract source code not verified')
      case 'getsourcecode':
        return yes([{ SourceCode: '', ABI: 'Contract source code not verified' }])
      case 'verifysourcecode':
        return submit(fields)
      case 'checkverifystatus':
        return results.get(fields.get('guid') ?? '') ?? no('Unknown UID')
      default:
        return no(
          'this server only verifies sources, in the form of Etherscan: use --verifier custom',
        )
    }
  }
}

function sourceOf(fields: URLSearchParams): PublishedSource {
  if (fields.get('codeformat') !== 'solidity-standard-json-input') {
    throw new ConsoleStateError(
      'the source',
      "it must be Solidity's standard JSON: do not use --flatten",
    )
  }
  const [solcVersion] = /\d+\.\d+\.\d+/.exec(fields.get('compilerversion') ?? '') ?? []
  const input = parseJsonText(fields.get('sourceCode') ?? '')
  return sourceOfBuildInfo(JSON.stringify({ solcVersion, input }), fields.get('contractname') ?? '')
}
