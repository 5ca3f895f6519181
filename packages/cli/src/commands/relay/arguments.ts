/**
 * Arguments and options of the commands of `bcos-ts relay`.
 * @module
 */
import type { Address } from '@bcos-ts/protocol'
import type { MessageName, TrustOptions } from '@bcos-ts/relay/internal'
import { UsageError, wholeNumber } from '@bcos-ts/shell/internal'
import { type Command, Option } from 'commander'
import type { CommandContext } from '../context.ts'

export type RelayContext = Omit<CommandContext, 'program'> & { readonly relay: Command }

export interface FileFlag {
  readonly file: string
}

export interface TrustFlags {
  readonly trustLevel: 'third' | 'quorum'
  readonly trustDays: string
}

export const FILE_OPTION = ['-f, --file <file>', 'settings of the relay', 'relay.json'] as const

/**
 * Allowed values of `--trust-days`. A relay sends headers once a day, so a shorter period could expire in normal use.
 */
const TRUST_DAYS = { min: 3, max: 3650 } as const

export function withTrustOptions(command: Command): Command {
  const level = new Option(
    '--trust-level <level>',
    'known sealers that must sign for new ones: more than a third, or a quorum',
  )
  return command
    .addOption(level.choices(['third', 'quorum']).default('third'))
    .option('--trust-days <days>', 'a light client expires after so long without a header', '30')
}

export function trustOptionsOf({ trustLevel, trustDays }: TrustFlags): TrustOptions {
  return { trustLevel, trustDays: wholeNumber('--trust-days', trustDays, TRUST_DAYS) }
}

export function messageNameOf(text: string): MessageName {
  const [, chain, channel, sequence] = /^([\w-]+)\/(\d{1,15})\/(\d{1,15})$/.exec(text) ?? []
  if (chain === undefined) {
    throw new UsageError(text, 'write chain, channel and number, such as bank/0/17')
  }
  return { chain, channel: Number(channel), sequence: Number(sequence) }
}

export function channelNameOf(text: string): Omit<MessageName, 'sequence'> {
  const [, chain, channel] = /^([\w-]+)\/(\d{1,15})$/.exec(text) ?? []
  if (chain === undefined) throw new UsageError(text, 'write chain and channel, such as bank/0')
  return { chain, channel: Number(channel) }
}

export function addressOf(text: string): Address {
  const [, digits] = /^(?:0x)?([\da-f]{40})$/i.exec(text) ?? []
  if (digits === undefined) throw new UsageError(text, 'an address has 40 hexadecimal digits')
  return digits.toLowerCase()
}
