/**
 * The program that reads and writes one folder for `folder-link.ts`.
 * @module
 */
import { FolderCalls, type FolderRequest } from './folder-calls.ts'

const calls = new FolderCalls(process.argv[2] ?? '')

/** `process.exit` would wait for a call that hangs. */
const end = (): void => void process.kill(process.pid, 'SIGKILL')

process.on('message', (request: FolderRequest) => {
  void calls.answer(request).then((answer) => process.send?.(answer))
})
process.on('disconnect', end)
// A terminal sends its signals to the parent too, which may need the folder while it stops.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => {})
if (!process.connected) end()
