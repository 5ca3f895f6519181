import { concatBytes, fromHex, toHex } from '@bcos-ts/common'
import { describe, expect, it } from 'vitest'
import { bytesOf, readHandshake } from '../../test/national-vectors.ts'
import { fastestEngine } from './engine.ts'
import { finishedOf, masterSecret, preMasterSecret, sessionKeys } from './key-schedule.ts'
import { MessageReader, MessageType } from './messages.ts'
import { portableEngine } from './portable-engine.ts'
import { CHAIN_TLS } from './profile.ts'
import { type RecordCipher, recordCipher, RecordReader, RecordType } from './records.ts'

const engines = [
  ['OpenSSL', fastestEngine],
  ['portable code', portableEngine],
] as const

describe.each(['gm-p2p-tls', 'gm-channel-tls', 'gm-java-sdk-tls'])('the handshake %s', (name) => {
  const recorded = readHandshake(name)
  const of = (part: string): Uint8Array => bytesOf(recorded, part)
  const randoms = { client: of('clientRandom'), server: of('serverRandom') }
  const master = masterSecret(fastestEngine, of('preMasterSecret'), randoms)
  const keys = sessionKeys(fastestEngine, master, { ...randoms, mode: 'cbc' })

  it('has the secrets that both sides agreed on', () => {
    expect(toHex(master)).toBe(recorded['masterSecret'])
    const { client, server } = keys
    const block = [client.mac, server.mac, client.cipher, server.cipher].map(toHex)
    const { clientMac, serverMac, clientKey, serverKey } = recorded.keyBlock
    expect(block).toEqual([clientMac, serverMac, clientKey, serverKey])
  })

  it('has a secret that follows from the keys of one side', () => {
    const isClient = typeof recorded['clientEphemeralPrivateKey'] === 'string'
    const [own, peer] = isClient ? ['client', 'server'] : ['server', 'client']
    const pair = (kind: string) => ({
      secretKey: of(`${own}${kind}PrivateKey`),
      publicKey: of(`${own}${kind}PublicKey`),
    })
    const secret = preMasterSecret({
      own: { encryption: pair('Encryption'), ephemeral: pair('Ephemeral') },
      peer: {
        encryption: of(`${peer}EncryptionPublicKey`),
        ephemeral: of(`${peer}EphemeralPublicKey`),
      },
      isInitiator: isClient,
    })
    expect(toHex(secret)).toBe(recorded['preMasterSecret'])
  })

  it.each(engines)('is read to its end by %s', (_, engine) => {
    const readers = { client: new RecordReader(CHAIN_TLS), server: new RecordReader(CHAIN_TLS) }
    const messages = { client: new MessageReader(), server: new MessageReader() }
    const ciphers: { client?: RecordCipher; server?: RecordCipher } = {}
    const data = { client: '', server: '' }
    let transcript: Uint8Array = new Uint8Array(0)
    for (const { from, hex } of recorded.records) {
      for (const sent of readers[from].push(fromHex(hex))) {
        const { type, body } = ciphers[from]?.decrypt(sent) ?? sent
        if (type === RecordType.changeCipherSpec)
          ciphers[from] = recordCipher(engine, keys[from], { version: 0x0303, mode: 'cbc' })
        if (type === RecordType.data) data[from] += toHex(body)
        if (type !== RecordType.handshake) continue
        messages[from].push(body)
        const message = messages[from].next()
        if (message?.type === MessageType.finished) {
          const by = { isClient: from === 'client', transcript }
          expect(toHex(message.body)).toBe(toHex(finishedOf(engine, master, by)))
        }
        transcript = concatBytes(transcript, message?.whole ?? new Uint8Array(0))
        for (let more = messages[from].next(); more; more = messages[from].next()) {
          transcript = concatBytes(transcript, more.whole)
        }
      }
    }
    expect(data).toEqual(recorded.applicationData)
  })
})
