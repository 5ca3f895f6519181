/** Lets the browser save a file. */
export function download(content: Blob, name: string): void {
  const url = URL.createObjectURL(content)
  const link = document.createElement('a')
  link.href = url
  link.download = name
  link.click()
  // The URL is revoked later, because the browser has started to read it only after this turn of the event loop.
  setTimeout(() => URL.revokeObjectURL(url), 60_000)
}
