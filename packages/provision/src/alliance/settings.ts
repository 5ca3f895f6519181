import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Approvals, Protection } from '@bcos-ts/alliance'
import type { TrusteeChoice } from '@bcos-ts/alliance/internal'
import { messageOf, textOfFile } from '@bcos-ts/common'
import { memberPath, UnreadableFileError } from '@bcos-ts/shell/internal/client'
import type { Ports } from '../build-chain/host-list.ts'

/** Ports of an organisation. */
export interface AlliancePorts extends Ports {
  /** Where the agent accepts candidates. */
  readonly reception: number
}

/** `agent/settings.json`: how an organisation was created. Its folder has the same form for all members. */
export interface AllianceSettings {
  readonly name: string
  /** The one with which it began. The log contains later ones. */
  readonly displayName?: string | undefined
  /** In the folder of a further node: the id of its organisation. */
  readonly furtherNodeOf?: string | undefined
  /** Address at which the other members reached it first. The log contains later ones. */
  readonly host: string
  /** Whether the address is one of this machine, and changes with it. */
  readonly isLocalHost: boolean
  readonly ports: AlliancePorts
  readonly isGuomi: boolean
  /** Of the alliance that it has created. @default 'open' */
  readonly protection?: Protection | undefined
  /** The trustee that it has asked for at its start. The log says which one is in force. */
  readonly trustee?: TrusteeChoice | undefined
  readonly origin:
    | {
        readonly kind: 'founder'
        readonly title: string
        readonly approvals: Approvals
        /** With it, the first group has the extension `ethereum`. */
        readonly ethereumChainId?: number | undefined
      }
    | { readonly kind: 'candidate'; readonly invitation: string }
}

/** Folder of an organisation, unless another one is named. */
export const FOLDER_DEFAULT = 'alliance'

/** Files in the folder of an organisation. */
export interface OrganisationFiles {
  readonly node: string
  /** `config.ini` of the node. */
  readonly config: string
  /** Certificates and groups of the node. */
  readonly conf: string
  readonly settings: string
  readonly memory: string
  readonly control: string
  readonly startAll: string
  readonly stopAll: string
}

/** The paths in the folder of an organisation. */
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

/** The folder of the node of an organisation. Any other folder is returned as it is. */
export function nodeFolderOf(folder: string): string {
  return isOrganisation(folder) ? filesOf(folder).node : folder
}

/** The certificate of the node of an organisation. Any other path is returned as it is. */
export function certificateFileOf(path: string): string {
  if (!isOrganisation(path)) return path
  return join(filesOf(path).conf, readSettings(path).isGuomi ? 'gmnode.crt' : 'node.crt')
}

/** The text of a new `group.N.ini` that keeps the state of all blocks, so that auditors can trace old transactions. */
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

/** The settings in the folder of an organisation. Throws `CLI_FILE_UNREADABLE`. */
export function readSettings(folder: string): AllianceSettings {
  return readJson<AllianceSettings>(filesOf(folder).settings)
}

/** Reads a file that this program wrote. Throws `CLI_FILE_UNREADABLE`. */
export function readJson<T>(file: string): T {
  try {
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- written by this program
    return JSON.parse(textOfFile(readFileSync(file))) as T
  } catch (error) {
    throw new UnreadableFileError(file, messageOf(error), error)
  }
}
