### Staff accounts: invitations and sign-in with an authenticator code.
