/** Identifier octets of ASN.1 types (X.690 §8.1.2) as they occur in keys and certificates. */
export const TAG = {
  boolean: 0x01,
  integer: 0x02,
  bitString: 0x03,
  octetString: 0x04,
  null: 0x05,
  oid: 0x06,
  utf8String: 0x0c,
  printableString: 0x13,
  t61String: 0x14,
  ia5String: 0x16,
  utcTime: 0x17,
  generalizedTime: 0x18,
  bmpString: 0x1e,
  sequence: 0x30,
  set: 0x31,
} as const

/** The tag of a context-specific element `[n]` whose content is other elements. */
export function contextTag(n: number): number {
  return 0xa0 | n
}

/** The tag `[n]` that stands in place of the tag of a primitive type. */
export function implicitTag(n: number): number {
  return 0x80 | n
}
