/**
 * Records deployments and their ABIs, so that contracts can be called after a restart.
 * @module
 */
import { appendFile, mkdir, readFile, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { isBcosError } from '@bcos-ts/common'
import { type AbiItem, parseAbi } from '@bcos-ts/protocol/abi'
import { NewerDataError } from '@bcos-ts/protocol/internal'
import type { AbiErrorItem, AnyAbi } from '@bcos-ts/sdk/internal'
import {
  systemCodeOf,
  systemReasonOf,
  UnreadableFileError,
  UnwritableFileError,
} from '@bcos-ts/shell/internal'
import { errorsOf } from '@bcos-ts/solidity/internal'

/** A group of a chain. Addresses are valid only within it. */
export interface ChainGroup {
  /** Hash of the genesis block of the group, 0x hex. */
  readonly genesisHash: string
  readonly groupId: number
}

export interface Deployment extends ChainGroup {
  readonly timeMs: number
  readonly name: string
  /** 0x hex. */
  readonly address: string
  /** For a library: identifies its code, so that it can be reused. */
  readonly codeHash?: string
}

/** Number of deployments to read. Older ones stay in the file. */
const READ_MAX = 10_000
/** Format version of a line. */
const FORMAT = 1
const HASH_DIGITS = 18
/** Number of contracts whose errors are used. */
const ERRORS_OF_MAX = 100

export class Deployments {
  readonly #folder: string

  /** The first deployment creates `folder`. */
  constructor(folder: string) {
    this.#folder = folder
  }

  /** Records a deployment. Throws `CLI_FILE_UNWRITABLE`. */
  async add(deployment: Deployment, abi: AnyAbi): Promise<void> {
    const abiFile = this.#abiFile(deployment, deployment.address)
    try {
      await mkdir(dirname(abiFile), { recursive: true })
      await writeFile(abiFile, JSON.stringify(abi))
      await appendFile(this.#logFile, `${JSON.stringify({ format: FORMAT, ...deployment })}\n`)
    } catch (error) {
      throw new UnwritableFileError(this.#logFile, systemReasonOf(error), error)
    }
  }

  /** Deployments in a group, newest first. Throws `CLI_FILE_UNREADABLE`, `PROTOCOL_NEWER_DATA`. */
  async list({ genesisHash, groupId }: ChainGroup): Promise<readonly Deployment[]> {
    const text = await readFile(this.#logFile, 'utf8').catch((error: unknown) => {
      if (systemCodeOf(error) === 'ENOENT') return ''
      throw new UnreadableFileError(this.#logFile, systemReasonOf(error), error)
    })
    const lines = text.trimEnd().split('\n').slice(-READ_MAX)
    return lines
      .flatMap((line) => readDeployment(line, this.#logFile) ?? [])
      .filter((one) => one.genesisHash === genesisHash && one.groupId === groupId)
      .toReversed()
  }

  /** The latest deployment of a contract. */
  async latest(group: ChainGroup, name: string): Promise<Deployment | undefined> {
    return (await this.list(group)).find((one) => one.name === name)
  }

  /** The ABI of a contract that was deployed to this address under this name. */
  async abiAt(
    group: ChainGroup,
    name: string,
    address: string,
  ): Promise<readonly AbiItem[] | undefined> {
    const all = await this.list(group)
    const isThis = all.find((one) => one.address === address)?.name === name
    return isThis ? this.abi(group, address) : undefined
  }

  /** The ABI of a recorded deployment. */
  async abi(group: ChainGroup, address: string): Promise<readonly AbiItem[] | undefined> {
    const text = await readFile(this.#abiFile(group, address), 'utf8').catch(() => undefined)
    if (text === undefined) return undefined
    try {
      return parseAbi(text)
    } catch (error) {
      // A truncated file counts as missing, because the contract can be compiled again.
      if (isBcosError(error)) return undefined
      throw error
    }
  }

  /** Errors declared by recently deployed contracts of a group. */
  async errors(group: ChainGroup): Promise<readonly AbiErrorItem[]> {
    const newest = (await this.list(group)).slice(0, ERRORS_OF_MAX)
    const abis = await Promise.all(newest.map(async ({ address }) => this.abi(group, address)))
    return abis.flatMap((abi) => errorsOf(abi ?? []))
  }

  get #logFile(): string {
    return join(this.#folder, 'deployments.jsonl')
  }

  #abiFile({ genesisHash, groupId }: ChainGroup, address: string): string {
    const chain = `${genesisHash.slice(0, HASH_DIGITS)}-${groupId}`
    return join(this.#folder, 'abi', chain, `${address}.json`)
  }
}

/** `undefined` for a changed or truncated line. */
function readDeployment(line: string, file: string): Deployment | undefined {
  try {
    const found: Partial<Deployment & { readonly format: number }> | null = JSON.parse(line)
    const { format = 1, timeMs, genesisHash, groupId, name, address, codeHash } = found ?? {}
    if (format > FORMAT) throw new NewerDataError(file, format, FORMAT)
    if (typeof timeMs !== 'number' || typeof groupId !== 'number') return undefined
    if (typeof genesisHash !== 'string' || typeof name !== 'string') return undefined
    if (typeof address !== 'string') return undefined
    const deployment = { timeMs, genesisHash, groupId, name, address }
    return typeof codeHash === 'string' ? { ...deployment, codeHash } : deployment
  } catch (error) {
    if (isBcosError(error)) throw error
    return undefined
  }
}
