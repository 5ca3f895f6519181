import type { AbiParameter } from '@bcos-ts/protocol/abi'
import { Field } from './layout.tsx'

/** One field with the name `argument` for each parameter of a function. */
export function ArgumentFields({ inputs }: { readonly inputs: readonly AbiParameter[] }) {
  return (
    <>
      {inputs.map(({ name, type }, index) => (
        <Field key={index} label={name || `#${index + 1}`} hint={type}>
          {type === 'bool' ? (
            <select name="argument">
              <option>true</option>
              <option>false</option>
            </select>
          ) : (
            <input name="argument" size={sizeOf(type)} autoComplete="off" spellcheck={false} />
          )}
        </Field>
      ))}
    </>
  )
}

/** Characters of an address, a hash, or an amount with 18 decimals. */
function sizeOf(type: string): number {
  if (type === 'address') return 44
  return /^u?int/.test(type) && !type.endsWith(']') ? 30 : 66
}
