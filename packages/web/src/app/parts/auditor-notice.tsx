/** What a payer must know about the auditor of an asset. */
export function AuditorNotice({ text }: { readonly text: string | undefined }) {
  if (text === undefined) return null
  return (
    <p class="notice warning long" lang="en">
      {text}
    </p>
  )
}
