const COMMENT = /(?:^|\s)[;#].*/gm
const NODE_ID = /(?<![0-9a-f])[0-9a-f]{128}(?![0-9a-f])/gi

/** The trusted sealers, and what their file says about the group. */
export interface SealerList {
  readonly sealers: readonly string[]
  readonly group: number | undefined
  readonly ethereumChainId: number | undefined
}

/** Reads a genesis file, or any text with node ids. Returns `undefined` when it has none. */
export function parseSealerList(content: string): SealerList | undefined {
  const text = content.replaceAll(COMMENT, '')
  const sealers = text.match(NODE_ID)
  if (sealers === null) return undefined
  const setting = (key: string): number | undefined =>
    Number(new RegExp(`^\\s*${key}\\s*=\\s*(\\d+)`, 'm').exec(text)?.[1]) || undefined
  const hasEthereum = /^\s*ethereum\s*=\s*(?:true|1)/im.test(text)
  const ethereumChainId = hasEthereum ? setting('ethereum_chain_id') : undefined
  return { sealers, group: setting('id'), ethereumChainId }
}
