import { encode } from 'uqr'

/** The width of the empty border that QR readers need, in squares. */
const BORDER = 4

export function QrCode({ text, label }: { readonly text: string; readonly label: string }) {
  const { data } = encode(text, { border: BORDER })
  const squares = data.flatMap((row, y) =>
    row.flatMap((isDark, x) => (isDark ? [`M${x} ${y}h1v1h-1z`] : [])),
  )
  return (
    <svg class="qr" role="img" aria-label={label} viewBox={`0 0 ${data.length} ${data.length}`}>
      <path d={squares.join('')} />
    </svg>
  )
}
