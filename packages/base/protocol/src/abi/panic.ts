/** Meaning of the codes of `Panic(uint256)`, which code of Solidity 0.8 returns. */
const MEANINGS: Readonly<Record<number, string>> = {
  0x00: 'the compiler put a check here that failed',
  0x01: 'an assertion is false',
  0x11: 'an arithmetic operation overflowed or underflowed',
  0x12: 'a division or modulo by zero',
  0x21: 'a number is no value of its enum',
  0x22: 'a byte array in storage is wrongly encoded',
  0x31: 'pop on an empty array',
  0x32: 'an array index is out of bounds',
  0x41: 'too much memory was asked for',
  0x51: 'a function variable was called that was never set',
}

/** `an array index is out of bounds (panic 0x32)`. */
export function panicMeaning(code: bigint): string {
  const shown = `panic 0x${code.toString(16).padStart(2, '0')}`
  const meaning = MEANINGS[Number(code)]
  return meaning === undefined ? shown : `${meaning} (${shown})`
}
