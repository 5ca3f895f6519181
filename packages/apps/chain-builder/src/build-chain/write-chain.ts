import { lstat, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { homedir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import {
  makeFolderAsync,
  moveFileAsync,
  syncFileAsync,
  syncFolderAsync,
} from '@bcos-ts/common/internal/files'
import { OutputExistsError, systemCodeOf, unwritable } from '@bcos-ts/shell/internal'
import type { ChainPlan } from './build-chain.ts'

const SYNCS_AT_ONCE = 32

/**
 * Writes a planned chain into a new folder. Everything is created in a temporary folder next to it and renamed at the
 * end, so that a failure leaves nothing behind. Throws `CLI_OUTPUT_EXISTS` or `CLI_FILE_UNWRITABLE`.
 */
export async function writeChain(
  { files }: Pick<ChainPlan, 'files'>,
  folder: string,
): Promise<void> {
  // Expand ~ here, because a shell does not do so in quotes or after --output=.
  const target = resolve(folder.replace(/^~(?=\/)/, () => homedir()))
  await refuseExisting(target, folder)
  const parent = dirname(target)
  // Remember the topmost folder that this call creates, so that it can be removed after a failure.
  const madeParent = await makeFolderAsync(parent).catch(unwritable(folder))
  try {
    await makeAndMove(files, { parent, target, shown: folder })
  } catch (error) {
    if (madeParent !== undefined) await rm(madeParent, { recursive: true, force: true })
    throw error
  }
}

interface Destination {
  readonly parent: string
  readonly target: string
  /** The folder as the caller named it, for error messages. */
  readonly shown: string
}

async function makeAndMove(files: ChainPlan['files'], to: Destination): Promise<void> {
  const { parent, target, shown } = to
  const workshop = await mkdtemp(join(parent, `.${basename(target)}-`)).catch(unwritable(shown))
  try {
    // Write into a subfolder, because `mkdtemp` creates a private folder, and the result should have normal
    // permissions.
    const made = join(workshop, basename(target))
    await writeFiles(files, made)
    // Check again, because the rename would silently replace an empty folder that was created in the meantime.
    await refuseExisting(target, shown)
    await moveFileAsync(made, target).catch(unwritable(shown))
  } finally {
    await rm(workshop, { recursive: true, force: true })
  }
}

async function refuseExisting(target: string, shown: string): Promise<void> {
  const found = await lstat(target).catch((error: unknown) => {
    if (systemCodeOf(error) === 'ENOENT') return undefined
    return unwritable(shown)(error)
  })
  if (found !== undefined) throw new OutputExistsError(shown)
}

async function writeFiles(files: ChainPlan['files'], folder: string): Promise<void> {
  const folders = new Set([folder])
  for (const { path, content, mode } of files) {
    const file = join(folder, path)
    await mkdir(dirname(file), { recursive: true }).catch(unwritable(file))
    await writeFile(file, content, { mode, flag: 'wx' }).catch(unwritable(file))
    for (let above = dirname(file); !folders.has(above); above = dirname(above)) folders.add(above)
  }
  // Sync many files concurrently, which lets the disk commit them together.
  const syncs = [
    ...files.map(
      ({ path }) =>
        () =>
          syncFileAsync(join(folder, path)),
    ),
    ...Array.from(folders, (one) => () => syncFolderAsync(one)),
  ]
  while (syncs.length > 0)
    await Promise.all(syncs.splice(0, SYNCS_AT_ONCE).map((sync) => sync())).catch(
      unwritable(folder),
    )
}
