### Help of `cupo credential`.

help-credential-key = Credential signing keys
help-credential-sign = Sign a credential and write its text (CUPO1)
help-credential-verify = Verify a credential offline
help-credential-picture = Render a credential
help-credential-list = Sign the list of revoked credentials
help-credential-list-next = When the next list is due
help-credential-issue = Issue the first credential, according to the enrolment calendar
help-credential-issue-birth-year = Year of birth, if the person is given by number; it is not stored
help-credential-renew = Renew an expiring credential
help-credential-replace = Replace a lost credential
help-credential-suspend = Suspend a credential
help-credential-reinstate = Reactivate a suspended credential
help-credential-revoke = Revoke a credential

help-credential-verify-keys = The public keys file
help-credential-verify-list = The signed list of revoked credentials
help-credential-verify-on = The day it is presented [default: today]
help-credential-sign-issued = The output of `credential issue -o json`; - for stdin
help-credential-sign-from = The first day it is valid [default: today]
help-credential-sign-for-others = For verifiers other than cupo: it expires when its last day ends in all of Mexico
help-credential-key-new = Generate a secret key
help-credential-key-publish = Add this key to the list of public keys
help-credential-publish-with = The previous list of public keys, which are kept
help-credential-publish-from = The first day it may sign [default: today]
help-credential-publish-until = The last day it may sign
help-credential-publish-honoured-until = The last day its signatures are valid
help-credential-pictures-svg = The card, as SVG
help-credential-pictures-png = The QR code, as PNG
help-credential-pictures-pdf = The card on a sheet, as PDF

help-credential-about = Credentials
