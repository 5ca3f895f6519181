import semver from 'semver'

/**
 * Whether a version matches a `pragma solidity`. Compilers use npm's range syntax with fewer blanks: `>=0.4.22<0.9.0`,
 * `0.4.0-0.5.9`. Invalid ranges match any version, so that the compiler reports the error.
 */
export function satisfiesPragma(version: string, pragma: string): boolean {
  const range = pragma
    .replaceAll(/(?<=[\dxX*])\s*-\s*(?=[\dxX*])/g, ' - ')
    .replaceAll(/(?<=[\dxX*])(?=[<>=^~])/g, ' ')
  return semver.validRange(range) === null || semver.satisfies(version, range)
}
