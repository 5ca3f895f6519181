import { fileOf, PACKAGE_NAMES } from '@bcos-ts/fixtures/packages'
import { expect, it } from 'vitest'
import { isOfPackage } from './fingerprint.ts'

it('leaves the code of each package of a checkout out of a fingerprint, whatever its group', () => {
  const isCounted = (name: string): boolean => !isOfPackage(fileOf(name, 'dist/index.js').href)
  expect(PACKAGE_NAMES.filter(isCounted)).toEqual([])
})
