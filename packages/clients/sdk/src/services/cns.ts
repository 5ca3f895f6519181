import { address0x } from '../client/hex.ts'
import { JsonReader, readList } from '../json/read.ts'
import { NativeAddress, type NativeResult, type NativeUser } from './native-contract.ts'
import { SystemContract } from './system-contract.ts'

/** A registered contract. */
export interface CnsEntry {
  readonly name: string
  readonly version: string
  /** The contract's address, as the text that was registered. */
  readonly address: string
  readonly abi: string
}

/** Contract names: `CNS` (protocol/system-contracts §5). */
export class Cns {
  readonly #contract: SystemContract

  constructor(user: NativeUser) {
    this.#contract = new SystemContract(user, NativeAddress.cns)
  }

  /**
   * Registers a version of a contract under a name. Codes: -50000, -50102 invalid address, -51200 the version exists, -51201 the version is
   * too long.
   */
  registerCns(entry: CnsEntry): Promise<NativeResult> {
    const { name, version, address, abi } = entry
    return this.#contract.write({
      signature: 'insert(string,string,string,string)',
      values: [name, version, address0x(address), abi],
    })
  }

  selectByName(name: string): Promise<readonly CnsEntry[]> {
    return this.#select('selectByName(string)', [name])
  }

  /** The entries with this name and version: at most one. */
  selectByNameAndVersion(name: string, version: string): Promise<readonly CnsEntry[]> {
    return this.#select('selectByNameAndVersion(string,string)', [name, version])
  }

  /** The address of a version of a name, as `0x` text. Throws `SDK_CALL_FAILED` for an unknown version. */
  async getContractAddress(name: string, version: string): Promise<string> {
    const [address] = await this.#contract.read({
      signature: 'getContractAddress(string,string)',
      values: [name, version],
      outputs: ['address'],
    })
    return String(address)
  }

  async #select(signature: string, values: readonly string[]): Promise<readonly CnsEntry[]> {
    return readList(signature, await this.#contract.readJson({ signature, values }), readEntry)
  }
}

function readEntry(method: string, value: unknown): CnsEntry {
  const json = new JsonReader(method, value)
  return {
    name: json.text('name'),
    version: json.text('version'),
    address: json.text('address'),
    abi: json.text('abi'),
  }
}
