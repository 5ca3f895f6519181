import { expect, it } from 'vitest'
import { TrustedProxies } from './client-address.ts'

it.each([
  ['192.0.2.1', '192.0.2.9', '192.0.2.1'],
  ['10.0.0.1', '192.0.2.66, 192.0.2.9', '192.0.2.9'],
  ['::ffff:10.0.0.1', '192.0.2.9:4711, 10.0.0.2', '192.0.2.9'],
  ['::1', '[2001:db8::1]:4711', '2001:db8::1'],
  ['10.0.0.1', '192.0.2.66, unknown', '10.0.0.1'],
  ['10.0.0.1', undefined, '10.0.0.1'],
  [undefined, '192.0.2.9', ''],
])('takes a request of %s for %s as one of %s', (remoteAddress, header, client) => {
  const request = { socket: { remoteAddress }, headers: { 'x-forwarded-for': header } }
  expect(new TrustedProxies(['10.0.0.0/8', '[::1]']).addressOf(request)).toBe(client)
})

it.each([
  ['for=192.0.2.66, proto=https;For=192.0.2.9;by=10.0.0.1', undefined, '192.0.2.9'],
  ['for="[2001:db8::1]:4711", for="10.0.0.2:_port"', undefined, '2001:db8::1'],
  ['for="192.0.2.66, for=192.0.2.9', undefined, '192.0.2.9'],
  ['for=192.0.2.9;host="a\\",for=192.0.2.66;b"', undefined, '192.0.2.9'],
  ['for=192.0.2.66, proto=https', undefined, '10.0.0.1'],
  ['for=192.0.2.66, for=_hidden', undefined, '10.0.0.1'],
  ['for=192.0.2.9', '192.0.2.9', '192.0.2.9'],
  ['for=10.0.0.2', '192.0.2.9, 10.0.0.2', '192.0.2.9'],
  ['for=192.0.2.66', '192.0.2.9', '10.0.0.1'],
])('takes Forwarded: %s beside X-Forwarded-For: %s as %s', (forwarded, usual, client) => {
  const proxies = new TrustedProxies(['10.0.0.0/8'])
  const headers = { forwarded, 'x-forwarded-for': usual }
  expect(proxies.addressOf({ socket: { remoteAddress: '10.0.0.1' }, headers })).toBe(client)
  expect(proxies.addressOf({ socket: { remoteAddress: '192.0.2.1' }, headers })).toBe('192.0.2.1')
})

it.each(['proxy.example', '10.0.0.0/33', '10.0.0.0/', ''])('refuses the range %j', (range) => {
  expect(() => new TrustedProxies([range])).toThrow('an IP address or a range')
})
