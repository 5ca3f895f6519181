/**
 * Configuration files with which operators can issue more certificates, using the openssl command or the scripts of
 * 2.x. bcos-ts does not read them. Those scripts depend on the section names.
 * @module
 */
const REQUEST = `# For the openssl command, to make further certificates of this chain.

[ ca ]
default_ca = chain

[ chain ]
default_days = 36500
policy = any_name

[ any_name ]
commonName = supplied
organizationName = optional
organizationalUnitName = optional

[ req ]
distinguished_name = name

[ name ]
commonName = Name of the node, the SDK or the agency
organizationName = Organization
organizationName_default = fisco-bcos
organizationalUnitName = Kind: node, sdk or agency
`

/** The text of `cert.cnf`, which sets the X.509 extensions of certificates on secp256k1 (protocol/files §10). */
export function certCnf(): string {
  return `${REQUEST}
# nodes and SDKs
[ v3_req ]
basicConstraints = CA:FALSE
keyUsage = nonRepudiation, digitalSignature, keyEncipherment

# agencies
[ v4_req ]
basicConstraints = CA:TRUE
`
}

/** The text of `gmcert.cnf`, which sets the X.509 extensions of SM2 certificates, for signing and for encryption. */
export function gmcertCnf(): string {
  const authority = `subjectKeyIdentifier = hash
authorityKeyIdentifier = keyid
basicConstraints = CA:TRUE
keyUsage = cRLSign, keyCertSign
`
  return `${REQUEST}
# nodes and SDKs, to sign
[ v3_req ]
basicConstraints = CA:FALSE
keyUsage = nonRepudiation, digitalSignature

# nodes and SDKs, to encrypt
[ v3enc_req ]
basicConstraints = CA:FALSE
keyUsage = keyAgreement, keyEncipherment, dataEncipherment

# agencies
[ v3_agency_root ]
${authority}
# the chain
[ v3_ca ]
${authority}`
}

/** The text of `gmsm2.param`, which names the curve SM2 (1.2.156.10197.1.301) for openssl. */
export function sm2Parameters(): string {
  return `-----BEGIN EC PARAMETERS-----
BggqgRzPVQGCLQ==
-----END EC PARAMETERS-----
`
}
