### Help of `cupo credential`.

help-credential-key = Credential signing keys
help-credential-sign = Sign a credential and write its text (CUPO1)
help-credential-verify = Verify a credential offline
help-credential-picture = Create a printable image of a credential
help-credential-list = Sign the list of revoked credentials
help-credential-list-next = When the next revocation list will be published
help-credential-issue = Issue a person's first credential, if enrolment is open for their age group
help-credential-issue-birth-year = Year of birth, if the person is given by number; it is not stored
help-credential-renew = Renew an expiring credential
help-credential-replace = Replace a lost credential
help-credential-suspend = Suspend a credential
help-credential-reinstate = Reactivate a suspended credential
help-credential-revoke = Revoke a credential

help-credential-verify-keys = The public keys file
help-credential-verify-list = The signed list of revoked credentials
help-credential-verify-on = The day the credential is presented [default: today]
help-credential-sign-issued = The output of `credential issue -o json`; - for stdin
help-credential-sign-from = The first day the credential is valid [default: today]
help-credential-sign-for-others = Sign for verifiers other than cupo: the credential expires when its last day has ended in all of Mexico
help-credential-key-new = Generate a secret key
help-credential-key-publish = Add this key to the list of public keys
help-credential-publish-with = The previous list of public keys, which are kept
help-credential-publish-from = The first day the key may sign [default: today]
help-credential-publish-until = The last day the key may sign
help-credential-publish-honoured-until = The last day the key's signatures are valid
help-credential-pictures-svg = The card, as SVG
help-credential-pictures-png = The QR code, as PNG
help-credential-pictures-pdf = The card on a sheet, as PDF

help-credential-about = Credentials
