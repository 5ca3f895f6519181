import { promisify } from 'node:util'
import { deflateRaw, inflateRaw, inflateRawSync } from 'node:zlib'
import { bytesArgument } from '@bcos-ts/common/internal'

/** Maximum size of a piece of a backup. It is large because a key with its rows is never split. */
export const PIECE_BYTES_MAX = 1_073_741_824
const compress = promisify<Uint8Array, { readonly level: number }, Uint8Array>(deflateRaw)
const decompress = promisify<Uint8Array, { readonly maxOutputLength: number }, Uint8Array>(
  inflateRaw,
)

/** Compresses a piece of rows, outside of this thread. */
export async function packPiece(bytes: Uint8Array): Promise<Uint8Array> {
  return new Uint8Array(await compress(bytesArgument(bytes, 'bytes'), { level: 1 }))
}

/** Decompresses a piece of rows. Throws for invalid bytes, and for more than a gigabyte. */
export async function unpackPiece(packed: Uint8Array): Promise<Uint8Array> {
  return new Uint8Array(
    await decompress(bytesArgument(packed, 'packed'), { maxOutputLength: PIECE_BYTES_MAX }),
  )
}

/** Decompresses a piece of rows on this thread, for pieces that were checked before. */
export function unpackPieceSync(packed: Uint8Array): Uint8Array {
  return new Uint8Array(
    inflateRawSync(bytesArgument(packed, 'packed'), { maxOutputLength: PIECE_BYTES_MAX }),
  )
}
