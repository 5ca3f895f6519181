// Writes fixtures/light-client/vectors/light-client.json anew: pnpm --filter @bcos-ts/light-client vectors
import { writeFileSync } from 'node:fs'
import { standardSuite } from '@bcos-ts/crypto'
import { lightCases } from '@bcos-ts/fixtures/light-client/cases'
import { fileOf } from '@bcos-ts/fixtures/packages'

const file = fileOf('fixtures', 'light-client/vectors/light-client.json')
writeFileSync(file, `${JSON.stringify(lightCases(standardSuite), null, 1)}\n`)
