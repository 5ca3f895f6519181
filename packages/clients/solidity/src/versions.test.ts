import { describe, expect, it } from 'vitest'
import { satisfiesPragma } from './versions.ts'

const OFFERED = ['0.8.39', '0.6.10', '0.5.2', '0.4.25']

describe('a pragma is read as the compilers read it', () => {
  // Each row is what the four compilers themselves accept.
  it.each([
    ['^0.4.25', '0.4.25'],
    ['^ 0.4.25', '0.4.25'],
    ['= 0.4.25', '0.4.25'],
    ['>=0.4.22 <0.9.0', '0.8.39 0.6.10 0.5.2 0.4.25'],
    ['>=0.4.22<0.9.0', '0.8.39 0.6.10 0.5.2 0.4.25'],
    ['>= 0.4.22 < 0.6.0', '0.5.2 0.4.25'],
    ['>0.4.24 <=0.6.10', '0.6.10 0.5.2 0.4.25'],
    ['^0.4.24||^0.6.0', '0.6.10 0.4.25'],
    ['>=0.4.22 <0.6.0 || >=0.8.0', '0.8.39 0.5.2 0.4.25'],
    ['0.4.0 - 0.5.9', '0.5.2 0.4.25'],
    ['0.4.0-0.5.9', '0.5.2 0.4.25'],
    ['0.4 - 0.6', '0.6.10 0.5.2 0.4.25'],
    ['*', '0.8.39 0.6.10 0.5.2 0.4.25'],
    ['0.6.x', '0.6.10'],
    ['0.6', '0.6.10'],
    ['~0.6.0', '0.6.10'],
    ['^0.6.0 ^0.6.5', '0.6.10'],
    ['^0.6.0 <0.6.5', ''],
    ['>0.5', '0.8.39 0.6.10'],
    ['^1.0.0', ''],
  ])('%s: %s', (pragma, versions) => {
    const fitting = OFFERED.filter((version) => satisfiesPragma(version, pragma))
    expect(fitting.join(' ')).toBe(versions)
  })

  it('and left to them when it is none', () => {
    expect(satisfiesPragma('0.6.10', '=>0.6.0')).toBe(true)
  })
})
