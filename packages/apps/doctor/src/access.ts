import { isBcosError, type Timers } from '@bcos-ts/common'
import type { NodeFiles } from '@bcos-ts/node'
import { portAccess, readIssuerKeys } from '@bcos-ts/node/internal'
import { urlOfNode } from '@bcos-ts/provision/internal/organisation'
import { httpTransport } from '@bcos-ts/sdk'
import { isLoopback } from '@bcos-ts/secure-link/internal'
import { type Finding, ok, warning, wrong } from './finding.ts'
import { say } from './messages.ts'

/** Who can use the JSON-RPC port. Nothing for a port that only this machine reaches and that has no rules. */
export function checkAccess({ config: { rpc } }: Pick<NodeFiles, 'config'>): Finding[] {
  const check = say('accessCheck')
  const {
    http: { host, port },
    access,
    tls,
    trustedProxies,
  } = rpc
  if (access === undefined) {
    const isPrivate = isLoopback(host) && trustedProxies === undefined
    return isPrivate
      ? []
      : [warning(check, say('accessOpen', { host, port }), say('accessOpenRemedy'))]
  }
  if (tls === undefined && !isLoopback(host)) {
    return [warning(check, say('accessPlain', { host, port }), say('accessPlainRemedy'))]
  }
  return [ok(check, say('accessRules', { methods: access.anonymous.methods.join(',') || 'none' }))]
}

/** A node with rules refuses an unknown token. One that was started before they were written ignores it. */
export async function checkRulesInForce(files: NodeFiles): Promise<Finding[]> {
  if (files.config.rpc.access === undefined) return []
  const transport = httpTransport({ url: urlOfNode(files), token: 'unknown', timeoutMs: 5000 })
  try {
    await transport.request('getClientVersion', [])
    return [wrong(say('accessCheck'), say('accessIgnored'), say('accessIgnoredRemedy'))]
  } catch (error) {
    if (!isBcosError(error)) throw error
    return []
  }
}

/** Gets the keys of the issuer of JWT as the node does, if it has one. */
export async function checkIssuer(files: NodeFiles, timers: Timers): Promise<Finding[]> {
  const jwt = portAccess(files, undefined).access?.jwt
  if (jwt === undefined) return []
  const check = say('issuerCheck')
  const rights =
    jwt.methodsClaim === undefined
      ? [
          warning(
            check,
            say('issuerNoClaim', { methods: jwt.methods.join(',') }),
            say('issuerNoClaimRemedy'),
          ),
        ]
      : []
  try {
    const { length: count } = await readIssuerKeys(jwt, timers)
    const keys =
      count === 0
        ? wrong(check, say('issuerNoKeys'), say('issuerRemedy'))
        : ok(check, say('issuerKeys', { count, issuer: jwt.issuer }))
    return [keys, ...rights]
  } catch (error) {
    if (!isBcosError(error)) throw error
    const detail = say('error', { message: error.message, code: error.code })
    return [wrong(check, detail, say('issuerRemedy')), ...rights]
  }
}
