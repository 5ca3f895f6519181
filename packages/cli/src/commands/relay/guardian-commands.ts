/**
 * The commands with which guardians pause, limit and repair their end of a channel.
 * @module
 */
import { ChannelControl, type MessageName } from '@bcos-ts/relay/internal'
import {
  chainNamed,
  guardianIn,
  readAccountKey,
  relayChainsIn,
} from '@bcos-ts/relay/internal/settings'
import { UsageError, wholeNumber } from '@bcos-ts/shell/internal'
import type { Command } from 'commander'
import {
  addressOf,
  channelNameOf,
  FILE_OPTION,
  type FileFlag,
  messageNameOf,
  type RelayContext,
  type TrustFlags,
  trustOptionsOf,
  withTrustOptions,
} from './arguments.ts'

interface KeyFlags extends FileFlag {
  readonly key?: string
}

const END = ['<channel>', 'chain and channel, such as bank/0'] as const
const MESSAGE = ['<message>', 'chain, channel and number, such as bank/0/17'] as const
const SECONDS_MAX = 10 ** 9

export function addGuardianCommands(context: RelayContext): void {
  addPauseAndLimit(context)
  addAccounts(context)
  addReplaceClient(context)
  addClosing(context)
}

function addPauseAndLimit(context: RelayContext): void {
  const { terminal } = context
  commandOf(context, 'pause', 'stop one end of a channel; one guardian is enough')
    .argument(...END)
    .action(async (end: string, flags: KeyFlags) => {
      await (await controlOf(channelNameOf(end), flags)).pause()
      terminal.print(`${end} is paused.`)
    })
  commandOf(context, 'resume', 'vote to end the pause')
    .argument(...END)
    .action(async (end: string, flags: KeyFlags) =>
      report(context, await (await controlOf(channelNameOf(end), flags)).resume()),
    )
  commandOf(context, 'limit', 'vote for the most messages that arrive in a period')
    .argument(...END)
    .argument('<messages>', 'further ones wait')
    .argument('<seconds>', 'length of the period; 0 removes the limit')
    .action(async (end: string, messages: string, seconds: string, flags: KeyFlags) => {
      const most = wholeNumber('messages', messages, { min: 0 })
      const periodMs = 1000 * wholeNumber('seconds', seconds, { min: 0, max: SECONDS_MAX })
      const control = await controlOf(channelNameOf(end), flags)
      report(context, await control.setLimit(most, periodMs))
    })
}

function addAccounts(context: RelayContext): void {
  for (const [name, method, description] of [
    ['guardians', 'setGuardians', 'vote for the accounts that can pause and repair this end'],
    ['relays', 'setRelays', 'vote for the relays with which a failed delivery is final at once'],
  ] as const) {
    commandOf(context, name, description)
      .argument(...END)
      .argument('<addresses...>', 'the whole new list, or none')
      .action(async (end: string, addresses: readonly string[], flags: KeyFlags) => {
        const accounts = addresses.join() === 'none' ? [] : addresses.map(addressOf)
        const control = await controlOf(channelNameOf(end), flags)
        report(context, await control[method](accounts))
      })
  }
}

function addReplaceClient(context: RelayContext): void {
  const description = 'vote for a new light client; the end then pauses for a day'
  const command = commandOf(context, 'replace-client', description)
    .argument(...END)
    .argument('<source>', 'name of the chain that it must follow')
    .option('--client <address>', 'the one that another guardian has deployed (default: a new one)')
    .option('--deployer <file>', 'key (PEM) that deploys it (default: that of the guardian)')
  type Flags = KeyFlags & TrustFlags & { readonly client?: string; readonly deployer?: string }
  withTrustOptions(command).action(async (end: string, sourceName: string, flags: Flags) => {
    const name = channelNameOf(end)
    const trust = trustOptionsOf(flags)
    let client = flags.client === undefined ? undefined : addressOf(flags.client)
    const source = chainNamed(await relayChainsIn(flags.file), sourceName)
    if (client === undefined) {
      const key = flags.deployer
      const deployer = await controlOf(name, key === undefined ? flags : { ...flags, key })
      client = await deployer.deployClient(source, trust)
      context.terminal.print(`Other guardians vote with: --client 0x${client}`)
    }
    report(context, await (await controlOf(name, flags)).replaceClient(client, source))
  })
}

function addClosing(context: RelayContext): void {
  const { relay, terminal } = context
  commandOf(context, 'close', 'vote to stop one end of a channel for ever')
    .argument(...END)
    .option('--successor <channel>', 'number of the channel that tokens can use a day later')
    .action(async (end: string, flags: KeyFlags & { readonly successor?: string }) => {
      const name = channelNameOf(end)
      const { successor = String(name.channel) } = flags
      const number = wholeNumber('--successor', successor, { min: 0 })
      report(context, await (await controlOf(name, flags)).close(number))
    })
  commandOf(context, 'answer', 'vote for a missing answer, a day after its channel was closed')
    .argument(...MESSAGE)
    .argument('<outcome>', 'handled, or failed, which returns a payment')
    .action(async (message: string, outcome: string, flags: KeyFlags) => {
      const name = messageNameOf(message)
      if (outcome !== 'handled' && outcome !== 'failed') {
        throw new UsageError(outcome, 'write handled or failed')
      }
      const control = await controlOf(name, flags)
      const isDecided = await control.decideAnswer(name.sequence, outcome === 'handled')
      report(context, isDecided)
      if (isDecided) terminal.print(`Pass it to the sender with: bcos-ts relay settle ${message}`)
    })
  relay
    .command('settle')
    .description('pass an answer to a sender that has not accepted it; everybody can do this')
    .argument(...MESSAGE)
    .option('--key <file>', "key (PEM) whose permissions the sender gets (default: the relay's)")
    .option(...FILE_OPTION)
    .action(async (message: string, { file, key }: KeyFlags) => {
      const { chain, channel, sequence } = messageNameOf(message)
      const chains = await relayChainsIn(file)
      const own = chainNamed(chains, chain)
      const account = key === undefined ? own.account : await readAccountKey(key)
      await new ChannelControl({ ...own, account }, channel).settle(sequence, chains)
      terminal.print('The sender has accepted the answer.')
    })
}

function commandOf({ relay }: RelayContext, name: string, description: string): Command {
  return relay
    .command(name)
    .description(description)
    .option('--key <file>', 'key (PEM) of a guardian (default: account in the settings)')
    .option(...FILE_OPTION)
}

async function controlOf(
  { chain, channel }: Omit<MessageName, 'sequence'>,
  { file, key }: KeyFlags,
): Promise<ChannelControl> {
  return new ChannelControl(await guardianIn(file, chain, key), channel)
}

function report({ terminal }: RelayContext, isDecided: boolean): void {
  terminal.print(
    isDecided
      ? 'Decided.'
      : 'The vote is counted. More than half of the guardians must run the same command.',
  )
}
