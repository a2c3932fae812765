### Errors about certificates, tokens and sign-in.

auth-validity-out-of-range = the validity must be { $least } to { $most } days, not { $days }
auth-nothing-to-revoke = there is no certificate of { $certified } to revoke

auth-mode-lets-others-read = the file's permissions ({ $mode }) let other users read or change it; use chmod 600 or 440
auth-invalid-pem = the file does not have the expected PEM content
auth-key-certificate-mismatch = the key does not match the certificate
auth-certificate-of-other-subject = the certificate was issued to { $found }, not to { $wanted }

auth-issuer-file-syntax = cannot parse line { $line } of the issuer's key file; it must contain `cluster` and, for each key, `[[key]]` with `version` and `secret`
auth-issuer-keys-invalid = an issuer needs 1 to { $own_keys_max } keys, each with a unique version from 1 to 255 and 32 random bytes in base64 (`openssl rand -base64 32`)
auth-version-255-last = the issuer has reached the maximum key version (255); create a new issuer
auth-invalid-cluster-name = a cluster name must have 1 to 64 letters, digits and hyphens
auth-token-lifetime-out-of-range = a token's lifetime must be from one second to { $hours } hours
auth-user-number-too-high = user numbers must be below { $named_elsewhere }
auth-randomness-failed = the system's random number generator failed

auth-invalid-mail-server = the mail server must be smtp://HOST:PORT or smtps://HOST:PORT, without a password
auth-invalid-mail-secret = the mail secret must be one line of the form USER:PASSWORD
auth-invalid-mail-sender = the sender is not a mail address

# Follows "the certificate was rejected:".
auth-malformed = it is malformed
# Follows "the certificate was rejected:".
auth-expired = it has expired
# Follows "the certificate was rejected:".
auth-certificate-not-yet-valid = it is not valid yet
# Follows "the certificate was rejected:".
auth-revoked = it was revoked
# Follows "the certificate was rejected:".
auth-certificate-unknown-authority = it was issued by an unknown authority
# Follows "the certificate was rejected:".
auth-certificate-wrong-use = it is not valid for this use
# Follows "the certificate was rejected:".
auth-certificate-wrong-address = it is not valid for this address
# Follows "the certificate was rejected:".
auth-certificate-of-other-cluster = its subject does not belong to this cluster
# Follows "the certificate was rejected:".
auth-certificate-missing = none was presented

# Follows the name of a certificate file.
auth-certificate-lacks-dns-name = its first certificate has no DNS name (subjectAltName)

auth-device-code-unsupported = { $issuer } does not support device code sign-in (RFC 8628)
auth-no-sign-in-page = { $issuer } offers no sign-in page (authorization_endpoint)
auth-issuer-responded-error = { $issuer } responded with { $error }
auth-device-code-expired = the sign-in code was not confirmed in time

auth-peer-certificate-rejected = the peer's certificate was rejected: { $detail }
auth-own-certificate-rejected = the peer rejected the presented certificate: { $detail }
auth-peer-without-tls = the peer does not use TLS
auth-wrong-peer = the peer is { $found }, not node { $wanted }

auth-certificate-lacks-client-use = the certificate cannot be used to connect to other nodes: issue it with serverAuth and clientAuth
auth-certificate-lacks-node-address = the certificate is not valid for the node's address: issue it with --address { $host }
auth-node-certificate-expired = the certificate has expired: renew it with cupo setup NAME --renew, and deploy again

auth-webhook-needs-https = a webhook must be an https:// URL, or http:// on this machine
auth-invalid-webhook-secret = the secret must be { $least } to { $most } bytes in base64; generate one with: { $make }

auth-invalid-institution-code = an institution code must be three letters, such as IMS
auth-invalid-audience = audience must be a non-empty string, or a list of them
auth-too-many-issuers = at most { $issuers_max } issuers are allowed
auth-issuer-name-problem = issuer { $name }: { $problem }
# Follows "issuer NAME:", about a trusted token issuer.
auth-listed-twice = it is listed twice
auth-algorithm-unsupported = { $weak } is not supported; the allowed algorithms are { $algorithms }
# Follows "issuer NAME:", about a trusted token issuer.
auth-keys-source-missing = set `keys` to a file or an https URL

auth-session-hours-out-of-range = the session length (hours) must be 1 to 24
auth-session-days-range = session_days must be from 0 to { $max }
auth-codes-per-day-range = `codes_per_day` must be from 0 to { $max }; 0 turns off sign-in by code
auth-invalid-llave-mx = { $file }: invalid Llave MX settings: { $said }

# Follows "issuer NAME:", about a trusted token issuer.
auth-audience-mismatch = its tokens have the audience { $cluster }, but only { $accepted } is accepted; correct its name, or set its `audience`
# Follows "issuer NAME:", about a trusted token issuer.
auth-no-key-for-algorithms = none of its keys is for { $algorithms }; correct `algorithms` or `keys`
auth-citizens-signs = [citizens] issues tokens as { $name }, which is not a trusted issuer; add an [[issuer]] with that name
# Follows "issuer NAME:", about a trusted token issuer.
auth-citizens-key-unpublished = its `keys` lack the key of [citizens]; run `cupo token keys publish` again

auth-invalid-jwk-set = not a JWK set (RFC 7517): { $error }
auth-no-signature-key = the key set has no key for verifying signatures
auth-too-many-keys = the key set has { $many } keys; at most { $keys_max } are allowed

auth-unexpected-response = { $address }: unexpected response

auth-invalid-discovery-document = { $issuer } has no valid discovery document: { $error }
auth-issuer-name-mismatch = { $issuer } reports a different issuer name: { $name }
auth-address-status = { $address }: status { $status }
auth-timeout-global = the request timed out
auth-https-url-required = { $address }: an https URL is required
auth-no-pem-certificate = { $file }: it contains no PEM certificate
auth-file-too-large = { $path }: it is larger than { $answer_bytes_max } bytes

auth-invalid-role = a role must be desk, facility, citizen, operator or auditor

# The identity provider could not be reached; $detail is the network error, in English.
auth-provider-unreachable = { $detail }
