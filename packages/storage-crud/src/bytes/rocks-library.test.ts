import { expect, it } from 'vitest'
import { whyNoRocks } from './rocks-library.ts'

it.each([
  ["/lib64/libc.so.6: version `GLIBC_2.34' not found", /too old.*GLIBC_2\.34; use the Docker/],
  ["libstdc++.so.6: version `GLIBCXX_3.4.30' not found", /too old.*GLIBCXX_3\.4\.30;/],
  ['Cannot find module\nRequire stack', /\(Cannot find module\); install bcos-ts again/],
])('names a remedy that can help after %j', (message, remedy) => {
  expect(whyNoRocks(new Error(message))).toMatch(remedy)
})
