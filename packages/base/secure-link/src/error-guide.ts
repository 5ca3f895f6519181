import type { ErrorGuide } from '@bcos-ts/common'

/** Cause and remedy for each error code of this package. */
export const secureLinkErrorGuide: Readonly<Record<'LINK_FAILED', ErrorGuide>> = {
  LINK_FAILED: {
    cause:
      'A TLS connection could not be opened, or was closed with an error, or a program called a `NationalLink` in a wrong order. `details.kind` contains the cause, such as `own-expired` for the certificate of this side or `peer-untrusted` for that of the other side.',
    evidence:
      'Thrown to programs that use `@bcos-ts/secure-link`. A node logs the reason as `Connect failed` or `Handshake failed`.',
    remedy:
      '`unreachable`: start the other side, or open the firewall. `not-tls`: correct the port. `no-common-cipher`: only one side uses national TLS. `own-…` and `peer-…`: `bcos-ts doctor` shows the certificate; `bcos-ts cert renew` or `cert issue` creates a new one.',
  },
}

/** Cause and remedy of the errors of `@bcos-ts/secure-link/http`. */
export const httpErrorGuide: Readonly<Record<'HTTP_LISTEN_FAILED', ErrorGuide>> = {
  HTTP_LISTEN_FAILED: {
    cause:
      'The web console, the key manager, the metrics of a relay or the agent of an alliance cannot open its port.',
    evidence: 'The command ends with `cannot listen on …` and the reason; exit code 1.',
    remedy:
      'Stop the program that holds the port, or choose another port. The address must belong to this machine.',
  },
}
