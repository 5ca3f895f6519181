import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Approvals, Protection, TrusteeChoice } from '@bcos-ts/alliance/internal'
import type { Ports } from '@bcos-ts/chain-builder/internal'
import { messageOf, textOfSettings } from '@bcos-ts/common/internal'
import { memberPath, UnreadableFileError } from '@bcos-ts/shell/internal/client'

/** Ports of an organisation. */
export interface AlliancePorts extends Ports {
  /** The port on which the agent accepts candidates that ask to join, and members that are recovering. */
  readonly reception: number
}

/** The content of `agent/settings.json`, which records how an organisation was created. */
export interface AllianceSettings {
  readonly name: string
  /** The display name given at creation. Later changes are in the alliance log. */
  readonly displayName?: string | undefined
  /** Set only in the folder of an additional node: the id of its organisation. */
  readonly furtherNodeOf?: string | undefined
  /** The address at which other members first reached the node. Later changes are in the alliance log. */
  readonly host: string
  /** Whether `host` is an address of this machine's own interfaces, and so must be updated when that changes. */
  readonly isLocalHost: boolean
  readonly ports: AlliancePorts
  readonly isGuomi: boolean
  /** How the alliance that this organisation founded protects its groups. A stored founder without it has an open one. */
  readonly protection?: Protection | undefined
  /** The trustee that the organisation asked for. The alliance log says which one is in force. */
  readonly trustee?: TrusteeChoice | undefined
  readonly origin:
    | {
        readonly kind: 'founder'
        readonly title: string
        readonly approvals: Approvals
        /** If set, group 1 has the extension `ethereum` with this chain id. */
        readonly ethereumChainId?: number | undefined
      }
    | { readonly kind: 'candidate'; readonly invitation: string }
}

/** The default name of an organisation's folder. */
export const FOLDER_DEFAULT = 'alliance'

/** The paths of the main files and folders inside an organisation's folder. */
export interface OrganisationFiles {
  readonly node: string
  /** `config.ini` of the node. */
  readonly config: string
  /** The node's folder `conf`, with its keys, certificates and group files. */
  readonly conf: string
  readonly settings: string
  readonly memory: string
  readonly control: string
  readonly startAll: string
  readonly stopAll: string
}

/** Returns the main paths inside the organisation's `folder`. */
export function filesOf(folder: string): OrganisationFiles {
  return {
    node: memberPath(folder, 'node'),
    config: memberPath(folder, 'config'),
    conf: memberPath(folder, 'conf'),
    settings: memberPath(folder, 'settings'),
    memory: memberPath(folder, 'memory'),
    control: memberPath(folder, 'control'),
    startAll: memberPath(folder, 'startAll'),
    stopAll: memberPath(folder, 'stopAll'),
  }
}

/** Whether a folder is that of an organisation in an alliance. */
export function isOrganisation(folder: string): boolean {
  return existsSync(filesOf(folder).settings)
}

/** Returns the node's folder inside an organisation's folder. Any other folder is returned unchanged. */
export function nodeFolderOf(folder: string): string {
  return isOrganisation(folder) ? filesOf(folder).node : folder
}

/**
 * Returns the path of the node's certificate if `path` is an organisation's folder. Any other path is returned
 * unchanged.
 */
export function certificateFileOf(path: string): string {
  if (!isOrganisation(path)) return path
  return join(filesOf(path).conf, readSettings(path).isGuomi ? 'gmnode.crt' : 'node.crt')
}

/**
 * Edits the text of a new `group.N.ini` so that the node keeps the state of all blocks, which lets auditors trace old
 * transactions.
 */
export function withHistory(settings: string): string {
  return settings
    .replace(
      /^\[storage\]\n/m,
      '$&    ; the state of all earlier blocks is kept, for the call trees of old transactions\n    history=all\n',
    )
    .replace(
      /^\[sync\]\n/m,
      '$&    ; a snapshot has no earlier state, so all blocks are executed\n    snapshot_from=0\n',
    )
}

/** Reads `agent/settings.json` of the organisation in `folder`. Throws `CLI_FILE_UNREADABLE`. */
export function readSettings(folder: string): AllianceSettings {
  return readJson<AllianceSettings>(filesOf(folder).settings)
}

/** Reads a JSON file that bcos-ts wrote itself, without validating its shape. Throws `CLI_FILE_UNREADABLE`. */
export function readJson<T>(file: string): T {
  try {
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- written by this program
    return JSON.parse(textOfSettings(readFileSync(file))) as T
  } catch (error) {
    throw new UnreadableFileError(file, messageOf(error), error)
  }
}
