/**
 * Operations that Node's buffers do faster than a loop. Platforms without them, such as browsers, use loops.
 * @module
 */
type Slice = (this: Uint8Array, start?: number, end?: number) => string

interface HostBuffer {
  readonly prototype: {
    readonly hexSlice?: Slice
    readonly latin1Slice?: Slice
  }
  /** A buffer over the same memory. */
  from(memory: ArrayBufferLike, offset: number, length: number): WritableBuffer
}

interface WritableBuffer {
  /** Returns the number of bytes written. Hexadecimal text is read up to the first invalid pair. */
  write(text: string, encoding: 'hex' | 'latin1'): number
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
  return host.from(bytes.buffer, bytes.byteOffset, bytes.length).write(text, encoding)
}
