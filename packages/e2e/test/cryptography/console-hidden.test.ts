// @module-tag system
import { execFile } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { startDevNode } from '@bcos-ts/node'
import { expect, it, onTestFinished } from 'vitest'
import { COMMAND } from '../support/chain-kit.ts'

it('the console issues, pays, withdraws and audits a hidden asset', async () => {
  const cwd = mkdtempSync(join(tmpdir(), 'bcos-ts-console-'))
  const node = await startDevNode({ hasHiddenTransfers: true })
  onTestFinished(async () => {
    await node.stop()
    rmSync(cwd, { recursive: true })
  })
  const run = async (...commands: readonly string[]): Promise<string> => {
    const args = [COMMAND, 'console', '--url', node.url, '-c', commands.join(';')]
    const env = { ...process.env, NO_COLOR: '1' }
    return (await promisify(execFile)(process.execPath, args, { cwd, env })).stdout
  }
  const keys = await run('getCurrentAccount', 'newViewingKey auditor.pem', 'newViewingKey own.pem')
  const [account, auditor] = keys.match(/0x[0-9a-f]+/g) ?? []
  const printed = await run(
    `createHiddenAsset euro ${auditor}`,
    'openHiddenAccount euro own.pem',
    `issueHiddenAsset euro ${account} 1000`,
    'collectHidden euro own.pem',
    `payHidden euro ${account} 250 own.pem`,
    'withdrawHidden euro 100 own.pem',
    'getHiddenBalance euro own.pem',
    'auditHidden euro auditor.pem',
  )
  const [, audit] = printed.split('available: 650\npending: 250\n')
  expect(audit, printed).toMatch(/\b250\b/)
})

it(
  'the console sells a receivable, swaps, recovers and proves, on a national chain',
  { tags: 'long' },
  async () => {
    const cwd = mkdtempSync(join(tmpdir(), 'bcos-ts-console-'))
    const node = await startDevNode({ hasHiddenSettlement: true, isGuomi: true })
    onTestFinished(async () => {
      await node.stop()
      rmSync(cwd, { recursive: true })
    })
    /** Prints errors too. */
    const as = (who: string, ...commands: readonly string[]): Promise<string> =>
      new Promise((resolve) => {
        const args = [
          COMMAND,
          'console',
          '--url',
          node.url,
          '--accounts',
          who,
          '--keep-going',
          '-c',
          commands.join(';'),
        ]
        const env = { ...process.env, NO_COLOR: '1' }
        execFile(process.execPath, args, { cwd, env }, (_, output, errors) =>
          resolve(output + errors),
        )
      })
    const ADDRESS = /0x[\da-f]{40}\b/g
    const first = await as(
      'seller',
      'getCurrentAccount',
      'deploy Receivables',
      'deploy HiddenNftSale',
      ...['auditor', 'found', 'second', 'bank', 'seller', 'next'].map(
        (name) => `newViewingKey ${name}.pem`,
      ),
    )
    const [seller, nft, shop] = new Set(first.match(ADDRESS))
    const [auditor, found, second] = first.match(/0x[\da-f]{66}/g) ?? []
    const [bank, token] =
      (await as('bank', 'getCurrentAccount', 'deploy Token Deposits 5000')).match(ADDRESS) ?? []
    const sale = `HiddenNftSale ${shop} sell ${nft} 1`
    await as(
      'seller',
      `grantCommitteeMember ${seller}`,
      `createBackedAsset cny ${token} 1 ${auditor}`,
      'createHiddenAsset gold',
      'openHiddenAccount cny seller.pem',
      'openHiddenAccount gold seller.pem',
      `issueHiddenAsset gold ${seller} 9`,
      'collectHidden gold seller.pem',
      `call Receivables ${nft} issue ${bank} invoice`,
    )
    const offered = await as(
      'bank',
      'openHiddenAccount cny bank.pem',
      'openHiddenAccount gold bank.pem',
      `depositHidden cny ${token} 2000 bank.pem`,
      'collectHidden cny bank.pem',
      `offerHidden cny ${seller} 950 0 bank.pem ${sale}`,
      `offerHidden cny ${seller} 950 60 bank.pem HiddenNftSale ${nft} sell ${shop} 1`,
      `offerHidden usd ${seller} 950 60 bank.pem ${sale}`,
      `offerHidden cny ${seller} 950 60 bank.pem ${sale}`,
      `offerHiddenSwap cny ${seller} 40 60 bank.pem gold 2`,
      'getHiddenBalance cny bank.pem',
    )
    expect(offered).toMatch(
      /locked: 990[^]*an offer lasts from 1[^]*has no function sell[^]*opened none in "usd"/,
    )
    const [offer, swap] = offered.match(/(?<="offer": ")\w+/g) ?? []
    const take = `takeHiddenOffer cny ${offer} 950 seller.pem ${sale}`
    const sold = await as(
      'seller',
      `freezeContract ${shop}`,
      take,
      `unfreezeContract ${shop}`,
      take,
      `call Receivables ${nft} approve ${shop} 1`,
      take,
      `releaseHiddenOffer ${offer}`,
      `takeHiddenSwap cny ${swap} 40 seller.pem gold 2`,
      `call Receivables ${nft} ownerOf 1`,
      'listHiddenOffers cny seller.pem',
      'replaceViewingKey cny seller.pem next.pem',
      'discloseHiddenPayment cny 0 next.pem payment.json',
      'createAuditorChange cny second.pem change.txt auditor.pem',
      `allowHiddenAuditor cny ${second}`,
      'replaceHiddenAuditor cny change.txt',
      'requestHiddenRecovery cny found.pem',
      `answerHiddenRecovery cny ${seller} ${found} second.pem answer.txt`,
      'recoverHidden cny found.pem answer.txt',
      'cancelViewingKeyChange cny',
      'withdrawHidden cny 990 found.pem',
      'getHiddenAsset cny',
      'auditHidden cny second.pem',
    )
    expect(sold).toContain(`Return values: ["${bank}"]`)
    expect(sold.match(/^error.*/gim)).toEqual([
      expect.stringContaining('the contract is frozen'),
      expect.stringContaining('approve this contract'),
      expect.stringContaining('settled already'),
    ])
    expect(sold).not.toMatch(/not known|unknown|to find out/)
    expect(sold).toMatch(
      /2000\W+deposit[^]*950\W+settlement[^]*40\W+settlement[^]* key [^]* auditor [^]* recovery [^]*990\W+withdrawal[^]*has 1010 of .* owes 1010/,
    )

    await node.stop()
    const [verify = ''] = /verifyHiddenPayment .*/.exec(sold) ?? []
    const text = readFileSync(join(cwd, 'payment.json'), 'utf8')
    writeFileSync(join(cwd, 'payment.json'), `\uFEFF${text.replaceAll('\n', '\r\n')}`, 'utf16le')
    writeFileSync(join(cwd, 'forged.json'), text.replace('"950"', '"951"'))
    expect(await as('court', verify, verify.replace('payment.json', 'forged.json'))).toMatch(
      /^proven amount: 950\nasset: cny[^]*not for this amount/,
    )
  },
)
