// `node scripts/release/compiler-licence.mjs SOLJSON`: prints the licence file of a Solidity compiler, with the place of its sources.
// The compiler itself has the text. The file LICENSE of the package `solc` covers only a wrapper, which we do not ship.
import { createRequire } from 'node:module'

const compiler = createRequire(import.meta.url)(process.argv[2])
/** The functions have had their prefix since 0.5. */
const ask = (name) =>
  compiler.cwrap(`_solidity_${name}` in compiler ? `solidity_${name}` : name, 'string', [])()
const [build, version] = /^([\d.]+)\+commit\.\w+/.exec(ask('version'))

console.log(`soljson.js is the Solidity compiler ${build}, unchanged from the npm package solc ${version}.
It is under GPL-3.0-or-later. Its sources and build scripts are at https://github.com/ethereum/solidity/tree/v${version}
The rest of this file is the statement that the compiler gives about its licence.

${ask('license').trim()}`)
