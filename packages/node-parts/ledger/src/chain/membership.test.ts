import { versionRules } from '@bcos-ts/protocol'
import { describe, expect, it } from 'vitest'
import { readMembership } from './membership.ts'

const KEY = 'ab'.repeat(64)
const OTHER = '0c'.repeat(64)

function rows(
  ...members: readonly (readonly [nodeId: string, type: string, isRemoved?: boolean])[]
) {
  return {
    select: (table: string) =>
      (table === '_sys_config_' ? [] : members).map(([nodeId, type, isRemoved = false], id) => ({
        id,
        blockNumber: 0,
        isRemoved,
        fields: new Map([
          ['node_id', nodeId],
          ['type', type],
        ]),
      })),
  }
}

describe('members of a group', () => {
  it('are sealers and observers by their rows, sealers in order of their ids', () => {
    expect(
      readMembership(rows([KEY, 'sealer'], [OTHER, 'sealer'], ['1d'.repeat(64), 'observer'])),
    ).toEqual({
      sealers: [OTHER, KEY],
      workingSealers: [OTHER, KEY],
      observers: ['1d'.repeat(64)],
      sealersInRowOrder: [KEY, OTHER],
    })
  })

  it('are none whose name is no key: such a row must not stop consensus', () => {
    const { sealers, observers } = readMembership(
      rows(
        [KEY, 'sealer'],
        ['z'.repeat(128), 'sealer'],
        ['y'.repeat(128), 'observer'],
        ['', 'sealer'],
      ),
    )
    expect(sealers).toEqual([KEY])
    expect(observers).toEqual([])
  })

  it('of rPBFT are led by the first alone when nobody works, as after `addSealer` of the last who did', () => {
    const notice = {
      id: 0,
      blockNumber: 0,
      isRemoved: false,
      fields: new Map([['key', 'notify_rotate']]),
    }
    const members = rows([KEY, 'sealer'], [OTHER, 'sealer'])
    const storage = {
      select: (table: string) => (table === '_sys_config_' ? [notice] : members.select(table)),
    }
    expect(readMembership(storage).workingSealers).toEqual([OTHER])
    const appointed = rows([KEY, 'wSealer'], [OTHER, 'sealer'])
    const after = {
      select: (table: string) => (table === '_sys_config_' ? [notice] : appointed.select(table)),
    }
    expect(readMembership(after).workingSealers).toEqual([KEY])
  })

  it('of rPBFT before 2.6 work in turn: in each epoch the first leaves and the next joins', () => {
    const ids = ['0a', '0b', '0c', '0d'].map((byte) => byte.repeat(64))
    const config: Readonly<Record<string, readonly [value: string, enableNumber: string]>> = {
      notify_rotate: ['0', '0'],
      rpbft_epoch_sealer_num: ['3', '0'],
      rpbft_epoch_block_num: ['10', '5'],
    }
    const members = rows(...ids.map((id) => [id, 'sealer'] as const))
    const storage = {
      select(table: string, key: string) {
        if (table !== '_sys_config_') return members.select(table)
        const [value = '', enableNumber = ''] = config[key] ?? []
        const fields = new Map([
          ['value', value],
          ['enable_num', enableNumber],
        ])
        return [{ id: 0, blockNumber: 0, isRemoved: false, fields }]
      },
    }
    const at = (height: number): string => {
      const { workingSealers, firstTurn } = readMembership(storage, height, versionRules('2.5.0'))
      return `${workingSealers.map((id) => id.slice(0, 2)).join(' ')}, ${firstTurn} first`
    }
    expect(at(5)).toBe('0a 0b 0c, 0 first')
    expect(at(14)).toBe('0a 0b 0c, 0 first')
    expect(at(15)).toBe('0b 0c 0d, 0 first')
    expect(at(25)).toBe('0a 0c 0d, 1 first')
    expect(at(45)).toBe('0a 0b 0c, 0 first')
  })
})
