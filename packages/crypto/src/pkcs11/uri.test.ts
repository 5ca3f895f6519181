import { describe, expect, it } from 'vitest'
import { isPkcs11Uri, readPkcs11Uri } from './uri.ts'

const MODULE = '/usr/lib/softhsm/libsofthsm2.so'

describe('the address of a key in a PKCS#11 module', () => {
  it('names module, token and key, and perhaps the file with the PIN', () => {
    const place = { module: MODULE, token: 'the bank', key: 'alice' }
    const uri = `pkcs11:token=the%20bank;object=alice;type=private?module-path=${MODULE}`
    expect(isPkcs11Uri(uri)).toBe(true)
    expect(readPkcs11Uri(uri)).toEqual(place)
    for (const source of ['/run/pin', 'file:/run/pin', 'file:///run/pin']) {
      expect(readPkcs11Uri(`${uri}&pin-source=${source}`)).toEqual({
        ...place,
        pinFile: '/run/pin',
      })
    }
    const odd = 'pkcs11:object=a%3Bb%3Fc=d;token=%E9%93%B6%E8%A1%8C?module-path=m.so'
    expect(readPkcs11Uri(odd)).toEqual({ module: 'm.so', token: '银行', key: 'a;b?c=d' })
  })

  it('takes the attributes that p11tool prints, and a key by its id', () => {
    const path = 'model=SoftHSM%20v2;serial=01;slot-id=07;library-version=2;id=%FF%00a'
    expect(readPkcs11Uri(`pkcs11:${path}?module-path=m.so&module-name=m&x-vendor=1`)).toEqual({
      module: 'm.so',
      token: '',
      tokenAttributes: {
        model: 'SoftHSM v2',
        serial: '01',
        'slot-id': '7',
        'library-version': '2.0',
      },
      key: '',
      id: Uint8Array.of(0xff, 0, 0x61),
    })
  })

  it.each([
    ['account/alice.pem', 'it does not start with pkcs11:'],
    ['pkcs11:', 'module-path is missing'],
    [`pkcs11:token=bank?module-path=${MODULE}`, 'object is missing'],
    [`pkcs11:token=;object=alice?module-path=${MODULE}`, 'token is missing'],
    [`pkcs11:token=bank;object=alice;type=cert?module-path=${MODULE}`, 'private'],
    [`pkcs11:token=bank;object=alice;colour=1?module-path=${MODULE}`, 'colour is not one of'],
    [`pkcs11:slot-id=0x1;object=alice?module-path=${MODULE}`, 'not a decimal number'],
    [`pkcs11:id=%1?module-path=${MODULE}`, 'invalid % sequence'],
    [`pkcs11:token=%E9;object=alice?module-path=${MODULE}`, 'invalid % sequence'],
  ])('explains what is wrong with %s', (uri, reason) => {
    expect(() => readPkcs11Uri(uri)).toThrow(reason)
  })

  it('accepts no PIN, and does not repeat it', () => {
    const uri = `pkcs11:token=bank;object=alice?module-path=${MODULE}&pin-value=4711`
    expect(() => readPkcs11Uri(uri)).toThrow('pin-source')
    expect(() => readPkcs11Uri(uri)).not.toThrow('4711')
  })
})
