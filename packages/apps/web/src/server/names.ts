/**
 * The names of groups, organisations and accounts: those of the alliance, then those that administrators have typed.
 * @module
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type {
  AllianceControl,
  AllianceDirectory,
  NamedOrganisation,
} from '@bcos-ts/alliance/internal'
import { isBcosError, recordOf, SerialQueue } from '@bcos-ts/common/internal'
import { foldedName } from '@bcos-ts/sdk/internal/audit'
import { UsageError } from '@bcos-ts/shell/internal'
import { type DeclaredRoute, inputRoute, jsonRoute } from './caller.ts'
import { readJsonFile } from './json-file.ts'
import { replacePrivateFile } from './private-files.ts'

const NAME_MAX = 64
const NAMES_MAX = 20_000
/** An address, the id of a node, or the number of a group. */
const SUBJECT = /^(?:0x[0-9a-f]{40}|[0-9a-f]{128}|[1-9]\d{0,4})$/

/** The names that the pages show. `problem` says why the names of the alliance are missing or old. */
export type Names = AllianceDirectory & { readonly problem?: string }

interface OwnName {
  readonly label: string
  readonly organisation: string
}

export async function nameRoutes(
  folder: string | undefined,
  alliance: (() => AllianceControl) | undefined,
): Promise<readonly DeclaredRoute[]> {
  const file = folder && join(folder, 'names.json')
  let own = await readNames(file)
  let agreed: AllianceDirectory = { groups: [], organisations: [] }
  const writes = new SerialQueue()
  const read = jsonRoute(async () => {
    let problem: string | undefined
    try {
      agreed = (await alliance?.().directory()) ?? agreed
    } catch (error) {
      if (!isBcosError(error)) throw error
      problem = error.message
    }
    return { ...merged(agreed, own), problem }
  })
  const write = async (subject: string, name: OwnName): Promise<void> => {
    const next = new Map(own).set(subject, name)
    if (name.label === '' && name.organisation === '') next.delete(subject)
    if (next.size > NAMES_MAX)
      throw new UsageError('name', `a console has at most ${NAMES_MAX} names`)
    if (file !== undefined)
      await replacePrivateFile(file, JSON.stringify(Object.fromEntries(next), undefined, 2))
    own = next
  }
  const change = inputRoute(async (input, caller) => {
    const subject = input.text('subject').toLowerCase()
    if (!SUBJECT.test(subject))
      throw new UsageError('subject', 'name an address, a node or a group')
    const name = {
      label: checked(input.text('label')),
      organisation: checked(input.text('organisation')),
    }
    await caller.act('setName', { subject, ...name }, () => writes.run(() => write(subject, name)))
  })
  return [
    ['GET /api/names', 'viewer', read],
    ['POST /api/names', 'administrator', change],
  ]
}

function checked(text: string): string {
  if (text.length <= NAME_MAX && !/\p{C}/u.test(text)) return text.trim()
  throw new UsageError('name', `it has at most ${NAME_MAX} visible characters`)
}

async function readNames(file: string | undefined): Promise<ReadonlyMap<string, OwnName>> {
  if (file === undefined || !existsSync(file)) return new Map()
  const entries = Object.entries(recordOf(await readJsonFile(file)))
  return new Map(
    entries.map(([subject, value]) => {
      const { label = '', organisation = '' } = recordOf(value)
      if (
        !SUBJECT.test(subject.toLowerCase()) ||
        typeof label !== 'string' ||
        typeof organisation !== 'string'
      ) {
        throw new UsageError(
          file,
          `${JSON.stringify(subject)} is no address, node or group with a "label" or an "organisation"`,
        )
      }
      return [subject.toLowerCase(), { label: checked(label), organisation: checked(organisation) }]
    }),
  )
}

/** Adds the names that administrators have typed to those of the alliance. The typed names come last, so that those of the alliance count. */
function merged(agreed: AllianceDirectory, own: ReadonlyMap<string, OwnName>): AllianceDirectory {
  const groups = [...agreed.groups]
  const added = new Map<
    string,
    NamedOrganisation & { nodeIds: string[]; accounts: { address: string; label: string }[] }
  >()
  for (const [subject, { label, organisation }] of own) {
    if (subject.length < 40) {
      groups.push({ number: Number(subject), name: label, isInternal: false })
      continue
    }
    const folded = foldedName(organisation)
    const { name = organisation, displayName = organisation } =
      agreed.organisations.find((one) =>
        [one.name, one.displayName].map(foldedName).includes(folded),
      ) ?? {}
    const entry = added.get(foldedName(name)) ?? {
      name,
      displayName,
      isSelf: false,
      isFormer: false,
      nodeIds: [],
      accounts: [],
    }
    added.set(foldedName(name), entry)
    if (subject.startsWith('0x')) entry.accounts.push({ address: subject, label })
    else entry.nodeIds.push(subject)
  }
  return { groups, organisations: [...agreed.organisations, ...added.values()] }
}
