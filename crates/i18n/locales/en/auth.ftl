### Errors about certificates, tokens and sign-in.

auth-valid-days-not = it is valid for { $least } to { $most } days, not { $days }
auth-no-certificate-revoke = there is no certificate of { $certified } to revoke

auth-mode-lets-others-read = mode { $mode } lets others read or change it (chmod 600 or 440)
auth-not-hold-should-pem = it does not hold what it should, in PEM
auth-key-another-certificate = the key is another certificate's
auth-found-should-wanted = it is for { $found }, and should be for { $wanted }

auth-line-issuer-key-file = line { $line } of the issuer's key file cannot be read; it holds `cluster` and for each key `[[key]]` with `version` and `secret`
auth-issuer-1-keys-each = an issuer has 1 to { $own_keys_max } keys, each with a version of its own from 1 to 255 and 32 random bytes in base64 (`openssl rand -base64 32`)
auth-version-255-last = version 255 was the last; make a new issuer
auth-cluster-name-1-64 = a cluster's name has 1 to 64 letters, digits and hyphens
auth-token-holds-second-hours = a token holds for a second to { $hours } hours
auth-numbers-people-below = numbers of people are below { $named_elsewhere }
auth-system-gives-no-random = the system gives no random bytes

auth-mail-server-smtp-host = a mail server is smtp://HOST:PORT or smtps://HOST:PORT, without a password
auth-secret-mail-line-user = the secret for mail is one line USER:PASSWORD
auth-sender-not-mail-address = the sender is not a mail address

auth-damaged = it is damaged
auth-expired = it has expired
auth-not-valid-yet = it is not valid yet
auth-revoked = it was revoked
auth-unknown-authority-issued = an unknown authority issued it
auth-not-use = it is not for this use
auth-another-address = it is for another address
auth-names-nobody-cluster = it names nobody of this cluster
auth-none = there is none

auth-first-certificate-no-dns = its first certificate has no DNS name (subjectAltName)

auth-offers-no-sign-code = { $issuer } offers no sign-in by code (RFC 8628)
auth-offers-no-sign-page = { $issuer } offers no sign-in page (authorization_endpoint)
auth-issuer-says-error = { $issuer } says { $error }
auth-code-not-confirmed-time = the code was not confirmed in time

auth-certificate-refused = its certificate is refused: { $detail }
auth-refuses-certificate-shown = it refuses the certificate that it is shown: { $detail }
auth-speaks-no-tls = it speaks no TLS
auth-not-node = { $found } is there, not node { $wanted }

auth-cannot-connect-other-nodes = it cannot connect to other nodes: issue it with serverAuth and clientAuth
auth-not-valid-node-address = it is not valid for the node's address: issue it with --address { $ip }

auth-webhook-https-address-http = a webhook is an https:// address, or http:// on this machine
auth-secret-bytes-base64 = the secret has { $least } to { $most } bytes in base64: { $make }

auth-institution-three-letters = an institution is three letters: IMS
auth-audience-must-non-empty = audience must be a non-empty string, or a list of them
auth-most-issuers-taken = at most { $issuers_max } issuers are taken
auth-issuer-name-problem = issuer { $name }: { $problem }
auth-stands-twice = it stands there twice
auth-not-taken = { $weak } is not taken; algorithms are among { $algorithms }
auth-say-where-keys = say where its `keys` are: a file or an https address

auth-hours-must-1-24 = hours must be 1 to 24
auth-not-say-how = { $file }: it does not say how to ask Llave MX: { $said }

auth-tokens-audience-but-only = its tokens have the audience { $cluster }, but only { $accepted } is accepted; correct its name, or set its `audience`
auth-none-keys = none of its keys is for { $algorithms }; correct `algorithms` or `keys`
auth-citizens-signs = [citizens] signs as { $name }; add an [[issuer]] with that name
auth-keys-lack-key-citizens = its `keys` lack the key of [citizens]; run `cupo token keys publish` again

auth-no-set-keys-rfc = no set of keys (RFC 7517): { $error }
auth-no-key-signatures = it has no key for signatures
auth-keys-most-taken = it has { $many } keys; at most { $keys_max } are taken

auth-no-answer = { $address }: no such answer

auth-publishes-no-addresses = { $issuer } publishes no addresses: { $error }
auth-calls-itself = { $issuer } calls itself { $name }
auth-address-status = { $address }: status { $status }
auth-timeout-global = timeout: global
auth-https-address-needed = { $address }: an https address is needed
auth-no-certificate-pem = { $file }: it has no certificate in PEM
auth-more-bytes = { $path }: it has more than { $answer_bytes_max } bytes

auth-role-desk-facility-citizen = a role is desk, facility, citizen, operator or auditor

auth-provider-unreachable = { $detail }
