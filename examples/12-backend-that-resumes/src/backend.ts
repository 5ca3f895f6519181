// Stores each event together with its position, and resumes behind the last one. Its database is a file of lines.
import { appendFileSync, fsyncSync, ftruncateSync, openSync, readFileSync } from 'node:fs'
import { Client, Contract } from '@bcos-ts/sdk'
import { webSocketTransport } from '@bcos-ts/sdk/websocket'
import { ABI } from './abi.ts'

const [url = '', address = '', path = ''] = process.argv.slice(2)
const file = openSync(path, 'a+')

// A crash can leave half a line. That event was not stored, and comes again.
const stored = readFileSync(file, 'latin1').replace(/[^\n]*$/, '')
ftruncateSync(file, stored.length)
const after = stored.split('\n').at(-2)?.split(' ')[0]

const client = new Client({ transport: webSocketTransport({ url }) })
const subscription = new Contract(address, { client, abi: ABI }).events(
  'Paid',
  ({ args, position }) => {
    // One write stores both. With SQL, use one row or one transaction.
    appendFileSync(file, `${position} ${args.order}\n`)
    fsyncSync(file)
    console.log(args.order.toString())
  },
  { from: 0, after },
)
// A failed write ends the program with its error. The next start resumes.
await subscription.ended
