/**
 * Commands of a group with the extension `documents`.
 * @module
 */
import { existsSync, openAsBlob } from 'node:fs'
import { access, constants, stat } from 'node:fs/promises'
import { basename } from 'node:path'
import { isBcosError, withoutBidi } from '@bcos-ts/common/internal'
import { removeDrafts, replaceFileAsync } from '@bcos-ts/common/internal/files'
import {
  type DocumentRecipient,
  type DocumentRecord,
  Documents,
  type DocumentSource,
  type OpenDocument,
} from '@bcos-ts/sdk/internal'
import { ownersIn } from '@bcos-ts/sdk/internal/audit'
import {
  OutputExistsError,
  systemReasonOf,
  UnreadableFileError,
  UnwritableFileError,
} from '@bcos-ts/shell/internal'
import type { Arguments } from '../arguments.ts'
import type { ConsoleCommand } from '../command.ts'
import { ArgumentError } from '../errors.ts'
import { memberNamed, ownAccountOf } from '../names.ts'
import { resultOutput, voteOutput } from '../native.ts'
import { fields, message, table } from '../output.ts'
import type { Parameter } from '../parameter.ts'
import type { Session } from '../session.ts'

const DAY_SECONDS = 86_400
const MEBIBYTE = 1_048_576
const LISTED = 20
const theme = 'documents'
const ID: Parameter = {
  name: 'document',
  kind: 'name',
  help: 'its id, or its number in listDocuments',
}
const MEMBERS: Parameter = {
  name: 'members',
  kind: 'name',
  isList: true,
  help: 'names in the alliance, or own accounts of members, separated by commas',
}
const BY_VOTE = 'More than half of the sealers send the same command, with accounts that may vote.'
const ERASURES: Readonly<Record<NonNullable<DocumentRecord['erasure']>, string>> = {
  undelivered:
    'A regulator lacks the content. Until it has it, the nodes of the parties keep their files, and the space stays in the quota.',
  unconfirmed:
    'The nodes of the parties delete their files when the regulators have confirmed their copies.',
  retained: 'Only the regulators have copies.',
}

const readerOf = ({ client }: Session): Documents => new Documents({ client })
const timeOf = (ms: number | undefined): string | null =>
  ms === undefined ? null : new Date(ms).toJSON()

async function idOf(command: string, session: Session, args: Arguments): Promise<string> {
  const text = args.get(ID.name)
  if (!/^\d{1,15}$/.test(text)) return text
  const [found] = await readerOf(session).list({ before: Number(text) + 1, limit: 1 })
  if (found?.position === Number(text)) return found.id
  throw new ArgumentError(command, ID.name, `there is no document ${text}`)
}

async function membersOf(
  command: string,
  session: Session,
  list: string,
): Promise<readonly string[]> {
  const fail = (reason: string): never => {
    throw new ArgumentError(command, MEMBERS.name, reason)
  }
  const members: string[] = []
  for (const word of list.trim().split(/\s*[,，][\s,，]*(?=[^\s,，])/)) {
    const isAddress = /^(?:0x)?[0-9a-f]{40}$/i.test(word.trim())
    members.push(isAddress ? word.trim() : ownAccountOf(await memberNamed(word, { session, fail })))
  }
  return members
}

async function namesOf(session: Session) {
  const organisations = await session.organisations()
  const owners = ownersIn(organisations, session.groupId)
  const nameOf = (address: string): string => owners.get(address)?.names[0] ?? address
  const formerKeys = new Set(
    organisations.flatMap(({ accounts }) =>
      accounts
        .filter(({ group }) => group === undefined)
        .slice(0, -1)
        .map(({ address }) => address),
    ),
  )
  const textOf = ({ member, status, wrongFrom, note }: DocumentRecipient): string => {
    const name = `${nameOf(member)}${formerKeys.has(member) ? ' (former key)' : ''}`
    const state = note === 'lost' || note === 'waived' ? note : status
    return `${name}: ${state}${wrongFrom ? ` (wrong bytes from ${nameOf(wrongFrom)})` : ''}`
  }
  const recipientsOf = ({ recipients }: DocumentRecord): string =>
    recipients
      .filter(({ note }) => note !== 'replaced')
      .map(textOf)
      .join(', ')
  return { nameOf, recipientsOf }
}

/** Only a party with the right to read content sees it. The sender has chosen it, so control characters are escaped. */
async function fileNameOf(session: Session, id: string): Promise<string | null> {
  try {
    const { name } = await readerOf(session).open(id)
    return withoutBidi(name).replaceAll(/\p{Cc}/gu, (one) => encodeURIComponent(one))
  } catch (error) {
    if (isBcosError(error, 'SDK_RPC_ERROR')) return null
    throw error
  }
}

async function sourceOf(file: string): Promise<DocumentSource> {
  const fail = (error: unknown): never => {
    throw new UnreadableFileError(file, systemReasonOf(error), error)
  }
  await access(file, constants.R_OK).catch(fail)
  const found = await stat(file)
  if (!found.isFile()) fail(new Error('it is not a plain file'))
  const blob = await openAsBlob(file)
  // The size of a Blob wraps at 4 GiB.
  return {
    size: found.size,
    slice: (start, end) => ({
      arrayBuffer: () => blob.slice(start, end).arrayBuffer().catch(fail),
    }),
  }
}

