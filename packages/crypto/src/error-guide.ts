import type { ErrorGuide } from '@bcos-ts/common'

const GUIDE = {
  CRYPTO_INVALID_KEY: {
    cause:
      'The bytes or the file do not contain a valid key for the curve. The key is zero, too large or of a wrong length, or the public key does not belong to the secret key.',
    evidence:
      'The command ends with `not a usable … key: …`, exit code 1. In programs, the error is thrown.',
    remedy: 'Use the right key. SM2 and secp256k1 keys are not interchangeable.',
  },
  CRYPTO_INVALID_DIGEST: {
    cause: 'A program tried to sign data that do not have 32 bytes.',
    evidence: 'Thrown to the program.',
    remedy: 'Hash the message with the suite of the chain first.',
  },
  CRYPTO_INVALID_DER: {
    cause: 'A key or certificate file has a PEM block with invalid content.',
    evidence: 'The message names the expected structure: `not a valid certificate: …`.',
    remedy: 'The file is damaged or of another kind: copy it again, in binary mode.',
  },
  CRYPTO_INVALID_PEM: {
    cause:
      'The file is not valid PEM: the line `-----BEGIN …` or its end is missing, or the text between them is not base64.',
    evidence: '`not valid PEM text: …`; exit code 1.',
    remedy: 'Check the file name: a key is not a certificate, and a `.p12` file is not PEM.',
  },
  CRYPTO_UNSUPPORTED: {
    cause: 'The file is valid, but uses an unsupported algorithm, curve or size.',
    evidence: '`… is not supported: …` with the name or number of the algorithm.',
    remedy:
      'Convert the file with openssl, such as `openssl pkcs8 -topk8 -nocrypt`. Chains use secp256k1, SM2, and RSA for Channel connections.',
  },
  CRYPTO_WRONG_PASSWORD: {
    cause:
      'The password does not open the key store, or the file was changed after it was written.',
    evidence:
      '`wrong password for the …, or the file is damaged`, or `… needs a password, and none was given`; exit code 1.',
    remedy: 'Try the password again. Without it, restore the account from a backup.',
  },
  CRYPTO_CERTIFICATE_CHAIN: {
    cause:
      'A certificate does not lead to a trusted one: expired, not yet valid, unknown issuer, bad signature, an issuer that is no authority, a path that is too long, a name that its authority may not certify, an unsupported critical extension, or another purpose.',
    evidence:
      '`the certificate "…" is not trusted: …` names the invalid certificate and the reason.',
    remedy:
      '`bcos-ts cert show FILE` shows dates and issuers. Expired: issue it again from the agency. Unknown issuer: use the `ca.crt` of this chain. Empty SM2 id: let OpenSSL 3 sign it with `-sigopt distid:1234567812345678`.',
  },
  CRYPTO_CIPHER: {
    cause:
      'The data cannot be decrypted, because the key is wrong or the data are damaged. Also thrown for a key, IV or nonce of a wrong length.',
    evidence: '`encryption or decryption failed: …`.',
    remedy:
      'Use the key that encrypted the data, and a complete copy of the data. For SM4 without padding, use an engine whose name ends in `NoPadding`, such as `portableSm4CbcNoPadding`.',
  },
  CRYPTO_KEY_AGREEMENT: {
    cause:
      'The two sides of an SM2 key agreement use different keys or ids, or a message was changed.',
    evidence: '`the key agreement failed: …`.',
    remedy: 'Compare the public keys and ids of both sides, and begin a new agreement.',
  },
  CRYPTO_MESSAGE_SIGNATURE: {
    cause:
      'A PKCS#7 message was changed, is not signed, is signed with another SM2 id, or has a signer whom you do not trust.',
    evidence: '`the signed message is refused: …`.',
    remedy:
      "Do not use the content. Get the signer's certificate from a source that you trust, never from the message. If the signer uses another SM2 id, pass it as `userId`.",
  },
  CRYPTO_FOREIGN_SIGNATURE: {
    cause:
      'A hardware module or a key service signed with another key than the one of its public key, or signed other data.',
    evidence: '`the signer returned a signature that is not one of its key`. Nothing was sent.',
    remedy:
      'In a token, give the same label to both keys of a pair only. For a signer of your own, sign the 32 bytes as they are, without another hash.',
  },
  CRYPTO_INVALID_KEY_URI: {
    cause: 'The address of a key in a PKCS#11 module is incomplete, or contains a PIN.',
    evidence: '`not the address of a key, …`, with the reason; exit code 1.',
    remedy:
      'Write `pkcs11:token=TOKEN;object=KEY?module-path=/path/to/module.so`, in quotes, with `%20` for a space.',
  },
  CRYPTO_KEY_MODULE: {
    cause:
      'The PKCS#11 module cannot be loaded, the npm package koffi is missing, or the module or its device failed or did not answer in time. Or the signer that a program has given to `nodeKeysOf` has failed.',
    evidence: '`PKCS#11 module …` with the function and its return code; exit code 1.',
    remedy:
      'Check the path and run `npm install koffi`. `pkcs11-tool --module PATH --list-slots` of OpenSC shows whether the module works. After a removed or restarted device, open an account again; nodes and agents do that themselves.',
  },
  CRYPTO_KEY_NOT_FOUND: {
    cause:
      'No token or key matches the address, several do, or the token contains only one key of the pair.',
    evidence: '`cannot use the …` with the label; the message lists the tokens of the module.',
    remedy:
      'List the keys with `pkcs11-tool --module PATH --token-label TOKEN --login --list-objects`. Both keys of the pair need the label, or the id.',
  },
  CRYPTO_WRONG_PIN: {
    cause: 'The PIN is wrong, locked, or not set.',
    evidence: '`the token … refuses the PIN: …`; exit code 1.',
    remedy:
      'Correct the PIN before you try again: most tokens lock it after a few attempts. The security officer of the token can set a new one. Nodes and agents do not repeat a wrong PIN, also after a restart, until the file that the message names is removed.',
  },
}

/** What `code` can be in the errors of this package. */
export type CryptoErrorCode = keyof typeof GUIDE

/** Cause and remedy for each error code of this package. */
export const cryptoErrorGuide: Readonly<Record<CryptoErrorCode, ErrorGuide>> = GUIDE
