### Errors about certificates, tokens and sign-in.

auth-valid-days-not = the validity must be { $least } to { $most } days, not { $days }
auth-no-certificate-revoke = there is no certificate of { $certified } to revoke

auth-mode-lets-others-read = mode { $mode } lets others read or change it (chmod 600 or 440)
auth-not-hold-should-pem = it does not have the expected PEM content
auth-key-another-certificate = the key does not match the certificate
auth-found-should-wanted = it was issued to { $found }, not to { $wanted }

auth-line-issuer-key-file = cannot parse line { $line } of the issuer's key file; it must contain `cluster` and, for each key, `[[key]]` with `version` and `secret`
auth-issuer-1-keys-each = an issuer needs 1 to { $own_keys_max } keys, each with a unique version from 1 to 255 and 32 random bytes in base64 (`openssl rand -base64 32`)
auth-version-255-last = version 255 is the last; create a new issuer
auth-cluster-name-1-64 = a cluster name must have 1 to 64 letters, digits and hyphens
auth-token-holds-second-hours = a token's lifetime must be from one second to { $hours } hours
auth-numbers-people-below = user numbers must be below { $named_elsewhere }
auth-system-gives-no-random = the system's random number generator failed

auth-mail-server-smtp-host = the mail server must be smtp://HOST:PORT or smtps://HOST:PORT, without a password
auth-secret-mail-line-user = the mail secret must be one line of the form USER:PASSWORD
auth-sender-not-mail-address = the sender is not a mail address

auth-damaged = it is malformed
auth-expired = it has expired
auth-not-valid-yet = it is not valid yet
auth-revoked = it was revoked
auth-unknown-authority-issued = it was issued by an unknown authority
auth-not-use = it is not valid for this use
auth-another-address = it is not valid for this address
auth-names-nobody-cluster = its subject does not belong to this cluster
auth-none = none was presented

auth-first-certificate-no-dns = its first certificate has no DNS name (subjectAltName)

auth-offers-no-sign-code = { $issuer } does not support device code sign-in (RFC 8628)
auth-offers-no-sign-page = { $issuer } offers no sign-in page (authorization_endpoint)
auth-issuer-says-error = { $issuer } responded with { $error }
auth-code-not-confirmed-time = the code was not confirmed in time

auth-certificate-refused = its certificate was rejected: { $detail }
auth-refuses-certificate-shown = it rejected the presented certificate: { $detail }
auth-speaks-no-tls = it does not use TLS
auth-not-node = the peer is { $found }, not node { $wanted }

auth-cannot-connect-other-nodes = it cannot connect to other nodes: issue it with serverAuth and clientAuth
auth-not-valid-node-address = it is not valid for the node's address: issue it with --address { $ip }

auth-webhook-https-address-http = a webhook must be an https:// URL, or http:// on this machine
auth-secret-bytes-base64 = the secret must be { $least } to { $most } bytes in base64: { $make }

auth-institution-three-letters = an institution code must be three letters, such as IMS
auth-audience-must-non-empty = audience must be a non-empty string, or a list of them
auth-most-issuers-taken = at most { $issuers_max } issuers are allowed
auth-issuer-name-problem = issuer { $name }: { $problem }
auth-stands-twice = it is listed twice
auth-not-taken = { $weak } is not supported; the allowed algorithms are { $algorithms }
auth-say-where-keys = set `keys` to a file or an https URL

auth-hours-must-1-24 = hours must be 1 to 24
auth-not-say-how = { $file }: invalid Llave MX settings: { $said }

auth-tokens-audience-but-only = its tokens have the audience { $cluster }, but only { $accepted } is accepted; correct its name, or set its `audience`
auth-none-keys = none of its keys is for { $algorithms }; correct `algorithms` or `keys`
auth-citizens-signs = [citizens] signs as { $name }; add an [[issuer]] with that name
auth-keys-lack-key-citizens = its `keys` lack the key of [citizens]; run `cupo token keys publish` again

auth-no-set-keys-rfc = not a JWK set (RFC 7517): { $error }
auth-no-key-signatures = it has no signature key
auth-keys-most-taken = it has { $many } keys; at most { $keys_max } are allowed

auth-no-answer = { $address }: unexpected response

auth-publishes-no-addresses = { $issuer } has no valid discovery document: { $error }
auth-calls-itself = { $issuer } reports a different issuer name: { $name }
auth-address-status = { $address }: status { $status }
auth-timeout-global = timeout: global
auth-https-address-needed = { $address }: an https URL is required
auth-no-certificate-pem = { $file }: it contains no PEM certificate
auth-more-bytes = { $path }: it is larger than { $answer_bytes_max } bytes

auth-role-desk-facility-citizen = a role must be desk, facility, citizen, operator or auditor

auth-provider-unreachable = { $detail }
