/**
 * Explains what a gateway or TLS says instead of an answer.
 * @module
 */

/** Matches the node's own reasons for a refusal. Pages of gateways are not shown, because they can repeat the request with its token. */
const OF_A_NODE =
  /(?:(?<="message":")(?:Unauthorized|Forbidden|Over QPS limit): (?:[^"\\]|\\"){1,200}|^This port needs TLS)/

export function statusText(status: number, body: string): string {
  const [reason] = OF_A_NODE.exec(body) ?? []
  return `HTTP status ${status}${reason === undefined ? '' : ` (${reason.replaceAll('\\', '')})`}`
}

export function statusAdvice(status: number): string {
  if ([401, 403, 407].includes(status))
    return 'check the token, or name and password in the address'
  if (status === 431) return 'the token or another header is too long'
  if (status === 429) return 'send fewer requests'
  return status >= 500 ? 'is the node running?' : 'is this the JSON-RPC address of a node?'
}

/** Advice for an error of TLS, by its code; `undefined` for others. No request was sent after such an error. */
export function tlsAdvice(code: unknown): string | undefined {
  if (/^(?:CERT_|ERR_TLS_CERT_)/.test(String(code)))
    return 'check the names and dates of its certificate'
  return /SELF_SIGNED|^UNABLE_TO_(?:VERIFY|GET_ISSUER)/.test(String(code))
    ? 'give the root certificate of its authority, and the intermediate ones that it does not send: --ca-file, or the option ca'
    : undefined
}
