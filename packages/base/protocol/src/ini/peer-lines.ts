const SECTION = 'p2p'
const PREFIX = 'node.'

/** The text of a `config.ini` with `node.N` lines for exactly these addresses. All other bytes stay. */
export function withPeers(text: string, endpoints: readonly string[]): string {
  const lines = text.match(/[^\n]*\n|[^\n]+$/g) ?? []
  const missing = new Set(endpoints)
  const kept: string[] = []
  let section = ''
  let numberMax = -1
  let at: number | undefined
  let indent = '    '
  const end = lines[0]?.endsWith('\r\n') === true ? '\r\n' : '\n'
  for (const line of lines) {
    const content = line.trim()
    if (content.startsWith('[')) section = content.slice(1, -1).trim()
    const peer = section === SECTION ? readPeer(line) : undefined
    if (peer === undefined) {
      kept.push(line)
      if (section === SECTION && content !== '' && at === undefined) at = kept.length
      continue
    }
    indent = peer.indent
    if (endpoints.includes(peer.endpoint)) {
      kept.push(line)
      missing.delete(peer.endpoint)
      numberMax = Math.max(numberMax, peer.number)
    }
    at = kept.length
  }
  const added = Array.from(missing, (endpoint, index) => {
    return `${indent}${PREFIX}${numberMax + 1 + index}=${endpoint}${end}`
  })
  return inserted(kept, at, added, end)
}

/** Inserts lines at a position, or in a new section at the end. */
function inserted(
  lines: readonly string[],
  at: number | undefined,
  added: readonly string[],
  end: string,
): string {
  if (added.length === 0) return lines.join('')
  const place = at ?? lines.length
  const before = lines.slice(0, place).join('')
  const isEnded = before === '' || before.endsWith('\n')
  const header = at === undefined ? [`[${SECTION}]${end}`] : []
  return [before, isEnded ? '' : end, ...header, ...added, ...lines.slice(place)].join('')
}

function readPeer(
  line: string,
): { readonly indent: string; readonly number: number; readonly endpoint: string } | undefined {
  const [, indent = '', number, endpoint = ''] = /^(\s*)node\.([^=]*?)\s*=(.*)/.exec(line) ?? []
  if (number === undefined) return undefined
  return { indent, number: Number(number) || 0, endpoint: endpoint.trim() }
}
