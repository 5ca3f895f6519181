import { fromBase64 } from '../src/der/pem.ts'
import vectors from '../vectors/outside-authorities.json' with { type: 'json' }

/** A file that OpenSSL has made. Its password is `word`. */
export const outsideFile = (name: keyof typeof vectors.files): Uint8Array =>
  fromBase64(vectors.files[name].base64)
