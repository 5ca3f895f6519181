import { fromHex, utf8 } from '@bcos-ts/common'
import { expect, it } from 'vitest'
import { readUploads, type Upload } from './uploads.ts'

const upload = (path: string, content: string | Uint8Array): Upload => ({
  name: path.replace(/^.*\//, ''),
  webkitRelativePath: path.includes('/') ? path : '',
  arrayBuffer: async () =>
    new Uint8Array(typeof content === 'string' ? utf8(content) : content).buffer,
})

it('takes the sources of a project in UTF-8 or the chosen encoding, and only the packages that they import', async () => {
  const files = await readUploads(
    [
      upload('shop/contracts/Shop.sol', '\uFEFFimport "lib/A.sol"; import "Table.sol";'),
      upload('shop/contracts/OLD.SOL', fromHex('2f2f20d6d0cec4')),
      upload('shop/contracts/._Shop.sol', '\0'),
      upload('shop/README.md', ''),
      upload('shop/node_modules/lib/A.sol', 'import "./B.sol";'),
      upload('shop/node_modules/lib/B.sol', ''),
      upload('shop/node_modules/lib/Unused.sol', ''),
      upload('Single.sol', '// 库'),
    ],
    'gbk',
  )
  expect(Object.fromEntries(files)).toEqual({
    'contracts/Shop.sol': 'import "lib/A.sol"; import "Table.sol";',
    'contracts/OLD.SOL': '// 中文',
    'Single.sol': '// 库',
    'lib/A.sol': 'import "./B.sol";',
    'lib/B.sol': '',
  })
})
