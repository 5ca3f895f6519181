/**
 * What people hand to the software of a member: payment lists, recovery files and invitations.
 * @module
 */
import { Buffer } from 'node:buffer'
import { readFileSync } from 'node:fs'
import { decodeInvitation, encodeInvitation } from '@bcos-ts/alliance'
import { concatBytes, fromHex, fromUtf8, utf8 } from '@bcos-ts/common/internal'
import { guomiSuite, sha256, standardSuite } from '@bcos-ts/crypto'
import { fileOf } from '@bcos-ts/fixtures/packages'
import { parseRecoveryFile, recoveryText } from '@bcos-ts/recovery/internal'
import { typedUnits } from '@bcos-ts/service/internal'
import { readList } from '@bcos-ts/service/internal/agent'
import { unseal } from '@bcos-ts/shell/internal/sealed'
import type { Parser } from './parsers.ts'

const CNY = { name: 'cny', decimals: 2, isHidden: true }
const CHECK_BYTES = 4

const LISTS = [
  utf8('to,amount,asset,reference,memo\r\nbank-b,"1,250.50",cny,"invoice ""7""",a\r\n'),
  utf8('sep=;\nMarch;2026-03-31\nPayee name;Amount (CNY);Note\nbank-b;1.250,50;="007"\n'),
  utf8('bank-b,12.50,cny,"two\nlines"\nbank-c,3\n'),
  Buffer.from('\uFEFF收款人\t金额（元）\t备注\n乙银行\t￥１２．５０\t货款\n', 'utf16le'),
]

const RECOVERY_FILES = ['standard', 'guomi'].map((suite) =>
  readFileSync(fileOf('recovery', `test/fixtures/${suite}.recovery`)),
)

const INVITATIONS = [standardSuite, guomiSuite].flatMap((suite) =>
  ['bank.example', '192.0.2.1', '2001:db8::1'].map((host) =>
    encodeInvitation({
      suite,
      host,
      port: 30_400,
      name: 'bank-b',
      alliance: 'ab'.repeat(8),
      fingerprint: 'cd'.repeat(16),
      untilMs: 1_800_000_000_000,
      secret: new Uint8Array(16).fill(7),
    }),
  ),
)

/** Anybody can compute a checksum, so each format that has one is also read with a right one. */
export const MEMBER_PARSERS: readonly Parser[] = [
  {
    name: 'payment list',
    kind: 'ini',
    samples: LISTS,
    // An input can have 30,000 rows, and only the command of its own user reads it.
    slowMs: 2500,
    read: (bytes) => readList(bytes).rows.map((row) => typedUnits(row.amount, CNY, 'amount')),
  },
  {
    name: 'payment list in GBK',
    kind: 'ini',
    // 成员,金额
    samples: [concatBytes(fromHex('b3c9d4b12cbdf0b6ee'), utf8('\nbank-b,5\n'))],
    slowMs: 2500,
    read: (bytes) => readList(bytes, { encoding: 'gbk' }),
  },
  {
    name: 'typed amount',
    kind: 'ini',
    samples: ['1,250.50', "CNY 1'250,5", '１２．５元'].map((one) => utf8(one)),
    read: (bytes) => typedUnits(fromUtf8(bytes), CNY, 'amount'),
  },
  {
    name: 'recovery file',
    kind: 'json',
    samples: RECOVERY_FILES,
    read: (bytes) => parseRecoveryFile(bytes, 'file'),
  },
  ...RECOVERY_FILES.map((bytes) => parseRecoveryFile(bytes, 'file')).map((file): Parser => ({
    name: `${file.suite} recovery key with its checksum`,
    kind: 'ini',
    samples: [utf8(file.sealedKey)],
    read: (bytes) => {
      const text = recoveryText({ ...file, sealedKey: fromUtf8(bytes) })
      const { suite, sealedKey } = parseRecoveryFile(utf8(text), 'file')
      // Stretching a passphrase would take half a second for each input.
      return unseal(suite, new Uint8Array(32), fromHex(sealedKey))
    },
  })),
  {
    name: 'invitation',
    kind: 'pem',
    samples: INVITATIONS.map((one) => utf8(`> "${one}".\n`)),
    read: (bytes) => decodeInvitation(fromUtf8(bytes)),
  },
  {
    name: 'invitation with its checksum',
    kind: 'bytes',
    samples: INVITATIONS.map((one) => Buffer.from(one, 'base64url').subarray(0, -CHECK_BYTES)),
    read: (body) =>
      decodeInvitation(
        Buffer.concat([body, sha256(body).subarray(0, CHECK_BYTES)]).toString('base64url'),
      ),
  },
]