/** The file appears only when it is complete. */
async function save(
  document: OpenDocument,
  file: string,
  show: (text: string) => void,
): Promise<void> {
  if (existsSync(file)) throw new OutputExistsError(file)
  async function* counted(): AsyncIterable<Uint8Array> {
    let bytes = 0
    for await (const piece of document.pieces()) {
      show(`saving: ${Math.floor((100 * (bytes += piece.length)) / document.size)}%`)
      yield piece
    }
  }
  try {
    removeDrafts(file)
    await replaceFileAsync(file, counted(), 0o600)
  } catch (error) {
    throw isBcosError(error) ? error : new UnwritableFileError(file, systemReasonOf(error), error)
  }
}

export const DOCUMENT_COMMANDS: readonly ConsoleCommand[] = [
  {
    name: 'sendDocument',
    theme,
    summary: 'send a file to some members; the chain gets only a salted hash',
    parameters: [
      { name: 'file', kind: 'file', help: 'up to 1 GiB' },
      MEMBERS,
      {
        name: 'days',
        kind: 'number',
        help: 'erase it after so many days (default: never)',
        isOptional: true,
      },
    ],
    details:
      'The regulators of the group receive it too. Start the console with the folder of your organisation, or with a token for documents.',
    example: 'sendDocument invoice.pdf bank-b,bank-c 365',
    run: async (session, args) => {
      const file = args.get('file')
      const days = args.optional('days') === undefined ? undefined : args.number('days')
      if (days === 0)
        throw new ArgumentError(
          'sendDocument',
          'days',
          'it is at least 1; leave it out to keep the document',
        )
      const to = await membersOf('sendDocument', session, args.get(MEMBERS.name))
      const document = {
        to,
        name: basename(file),
        content: await sourceOf(file),
        eraseAfterSeconds: days && days * DAY_SECONDS,
      }
      const documents = new Documents(await session.registeredUser())
      const { id, receipt } = await session.whileShowing('sending', (show) =>
        documents.send({
          ...document,
          onProgress: (part) => show(`sending: ${Math.floor(100 * part)}%`),
        }),
      )
      const { recipientsOf } = await namesOf(session)
      return fields([
        ['id', id],
        ['to', recipientsOf(await documents.get(id))],
        ['transaction', receipt.transactionHash],
      ])
    },
  },
  {
    name: 'listDocuments',
    theme,
    summary: 'list the latest documents of the group, and who has received them',
    parameters: [
      { name: 'before', kind: 'number', help: 'only those below this number', isOptional: true },
    ],
    example: 'listDocuments',
    run: async (session, args) => {
      const before = args.optional('before') === undefined ? undefined : args.number('before')
      const listed = await readerOf(session).list({ before, limit: LISTED })
      const { nameOf, recipientsOf } = await namesOf(session)
      const older = listed.at(-1)?.position ?? 0
      if (older > 0) session.say(`older ones: listDocuments ${older}`)
      const files = await Promise.all(
        listed.map(async ({ id, copy }) => (copy === 'here' ? fileNameOf(session, id) : null)),
      )
      return table(
        ['number', 'time', 'from', 'to', 'copy', 'name'],
        listed.map((one, at) => [
          one.position,
          timeOf(one.sentMs),
          nameOf(one.sender),
          recipientsOf(one),
          one.copy,
          files[at] ?? null,
        ]),
        'There are no documents.',
      )
    },
  },
  {
    name: 'getDocument',
    theme,
    summary: 'show what the chain says about a document',
    parameters: [ID],
    example: 'getDocument 0',
    run: async (session, args) => {
      const record = await readerOf(session).get(await idOf('getDocument', session, args))
      const { nameOf, recipientsOf } = await namesOf(session)
      return fields([
        ['id', record.id],
        ['name', await fileNameOf(session, record.id)],
        ['hash', record.hash],
        ['from', nameOf(record.sender)],
        ['account', record.account],
        ['to', recipientsOf(record)],
        ['space', record.space],
        ['block', record.block],
        ['sent', timeOf(record.sentMs)],
        ['keptUntil', timeOf(record.keptUntilMs)],
        ['expires', timeOf(record.expiresMs)],
        ['erasedBlock', record.erasedBlock ?? null],
        ['erasure', record.erasure ?? null],
        ['retainedUntil', timeOf(record.retainedUntilMs)],
      ])
    },
  },
  {
    name: 'saveDocument',
    theme,
    summary: 'write a document into a new file, after comparing it with its hash',
    parameters: [ID, { name: 'file', kind: 'file', help: 'the new file, which is not encrypted' }],
    example: 'saveDocument 0 invoice.pdf',
    run: async (session, args) => {
      const file = args.get('file')
      const document = await readerOf(session).open(await idOf('saveDocument', session, args))
      await session.whileShowing('saving', (show) => save(document, file, show))
      const { name, size, salt } = document
      return message(`${file}: ${size} bytes, sent as ${JSON.stringify(withoutBidi(name))}`, {
        file,
        name,
        size,
        salt,
      })
    },
  },
  {
    name: 'eraseDocument',
    theme,
    summary:
      'delete a document of your organisation at its parties; the hash and the copies of regulators stay',
    parameters: [ID],
    example: 'eraseDocument 0',
    run: async (session, args) => {
      const id = await idOf('eraseDocument', session, args)
      if (!(await session.confirm(`The parties lose the content of ${id} for good.`, true)))
        return message('Nothing is erased.')
      const documents = new Documents(await session.user())
      const result = await documents.erase(id)
      const { erasure, retainedUntilMs } = await documents.get(id)
      if (erasure !== undefined)
        session.say(`${ERASURES[erasure]} Regulators keep it until ${timeOf(retainedUntilMs)}.`)
      return resultOutput('eraseDocument', result)
    },
  },
  {
    name: 'getDocumentRules',
    theme,
    summary: 'show the regulators, the limits, and the space that your organisation has used',
    parameters: [],
    example: 'getDocumentRules',
    run: async (session) => {
      const documents = readerOf(session)
      const { regulators, quotaBytes, keepSeconds } = await documents.rules()
      const [member, { nameOf }] = [await documents.member(), await namesOf(session)]
      const retention = await documents.retention()
      return fields([
        ['regulators', regulators?.map(nameOf) ?? 'not decided'],
        ['keepDays', keepSeconds / DAY_SECONDS],
        ['quotaBytes', quotaBytes],
        ['member', member ?? null],
        ['usedBytes', member === undefined ? null : await documents.usedBy(member)],
        ['retentionDays', (retention?.retainedSeconds ?? 0) / DAY_SECONDS],
        ['retentionBytes', retention?.retainedBytes ?? null],
        ['retainedBytes', retention && member ? await documents.retainedOf(member) : null],
      ])
    },
  },
  {
    name: 'setDocumentLimits',
    theme,
    summary: 'vote on the space of each sender, and on how long new documents must be kept',
    parameters: [
      { name: 'quota', kind: 'number', help: 'MiB for each sending member' },
      { name: 'days', kind: 'number', help: 'nobody can erase a document earlier' },
    ],
    details: BY_VOTE,
    example: 'setDocumentLimits 20480 30',
    run: async (session, args) => {
      const limits = {
        quotaBytes: args.number('quota') * MEBIBYTE,
        keepSeconds: args.number('days') * DAY_SECONDS,
      }
      return voteOutput(
        'setDocumentLimits',
        await new Documents(await session.user()).voteLimits(limits),
      )
    },
  },
  {
    name: 'setDocumentRegulators',
    theme,
    summary: 'vote on the members that receive every new document',
    parameters: [{ ...MEMBERS, help: 'own accounts of members, separated by commas, or none' }],
    details: `${BY_VOTE} In an alliance the agents vote, and undo any other decision.`,
    example: 'setDocumentRegulators none',
    run: async (session, args) => {
      const list = args.get(MEMBERS.name)
      const members = list === 'none' ? [] : await membersOf('setDocumentRegulators', session, list)
      return voteOutput(
        'setDocumentRegulators',
        await new Documents(await session.user()).voteRegulators(members),
      )
    },
  },
  {
    name: 'setDocumentRetention',
    theme,
    summary: 'vote on how much and how long the regulators keep after an erasure',
    parameters: [
      { name: 'space', kind: 'number', help: 'MiB of erased documents for each sending member' },
      { name: 'days', kind: 'number', help: 'after the sending of a new document' },
    ],
    details: BY_VOTE,
    example: 'setDocumentRetention 102400 1826',
    run: async (session, args) => {
      const retention = {
        retainedBytes: args.number('space') * MEBIBYTE,
        retainedSeconds: args.number('days') * DAY_SECONDS,
      }
      const documents = new Documents(await session.user())
      return voteOutput('setDocumentRetention', await documents.voteRetention(retention))
    },
  },
  {
    name: 'releaseRegulator',
    theme,
    summary: 'vote that erasures no longer wait for a former regulator',
    parameters: [
      {
        name: 'member',
        kind: 'member',
        help: 'its name, or its own account, which getDocument shows',
      },
    ],
    details: `${BY_VOTE} Do not release a regulator that only gets a new root key.`,
    example: 'releaseRegulator 0x2c7536e3605d9c16a7a3d7b1898e529396a65c23',
    run: async (session, args) => {
      const documents = new Documents(await session.user())
      return voteOutput('releaseRegulator', await documents.voteRelease(args.get('member')))
    },
  },
  {
    name: 'waiveDocument',
    theme,
    summary: 'vote to give up an erased document that nobody can supply to a regulator',
    parameters: [ID],
    details: `${BY_VOTE} The regulator must have reported it. Its space then leaves the quota of its sender.`,
    example: 'waiveDocument 0',
    run: async (session, args) => {
      const id = await idOf('waiveDocument', session, args)
      return voteOutput('waiveDocument', await new Documents(await session.user()).voteWaiver(id))
    },
  },
]
