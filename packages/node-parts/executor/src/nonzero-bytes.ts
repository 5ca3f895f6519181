const words = new Int32Array(256)
const bytes = new Uint8Array(words.buffer)

/**
 * Counts the nonzero bytes of call data, for its gas. Reads 32-bit words, because a loop over bytes would cost a tenth
 * of a cheap call.
 */
export function nonzeroBytes(data: Uint8Array): number {
  let count = 0
  for (let at = 0; at < data.length; at += bytes.length) {
    const part = data.length <= bytes.length ? data : data.subarray(at, at + bytes.length)
    const end = (part.length + 3) >> 2
    words[end - 1] = 0
    bytes.set(part)
    for (let i = 0; i < end; i++) {
      const word = words[i]!
      if (word === 0) continue
      // Sets the highest bit of each nonzero byte. The multiplication then adds up these four bits.
      const flags = (((word & 0x7f7f_7f7f) + 0x7f7f_7f7f) | word) & 0x8080_8080
      count += Math.imul(flags >>> 7, 0x0101_0101) >>> 24
    }
  }
  return count
}
