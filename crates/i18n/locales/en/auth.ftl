### Errors about certificates, tokens and sign-in.

auth-validity-must-days-not = the validity must be { $least } to { $most } days, not { $days }
auth-no-certificate-revoke = there is no certificate of { $certified } to revoke

auth-mode-lets-others-read = the file's permissions ({ $mode }) let other users read or change it; use chmod 600 or 440
auth-not-expected-pem-content = the file does not have the expected PEM content
auth-key-not-match-certificate = the key does not match the certificate
auth-issued-not = the certificate was issued to { $found }, not to { $wanted }

auth-cannot-parse-line-issuer = cannot parse line { $line } of the issuer's key file; it must contain `cluster` and, for each key, `[[key]]` with `version` and `secret`
auth-issuer-needs-1-keys = an issuer needs 1 to { $own_keys_max } keys, each with a unique version from 1 to 255 and 32 random bytes in base64 (`openssl rand -base64 32`)
auth-version-255-last = the issuer has reached the maximum key version (255); create a new issuer
auth-cluster-name-must-1 = a cluster name must have 1 to 64 letters, digits and hyphens
auth-token-lifetime-must-second = a token's lifetime must be from one second to { $hours } hours
auth-user-numbers-must-below = user numbers must be below { $named_elsewhere }
auth-system-random-number = the system's random number generator failed

auth-mail-server-must-smtp = the mail server must be smtp://HOST:PORT or smtps://HOST:PORT, without a password
auth-mail-secret-must-line = the mail secret must be one line of the form USER:PASSWORD
auth-sender-not-mail-address = the sender is not a mail address

# Follows "the certificate was rejected:".
auth-malformed = it is malformed
# Follows "the certificate was rejected:".
auth-expired = it has expired
# Follows "the certificate was rejected:".
auth-not-valid-yet = it is not valid yet
# Follows "the certificate was rejected:".
auth-revoked = it was revoked
# Follows "the certificate was rejected:".
auth-issued-unknown-authority = it was issued by an unknown authority
# Follows "the certificate was rejected:".
auth-not-valid-use = it is not valid for this use
# Follows "the certificate was rejected:".
auth-not-valid-address = it is not valid for this address
# Follows "the certificate was rejected:".
auth-subject-not-belong-cluster = its subject does not belong to this cluster
# Follows "the certificate was rejected:".
auth-none-presented = none was presented

# Follows the name of a certificate file.
auth-first-certificate-no-dns = its first certificate has no DNS name (subjectAltName)

auth-not-support-device-code = { $issuer } does not support device code sign-in (RFC 8628)
auth-offers-no-sign-page = { $issuer } offers no sign-in page (authorization_endpoint)
auth-issuer-responded-error = { $issuer } responded with { $error }
auth-code-not-confirmed-time = the sign-in code was not confirmed in time

auth-certificate-rejected = the peer's certificate was rejected: { $detail }
auth-rejected-presented = the peer rejected the presented certificate: { $detail }
auth-not-use-tls = the peer does not use TLS
auth-peer-not-node = the peer is { $found }, not node { $wanted }

auth-cannot-connect-other-nodes = the certificate cannot be used to connect to other nodes: issue it with serverAuth and clientAuth
auth-not-valid-node-address = the certificate is not valid for the node's address: issue it with --address { $host }
auth-node-certificate-expired = the certificate has expired: renew it with cupo setup NAME --renew, and deploy again

auth-webhook-must-https-url = a webhook must be an https:// URL, or http:// on this machine
auth-secret-must-bytes-base64 = the secret must be { $least } to { $most } bytes in base64; generate one with: { $make }

auth-institution-code-must = an institution code must be three letters, such as IMS
auth-audience-must-non-empty = audience must be a non-empty string, or a list of them
auth-most-issuers-allowed = at most { $issuers_max } issuers are allowed
auth-issuer-name-problem = issuer { $name }: { $problem }
# Follows "issuer NAME:", about a trusted token issuer.
auth-listed-twice = it is listed twice
auth-not-supported = { $weak } is not supported; the allowed algorithms are { $algorithms }
# Follows "issuer NAME:", about a trusted token issuer.
auth-set-keys-file-https = set `keys` to a file or an https URL

auth-hours-must-1-24 = the session length (hours) must be 1 to 24
auth-session-days-range = session_days must be from 0 to { $max }
auth-codes-per-day-range = `codes_per_day` must be from 0 to { $max }; 0 turns off sign-in by code
auth-invalid-llave-mx = { $file }: invalid Llave MX settings: { $said }

# Follows "issuer NAME:", about a trusted token issuer.
auth-tokens-audience-but-only = its tokens have the audience { $cluster }, but only { $accepted } is accepted; correct its name, or set its `audience`
# Follows "issuer NAME:", about a trusted token issuer.
auth-none-keys = none of its keys is for { $algorithms }; correct `algorithms` or `keys`
auth-citizens-signs = [citizens] issues tokens as { $name }, which is not a trusted issuer; add an [[issuer]] with that name
# Follows "issuer NAME:", about a trusted token issuer.
auth-keys-lack-key-citizens = its `keys` lack the key of [citizens]; run `cupo token keys publish` again

auth-not-jwk-set-rfc = not a JWK set (RFC 7517): { $error }
auth-no-signature-key = the key set has no key for verifying signatures
auth-keys-most-allowed = the key set has { $many } keys; at most { $keys_max } are allowed

auth-unexpected-response = { $address }: unexpected response

auth-no-valid-discovery = { $issuer } has no valid discovery document: { $error }
auth-reports-different-issuer = { $issuer } reports a different issuer name: { $name }
auth-address-status = { $address }: status { $status }
auth-timeout-global = the request timed out
auth-https-url-required = { $address }: an https URL is required
auth-contains-no-pem = { $file }: it contains no PEM certificate
auth-larger-bytes = { $path }: it is larger than { $answer_bytes_max } bytes

auth-role-must-desk-facility = a role must be desk, facility, citizen, operator or auditor

# The identity provider could not be reached; $detail is the network error, in English.
auth-provider-unreachable = { $detail }
