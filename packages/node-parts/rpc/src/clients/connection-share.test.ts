import { silentLogger } from '@bcos-ts/common'
import { describe, expect, it } from 'vitest'
import { ConnectionShare } from './connection-share.ts'

function shareOf(connectionsMax: number, connectionsPerAddressMax?: number) {
  const share = new ConnectionShare({ connectionsMax, connectionsPerAddressMax }, silentLogger)
  const closed: string[] = []
  const enter = (name: string, address = name.replace(/\d+$/, '')) =>
    share.enter(address, () => closed.push(name))
  return { enter, closed }
}

describe('places for connections', () => {
  it('are taken from the busiest address, the connection that was idle for the longest first', () => {
    const { enter, closed } = shareOf(5)
    enter('a1')
    const [b1, b2] = [enter('b1'), enter('b2')]
    enter('b3')
    enter('c1')
    b1.touch()
    b2.isBusy = true
    enter('d1')
    enter('e1')
    expect(closed).toEqual(['b3', 'b1'])
  })

  it('are not taken from others by an address that has as many as they', () => {
    const { enter, closed } = shareOf(4)
    for (const name of ['a1', 'a2', 'b1', 'b2', 'b3', 'b4']) enter(name)
    expect(closed).toEqual(['b1', 'b2'])
  })

  it('are taken from who waits for an answer when nobody else is there, and given back once', () => {
    const { enter, closed } = shareOf(1)
    const first = enter('a1')
    first.isBusy = true
    const second = enter('b1')
    first.leave()
    expect(closed).toEqual(['a1'])
    second.leave()
    enter('c1')
    expect(closed).toEqual(['a1'])
  })

  it('are bounded for each address where the caller wants that', () => {
    const { enter, closed } = shareOf(10, 2)
    for (const name of ['a1', 'b1', 'a2', 'a3']) enter(name)
    expect(closed).toEqual(['a1'])
  })

  it('belong together for all addresses of one network of IPv6, and for both forms of IPv4', () => {
    const { enter, closed } = shareOf(10, 1)
    enter('1', '2001:db8:0:7::1')
    enter('2', '2001:db8:0:8::1')
    enter('3', '2001:db8::7:aaaa:bbbb:cccc:dddd')
    enter('4', '::ffff:10.0.0.1')
    enter('5', '10.0.0.1')
    expect(closed).toEqual(['1', '4'])
  })
})
