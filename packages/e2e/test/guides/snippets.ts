/** The tests of the TypeScript snippets, for the workspace and for installed archives. */
import { toHex } from '@bcos-ts/common'
import { SOFTHSM } from '@bcos-ts/fixtures/crypto/soft-token'
import { testAuthority, testMember } from '@bcos-ts/fixtures/secure-link/tlcp-certificates'
import { compileText } from '@bcos-ts/solidity'
import { afterAll, beforeAll, describe, it } from 'vitest'
import { type Block, blocksOf } from './blocks.ts'
import { guide, READMES } from './pages.ts'
import { Reader } from './reader.ts'

const IN_ORDER = { concurrent: false }

/** Guides that take long to start their chains or to compile their contracts. */
const WITH_CHAINS = new Set(
  ['between-chains', 'national-cryptography', 'unknown-outcome', 'upgrade-a-contract'].map(guide),
)

/** What the snippets of the SDK deploy. */
const COUNTER = `pragma solidity ^0.6.0;
contract Counter {
    uint256 public count;
    event Transfer(uint256 to);
    constructor(string memory) public {}
    function add(uint256 by) public { count += by; emit Transfer(by); }
}`

/** What the READMEs assume: a running chain, a stopped one, a compiled contract, and certificates for TLCP. */
export async function prepare(reader: Reader): Promise<void> {
  const { abi, code } = compileText(COUNTER, 'Counter')
  reader.save('counter.json', JSON.stringify({ abi, code: toHex(code) }))
  const member = testMember(testAuthority(), 'server')
  reader.save('national/ca.crt', member.ca)
  reader.save('national/sign.crt', member.certificate)
  reader.save('national/sign.key', member.key)
  reader.save('national/enc.crt', member.encryptionCertificate)
  reader.save('national/enc.key', member.encryptionKey)
  await reader.type('bcos-ts build-chain -R -l 127.0.0.1:2')
  await reader.type('nodes/127.0.0.1/start_all.sh')
  await reader.type(
    'bcos-ts build-chain -R -l 127.0.0.1:1 -p 30303,20203,8548 -o stopped-chain/nodes',
  )
}

const programsOf = (page: string): readonly Block[] =>
  blocksOf(page).filter(({ language }) => language === 'ts')

/** Runs the guides, each in a project of its own, and the `ts` blocks of all READMEs in a common one. */
export function describeSnippets(guides: readonly string[], modules?: string): void {
  // Two pages at a time: a guide and a README.
  describe.concurrent('guides', () => {
    for (const page of guides) {
      const lacksHsm = page === guide('keys-in-hardware') && SOFTHSM === undefined
      const hint = lacksHsm ? ' (skipped: SoftHSM is missing: apt-get install softhsm2)' : ''
      const options = { ...IN_ORDER, tags: WITH_CHAINS.has(page) ? ['long'] : [] }
      it.skipIf(lacksHsm)(`follows ${page}${hint}`, options, async (test) => {
        const reader = await Reader.during(test, modules)
        await reader.follow(blocksOf(page).filter(({ marks }) => !marks.has('slow')))
      })
    }
  })

  describe.concurrent('READMEs', () => {
    let reader: Reader
    beforeAll(async () => {
      reader = await Reader.open(modules)
      await prepare(reader)
    })
    afterAll(() => reader.shell.close())

    it.for(READMES.filter((page) => programsOf(page).length > 0))('runs %s', IN_ORDER, (page) =>
      reader.follow(programsOf(page)),
    )
  })
}
