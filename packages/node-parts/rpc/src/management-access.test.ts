import { describe, expect, it } from 'vitest'
import { downloadRefusal } from './management-access.ts'

const access = { token: 'secret', file: '/node/management.token' }
const requestOf = (remoteAddress: string, authorization = '') => ({
  headers: { authorization },
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- only the address is read
  socket: { remoteAddress } as never,
})

describe('the data of a group', () => {
  it('are given to clients with the token of the node', () => {
    expect(downloadRefusal(requestOf('192.0.2.1', 'Bearer secret'), access)).toBeUndefined()
    expect(downloadRefusal(requestOf('127.0.0.1'), access)).toMatch(/management\.token/)
  })

  it('are given only to clients on the same machine when the node has no token', () => {
    expect(downloadRefusal(requestOf('::ffff:127.0.0.1'), undefined)).toBeUndefined()
    expect(downloadRefusal(requestOf('192.0.2.1'), undefined)).toMatch(/on the machine of the node/)
  })
})
