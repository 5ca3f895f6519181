/**
 * Operations that Node's buffers do faster than a loop. Platforms without them, such as browsers, use loops.
 * @module
 */
type Slice = (this: Uint8Array, start?: number, end?: number) => string
/** Returns the number of bytes written. Hexadecimal text is read up to the first invalid pair. */
type Write = (this: Uint8Array, text: string, at: number, length: number) => number

interface HostBuffer {
  readonly prototype: {
    readonly hexSlice?: Slice
    readonly latin1Slice?: Slice
    readonly hexWrite?: Write
    readonly latin1Write?: Write
  }
}

const host: HostBuffer | undefined = Reflect.get(globalThis, 'Buffer')

/** Shorter arrays are on the engine's heap. To move them out for the host costs more than a loop. */
const HOST_WRITE_MIN = 65

export const hexSlice: Slice | undefined = host?.prototype.hexSlice
export const latin1Slice: Slice | undefined = host?.prototype.latin1Slice

/** Writes text to bytes. Returns the number of bytes, or `undefined` where the host has no faster way. */
export function hostWrite(
  bytes: Uint8Array,
  text: string,
  encoding: 'hex' | 'latin1',
): number | undefined {
  if (host === undefined || bytes.length < HOST_WRITE_MIN) return undefined
  const { hexWrite, latin1Write } = host.prototype
  return (encoding === 'hex' ? hexWrite : latin1Write)?.call(bytes, text, 0, bytes.length)
}
