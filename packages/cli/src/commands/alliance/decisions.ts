import { createInterface } from 'node:readline'
import { type AllianceControl, RefusedError, type RequestView } from '@bcos-ts/alliance/internal'
import { isBcosError } from '@bcos-ts/common'
import { connectAgent } from '@bcos-ts/provision/internal/organisation'
import { isTty, type Terminal, UsageError } from '@bcos-ts/shell/internal'
import { APPROVE_HELP } from './approve-help.ts'
import { type AllianceParts, FOLDER_OPTION, type FolderFlag } from './member-commands.ts'
import { consentText, printRequests, requestText } from './print-view.ts'

/** Commands that approve and decline requests to join. */
export function addDecisions({ alliance, terminal }: AllianceParts): void {
  alliance
    .command('approve')
    .description('approve the request of an organisation, or show all requests')
    .addHelpText('after', APPROVE_HELP)
    .argument('[organisation]', 'its name')
    .argument('[words...]', 'the words or digits that the organisation has read to you')
    .option(...FOLDER_OPTION)
    .action(async (name: string | undefined, words: readonly string[], { folder }: FolderFlag) => {
      const control = connectAgent(folder)
      const view = await control.view()
      if (name === undefined) {
        if (view.requests.length === 0) terminal.print('There are no requests.')
        printRequests(terminal, view)
        return
      }
      const named = requestsOf(view.requests, name)
      const request = await approve(
        control,
        named,
        words.join(' ') || (await askWords(terminal, named)),
      )
      const { requests, members } = await control.view()
      const open = requests.find(({ id }) => id === request.id)
      const isMember = members.some(
        (one) =>
          one.name === request.name &&
          (request.isNewKey !== true || !view.members.some(({ id }) => id === one.id)),
      )
      const outcome = request.isNewKey === true ? 'has its new root key' : 'is a member'
      terminal.print(
        open === undefined
          ? `${request.name} ${isMember ? outcome : 'is not admitted'}.`
          : `${open.votesFor.length} of ${open.votesNeeded} members have approved ${open.name}${consentText(open)}.`,
      )
    })
  alliance
    .command('decline')
    .description('decline the request of an organisation')
    .addHelpText('after', APPROVE_HELP)
    .argument('<organisation>', 'its name, or the id of the request if it has several')
    .option(...FOLDER_OPTION)
    .action(async (name: string, { folder }: FolderFlag) => {
      const control = connectAgent(folder)
      const named = requestsOf((await control.view()).requests, name)
      if (named.length > 1) {
        const all = named.map(
          ({ id, endpoint, invitedBy }) => `${id} (from ${endpoint}, invited by ${invitedBy})`,
        )
        throw new UsageError(name, `several requests have this name; name one of ${all.join(', ')}`)
      }
      await control.vote({ request: named[0].id, isFor: false })
      terminal.print(`You have declined ${named[0].name}.`)
    })
}

type Requests = readonly [RequestView, ...RequestView[]]

function requestsOf(requests: readonly RequestView[], name: string): Requests {
  const [first, ...others] = requests.filter(
    (one) => one.name.toLowerCase() === name.toLowerCase() || one.id === name,
  )
  if (first !== undefined) return [first, ...others]
  const all = requests.map((one) => one.name).join(', ')
  throw new RefusedError(`${name} has not asked to join; open requests: ${all || 'none'}`)
}

/** Approves a request to join. Of several requests with one name, the verification phrase in `words` tells the right one. */
async function approve(
  control: AllianceControl,
  [request, next, ...rest]: Requests,
  words: string,
): Promise<RequestView> {
  try {
    await control.vote({ request: request.id, isFor: true, words })
    return request
  } catch (error) {
    if (next === undefined || !isBcosError(error, 'ALLIANCE_REFUSED')) throw error
    return approve(control, [next, ...rest], words)
  }
}

async function askWords(terminal: Terminal, requests: Requests): Promise<string> {
  const [{ name }] = requests
  if (!isTty(terminal.input)) {
    throw new UsageError('words', `add the words or digits that ${name} has read to you`)
  }
  for (const request of requests) terminal.print(requestText(request))
  const lines = createInterface({ input: terminal.input, output: terminal.errors, terminal: true })
  return new Promise<string>((resolve) => {
    lines.once('close', () => resolve('')).once('SIGINT', () => resolve(''))
    lines.question(`Call ${name}, and type the words or digits that it reads to you: `, resolve)
  }).finally(() => lines.close())
}
