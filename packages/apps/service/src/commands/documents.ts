/**
 * The commands for documents.
 * @module
 */
import { open, rm, stat } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { isBcosError } from '@bcos-ts/common'
import {
  OutputExistsError,
  systemCodeOf,
  systemReasonOf,
  UnreadableFileError,
  UnwritableFileError,
  UsageError,
} from '@bcos-ts/shell/internal/client'
import type { Operation } from '../api/types.ts'
import { partyText } from '../chain/party-text.ts'
import { OWNER_ONLY } from '../store/files.ts'
import { counted, partyName, safe } from '../text.ts'
import {
  type MemberContext,
  readPages,
  show,
  showList,
  signerOf,
  timeText,
} from './member-context.ts'
import { perform, type Step } from './perform.ts'

/** A file name that is safe on every system: no path, no hidden file, no option, and nothing invisible. */
const PLAIN_NAME = /^[\p{L}\p{N}][\p{L}\p{M}\p{N} _.,+()（）【】《》、，-]{0,79}(?<![ .])$/u
const DEVICE = /^(?:con|prn|aux|nul|com\d|lpt\d) *(?:\.|$)/i

/** A document that is ready to be sent. `request` identifies the command, and includes a digest of the content. */
interface Outgoing {
  readonly request: unknown
  send(step: Step): Promise<Operation>
}

/**
 * Uploads a file to the service, and returns a function that sends it as a document. Each of `members` is a name, or a
 * comma-separated list of names. Throws `CLI_FILE_UNREADABLE` if the file cannot be read.
 */
export async function prepareDocument(
  context: MemberContext,
  file: string,
  members: readonly string[],
): Promise<Outgoing> {
  const names = members.flatMap((list) => list.split(/[,，、]/)).map(partyName)
  const to = [...new Set(names.filter((name) => name !== ''))].toSorted().join(',')
  const request = { name: basename(file), to, ...signerOf(context) }
  const unreadable = (error: unknown): never => {
    throw isBcosError(error) ? error : new UnreadableFileError(file, systemReasonOf(error), error)
  }
  const handle = await open(file).catch(unreadable)
  const upload = await context.client.gateway
    .storeUpload(handle.createReadStream(), (await handle.stat()).size)
    .catch(unreadable)
  return {
    request: [request, upload.digest],
    send: (step) => step('sendDocument', request, { upload }),
  }
}

export const sentText = ({ terms }: Operation): string =>
  `Sent "${terms.name}" to ${terms.to?.replaceAll(',', ', ')}`

export async function sendDocument(
  context: MemberContext,
  file: string,
  members: readonly string[],
): Promise<number> {
  const document = await prepareDocument(context, file, members)
  return perform(
    context,
    ['sendDocument', document.request],
    async (step) => `${sentText(await document.send(step))}.`,
  )
}

export async function printDocuments(context: MemberContext, limit: number): Promise<void> {
  const { client, group } = context
  const page = await readPages(limit, (paging) =>
    client.call('listDocuments', { group, ...paging }),
  )
  showList(context, page, {
    head: ['number', 'name', 'from', 'to', 'time'],
    empty: 'This member has no document yet.',
    cellsOf: ({ number, name, isErased, sender, signer, recipients, time }) => [
      String(number),
      name ?? (isErased ? '(erased)' : '(has not arrived)'),
      partyText(signer ?? sender),
      recipients.map(({ party }) => party.name).join(', '),
      timeText(time),
    ],
  })
}

/**
 * Saves a document as `target`, which is a new file or an existing folder. Throws `CLI_OUTPUT_EXISTS` if the file
 * exists. For a folder, it uses the sender's file name, and throws `CLI_USAGE` if that is unsafe.
 */
export async function saveDocument(
  context: MemberContext,
  document: string,
  target = '.',
): Promise<void> {
  const { client, group } = context
  const { sender, signer } = await client.call('getDocument', { group, document })
  const content = await client.readDocument({ group, document })
  const { name, size } = content
  const isFolder = (await stat(target).catch(() => undefined))?.isDirectory() === true
  if (isFolder && (!PLAIN_NAME.test(name) || DEVICE.test(name)))
    throw new UsageError('file', safe(`name one, because the sender's "${name}" is no plain name`))
  const file = isFolder ? join(target, name) : target
  const unwritable = (error: unknown): Error =>
    systemCodeOf(error) === 'EEXIST'
      ? new OutputExistsError(file)
      : new UnwritableFileError(file, systemReasonOf(error), error)
  const handle = await open(file, 'wx', OWNER_ONLY).catch((error: unknown) => {
    throw unwritable(error)
  })
  try {
    for await (const piece of content.pieces()) await handle.appendFile(piece)
    await handle.sync()
  } catch (error) {
    await rm(file)
    throw isBcosError(error) ? error : unwritable(error)
  } finally {
    await handle.close()
  }
  const sentence = `Saved "${name}" from ${partyText(signer ?? sender)} as ${file}, with ${counted(size, 'byte')}.`
  show(context, sentence, { file, name, size, sender, signer })
}
