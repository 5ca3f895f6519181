import { toHex } from '@bcos-ts/common'
import { standardSuite as suite } from '@bcos-ts/crypto'
import * as protocol from '@bcos-ts/protocol/internal'
import * as abi from '@bcos-ts/protocol/internal/abi'
import * as channel from '@bcos-ts/protocol/internal/channel'
import * as ethereum from '@bcos-ts/protocol/internal/ethereum'
import { FIELDS, HEADER, KEYS, transactionWith } from '../samples.ts'
import type { Row, Table } from '../table.ts'

const view = 'The section Memory of the README lists it.'
const FRAME = { type: 1, seq: channel.PUSH_SEQ, result: 0 }
const RECEIPT = {
  gasUsed: 1n,
  contractAddress: FIELDS.to,
  logBloom: HEADER.logBloom,
  status: 0,
  remainGas: 0n,
  logs: [],
}

const one: Row['bytes'] = (random) => [random(1, 100)]
const hashes: Row['bytes'] = (random) => [random(32), random(32)]
const list: Row['bytes'] = (random) => [protocol.wrapList(protocol.encodeBytes(random(0, 99)))]
const signed: Row['bytes'] = (random) => [transactionWith(random(9)).raw]
const signedList: Row['bytes'] = (random) => [
  protocol.encodeTransactionList([transactionWith(random(9))]),
]
const frame: Row['bytes'] = (random) => [channel.encodeChannelFrame({ ...FRAME, data: random(9) })]

export const table: Table = {
  rows: [
    { name: 'encodeBytes', bytes: one, call: protocol.encodeBytes },
    {
      name: 'encodeBytes of one byte',
      bytes: () => [Uint8Array.of(1)],
      call: protocol.encodeBytes,
    },
    { name: 'encodeList', bytes: hashes, call: (...items) => protocol.encodeList(items) },
    { name: 'wrapList', bytes: one, call: protocol.wrapList },
    { name: 'decodeList', bytes: list, view, call: (bytes) => protocol.decodeList(bytes) },
    { name: 'decodeSequence', bytes: list, view, call: (bytes) => protocol.decodeSequence(bytes) },
    { name: 'hashTextsOf', bytes: hashes, call: (...all) => protocol.hashTextsOf(all, suite) },
    { name: 'merkleLeaf', bytes: one, call: (hash) => protocol.merkleLeaf(1, hash) },
    { name: 'merkleRoot', bytes: hashes, call: (...all) => protocol.merkleRoot(all, suite) },
    { name: 'merkleProof', bytes: hashes, call: (...all) => protocol.merkleProof(all, 0, suite) },
    {
      name: 'logBloom',
      bytes: hashes,
      call: (...topics) =>
        protocol.logBloom([{ address: FIELDS.to, topics, data: FIELDS.data }], suite),
    },
    {
      name: 'hashHeader',
      bytes: hashes,
      call: (dbHash, extra) =>
        protocol.hashHeader({ ...HEADER, dbHash, extraData: [extra] }, suite),
    },
    {
      name: 'encodeReceipt',
      bytes: hashes,
      call: (stateRoot, output) => protocol.encodeReceipt({ ...RECEIPT, stateRoot, output }),
    },
    {
      name: 'outcomeOf and errorCodeOf',
      bytes: () => [abi.encodeAbi(['int256'], [-5])],
      call: (output) => protocol.outcomeOf(abi.NativeAddress.crud, { status: 0, output }),
    },
    {
      name: 'encodeSigned',
      bytes: (random) => [random(9), random(9), random(65)],
      call: (data, extraData, signature) =>
        protocol.encodeSigned({ ...FIELDS, data, extraData }, signature),
    },
    {
      name: 'decodeTransaction',
      bytes: signed,
      call: (raw) => protocol.decodeTransaction(raw, suite).data,
    },
    {
      name: 'decodeAnyTransaction',
      bytes: signed,
      view,
      call: (raw) => ethereum.decodeAnyTransaction(raw, suite).data,
    },
    {
      name: 'adoptClaims',
      runs: 1,
      bytes: () => [KEYS.publicKey, Uint8Array.of(1)],
      call: (publicKeys, valid) => {
        const transaction = transactionWith(FIELDS.data)
        protocol.adoptClaims(
          [{ transaction, signer: KEYS.publicKey }],
          { publicKeys, valid },
          suite,
        )
        return transaction.sender(suite)
      },
    },
    {
      name: 'encodeTransactionList',
      bytes: signed,
      call: (raw) => protocol.encodeTransactionList([{ raw }]),
    },
    { name: 'countTransactionList', bytes: signedList, call: protocol.countTransactionList },
    {
      name: 'splitTransactionList',
      bytes: signedList,
      view,
      call: (bytes) => protocol.splitTransactionList(bytes),
    },
    {
      name: 'decodeTransactionList',
      bytes: signedList,
      view,
      call: (bytes) => protocol.decodeTransactionList(bytes, suite),
    },
    {
      name: 'decodeBlock',
      view,
      bytes: (random) => [
        protocol.encodeBlock(
          {
            header: HEADER,
            transactions: [transactionWith(random(9))],
            signatures: [],
            receipts: [],
          },
          suite,
        ),
      ],
      call: (bytes) => protocol.decodeBlock(bytes, suite),
    },
    {
      name: 'encodeAbi',
      text: 'hex',
      bytes: (random) => [random(1, 70), random(4), random(20)],
      call: (...values) => abi.encodeAbi(['bytes', 'bytes4', 'address'], values),
    },
    {
      name: 'decodeResult and decodeAbi',
      bytes: (random) => [abi.encodeAbi(['bytes'], [random(0, 70)])],
      call: (output) =>
        abi.decodeResult({ type: 'function', outputs: [{ name: '', type: 'bytes' }] }, output),
    },
    {
      name: 'encodeErrorText',
      bytes: one,
      text: 'utf8',
      call: (text) => abi.encodeErrorText(text, suite),
    },
    {
      name: 'decodeErrorText',
      bytes: (random) => [abi.encodeErrorText(random(9), suite)],
      call: (output) => abi.decodeErrorText(output, suite),
    },
    {
      name: 'decodeDescription',
      bytes: () => [abi.encodeDescription({ name: 'Shop', abi: [] })],
      call: abi.decodeDescription,
    },
    {
      name: 'encodeChannelFrame',
      bytes: one,
      call: (data) => channel.encodeChannelFrame({ ...FRAME, data }),
    },
    { name: 'decodeChannelFrame', bytes: frame, view, call: channel.decodeChannelFrame },
    {
      name: 'ChannelFrameDecoder',
      bytes: frame,
      call: (piece) => {
        const decoder = new channel.ChannelFrameDecoder()
        decoder.push(piece)
        return () => decoder.next()
      },
    },
    { name: 'withTopic', bytes: one, call: (payload) => channel.withTopic('orders', payload) },
    {
      name: 'splitTopic',
      view,
      bytes: (random) => [channel.withTopic('orders', random(9))],
      call: channel.splitTopic,
    },
    {
      name: 'delegateIn',
      bytes: (random) => [ethereum.delegationCode(toHex(random(20)))],
      call: ethereum.delegateIn,
    },
    { name: 'newerInstructionIn', bytes: one, call: ethereum.newerInstructionIn },
  ],
  withoutRow: { 'It writes into its argument.': ['writeChannelHeader'] },
}
