/**
 * All commands of the console. Each is in the file of its topic.
 * @module
 */
import type { ConsoleCommand } from '../command.ts'
import { ACCOUNT_COMMANDS } from './accounts.ts'
import { BLOCK_COMMANDS } from './blocks.ts'
import { CALL_ACROSS_COMMANDS } from './call-across.ts'
import { CNS_COMMANDS } from './cns.ts'
import { COIN_COMMANDS } from './coin.ts'
import { COMMITTEE_COMMANDS } from './committee.ts'
import { CONSOLE_COMMANDS, helpCommand } from './console.ts'
import { CONTRACT_COMMANDS } from './contracts.ts'
import { DECODE_COMMANDS } from './decode.ts'
import { DOCUMENT_COMMANDS } from './documents.ts'
import { GAS_COMMANDS } from './gas.ts'
import { GROUP_COMMANDS } from './groups.ts'
import { HIDDEN_ASSET_COMMANDS } from './hidden-assets.ts'
import { MESSAGE_COMMANDS } from './messages.ts'
import { NODE_COMMANDS } from './nodes.ts'
import { PERMISSION_COMMANDS } from './permissions.ts'
import { PUBLISHING_COMMANDS } from './publishing.ts'
import { QUERY_COMMANDS } from './queries.ts'
import { STATUS_COMMANDS } from './status.ts'
import { SUCCESSOR_COMMANDS } from './successors.ts'
import { TABLE_COMMANDS } from './tables.ts'

/** Every built-in command, including `help`. */
export const COMMANDS: readonly ConsoleCommand[] = [
  helpCommand(() => COMMANDS),
  ...CONSOLE_COMMANDS,
  ...ACCOUNT_COMMANDS,
  ...SUCCESSOR_COMMANDS,
  ...CONTRACT_COMMANDS,
  ...CALL_ACROSS_COMMANDS,
  ...CNS_COMMANDS,
  ...PUBLISHING_COMMANDS,
  ...TABLE_COMMANDS,
  ...QUERY_COMMANDS,
  ...BLOCK_COMMANDS,
  ...DECODE_COMMANDS,
  ...NODE_COMMANDS,
  ...PERMISSION_COMMANDS,
  ...STATUS_COMMANDS,
  ...COMMITTEE_COMMANDS,
  ...GAS_COMMANDS,
  ...COIN_COMMANDS,
  ...HIDDEN_ASSET_COMMANDS,
  ...DOCUMENT_COMMANDS,
  ...GROUP_COMMANDS,
  ...MESSAGE_COMMANDS,
]
