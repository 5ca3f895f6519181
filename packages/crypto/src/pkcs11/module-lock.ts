/**
 * Lets one thread at a time use a token, because finalising a module while another thread is inside it can crash the process.
 * @module
 */
import { sharedInteger } from '@bcos-ts/common/threads'

const NAME = 'bcos-ts PKCS#11 lock'
/** How long a thread waits for the lock before it takes it anyway. A thread that was terminated inside a module never releases the lock. */
const ABANDONED_MS = 60_000

export function withModuleLock<T>(work: () => T): T {
  const lock = sharedInteger(NAME)
  while (Atomics.exchange(lock, 0, 1) === 1) {
    if (Atomics.wait(lock, 0, 1, ABANDONED_MS) === 'timed-out') break
  }
  try {
    return work()
  } finally {
    Atomics.store(lock, 0, 0)
    Atomics.notify(lock, 0)
  }
}
