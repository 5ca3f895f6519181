const PIECE_BYTES = 262_144

export interface PieceWriter {
  /** Calls back when the part has been sent. */
  readonly write: (piece: Uint8Array, isLast: boolean, onWritten: () => void) => void
  readonly onPiece: ((count: number) => void) | undefined
  readonly onWritten: () => void
}

/** Sends each part after the previous one. This detects clients that do not read, while slow ones continue. */
export function writePieces(bytes: Uint8Array, { write, onPiece, onWritten }: PieceWriter): void {
  const send = (from: number): void => {
    const piece = bytes.subarray(from, from + PIECE_BYTES)
    const end = from + piece.length
    write(piece, end === bytes.length, () => {
      if (end === bytes.length) {
        onWritten()
        return
      }
      onPiece?.(piece.length)
      send(end)
    })
  }
  send(0)
}
