/** Return codes of PKCS#11 functions (PKCS#11 2.40 §5.1) that need another reaction than an error message. */
export const ReturnCode = {
  ok: 0x0,
  pinIncorrect: 0xa0,
  pinInvalid: 0xa1,
  pinLengthRange: 0xa2,
  pinLocked: 0xa4,
  userAlreadyLoggedIn: 0x100,
  userPinNotInitialized: 0x102,
  bufferTooSmall: 0x150,
  alreadyInitialized: 0x191,
} as const

const MEANINGS: Readonly<Record<number, string>> = {
  0x2: 'the computer has no memory left (CKR_HOST_MEMORY)',
  0x5: 'general error (CKR_GENERAL_ERROR)',
  0x6: 'the function failed (CKR_FUNCTION_FAILED)',
  0x12: 'the key is not on an elliptic curve (CKR_ATTRIBUTE_TYPE_INVALID)',
  0x30: 'the device failed (CKR_DEVICE_ERROR)',
  0x32: 'the device was removed (CKR_DEVICE_REMOVED)',
  0x54: 'the module does not support this function (CKR_FUNCTION_NOT_SUPPORTED)',
  0x63: 'the key has another type (CKR_KEY_TYPE_INCONSISTENT)',
  0x68: 'the key may not sign or derive (CKR_KEY_FUNCTION_NOT_PERMITTED)',
  0x70: 'the module does not have this mechanism (CKR_MECHANISM_INVALID)',
  0x82: 'the key was deleted (CKR_OBJECT_HANDLE_INVALID)',
  [ReturnCode.pinIncorrect]: 'the PIN is wrong (CKR_PIN_INCORRECT)',
  [ReturnCode.pinInvalid]: 'the PIN has invalid characters (CKR_PIN_INVALID)',
  [ReturnCode.pinLengthRange]: 'the PIN is too short or too long (CKR_PIN_LEN_RANGE)',
  [ReturnCode.pinLocked]: 'the PIN is locked after too many attempts (CKR_PIN_LOCKED)',
  0x90: 'another signature is in progress (CKR_OPERATION_ACTIVE)',
  0xb1: 'too many sessions are open (CKR_SESSION_COUNT)',
  0xb3: 'the session has ended (CKR_SESSION_HANDLE_INVALID)',
  0xd1: 'the token forbids a key with these attributes (CKR_TEMPLATE_INCONSISTENT)',
  0xe0: 'the token is not present (CKR_TOKEN_NOT_PRESENT)',
  0x101: 'the session is not logged in (CKR_USER_NOT_LOGGED_IN)',
  [ReturnCode.userPinNotInitialized]:
    'the token has no user PIN yet (CKR_USER_PIN_NOT_INITIALIZED)',
}

export function meaningOf(code: number): string {
  return MEANINGS[code] ?? `return code 0x${code.toString(16)}`
}

const PIN_CODES: ReadonlySet<number> = new Set([
  ReturnCode.pinIncorrect,
  ReturnCode.pinInvalid,
  ReturnCode.pinLengthRange,
  ReturnCode.pinLocked,
  ReturnCode.userPinNotInitialized,
])

/** Whether a token refused a PIN. */
export function isAboutPin(code: number): boolean {
  return PIN_CODES.has(code)
}

/** Whether the refusal concerns this PIN, and not the state of the token. Only such attempts lock a PIN. */
export function isWrongPin(code: number): boolean {
  return (
    isAboutPin(code) && code !== ReturnCode.pinLocked && code !== ReturnCode.userPinNotInitialized
  )
}
