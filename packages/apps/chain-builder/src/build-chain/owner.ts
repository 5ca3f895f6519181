/**
 * The owner of a new chain: the account that administers each open group from block 0 on.
 * @module
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { bareHex } from '@bcos-ts/common/internal'
import { generateAccountKey, privateKeyToPem } from '@bcos-ts/crypto/internal/key-file'
import type { Address } from '@bcos-ts/protocol/internal'
import { addressOf } from '@bcos-ts/shell/internal'
import type { ChainSettings } from './options.ts'
import { type PlannedFile, secretFile } from './planned-file.ts'

/** The key of the owner. It lies beside the folders of the hosts, so that no host gets a copy. */
export const OWNER_FILE = 'owner.pem'

/** An owner, with its key file if the key is new. */
export interface Owner {
  readonly address: Address
  readonly files: readonly PlannedFile[]
}

/** `undefined` for a closed chain, whose sealers vote, and for one with C++ members, whose block 0 cannot name an owner. */
export function planOwner(settings: ChainSettings): Owner | undefined {
  const { owner, hasCppMembers, closedGroupMembers } = settings
  if (hasCppMembers || closedGroupMembers !== undefined) return undefined
  return owner === undefined ? newOwner(settings) : { address: bareHex(owner), files: [] }
}

/** Generates the account of the owner, and plans its key file. */
export function newOwner({ isGuomi, random }: Pick<ChainSettings, 'isGuomi' | 'random'>): Owner {
  const key = generateAccountKey(isGuomi ? 'sm2' : 'secp256k1', random)
  return { address: bareHex(addressOf(key)), files: [secretFile(OWNER_FILE, privateKeyToPem(key))] }
}

/** The key file of the owner, if the folder of this chain has it. */
export function ownerFileOf(chain: string): string | undefined {
  const file = join(chain, OWNER_FILE)
  return existsSync(file) ? file : undefined
}
