// For `node --require`: appends what each TLS socket has decrypted to a file in BCOS_TS_TLS_RECORDS.
const { appendFileSync } = require('node:fs')
const { randomUUID } = require('node:crypto')
const path = require('node:path')
const { Readable } = require('node:stream')
const { TLSSocket } = require('node:tls')

const [, organisation, part] = /([\w-]+)\/(node0|agent)\//.exec(process.argv.join(' ')) ?? []
const files = new WeakMap()

if (organisation !== undefined)
  TLSSocket.prototype.push = function (bytes, encoding) {
    if (!files.has(this)) files.set(this, `${organisation}.${part}.${randomUUID()}`)
    if (bytes) appendFileSync(path.join(process.env.BCOS_TS_TLS_RECORDS, files.get(this)), bytes)
    return Readable.prototype.push.call(this, bytes, encoding)
  }
