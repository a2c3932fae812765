### Staff accounts: invitations and sign-in with an authenticator code.

account-reason-unknown = none of the accounts that you manage has this username
account-reason-unknown-hint = check the username
account-reason-username-taken = the username { $username } belongs to an account with another name, role or facility
account-reason-username-taken-hint = choose another username, or re-invite that account if it is the same person
# Replaces the username in "the username …" when it is not known.
account-fact-username-none = that you gave
account-reason-not-manager = you may not manage the account with the username { $username }
account-reason-not-manager-hint = ask an operator; a facility's certificate and its account managers can invite only their own staff, into their own role, and not as managers; a manager can give only their own permissions
account-reason-invitation-invalid = this invitation was already used, has expired or was replaced
account-reason-invitation-invalid-hint = if you did not use it, tell the person who invited you and ask for a new one
account-reason-sign-in-rejected = the username, password or code is wrong
account-reason-sign-in-rejected-hint = try again with the app's next code; after five failures, wait a few minutes; if you lost your phone or password, ask for a new invitation
account-reason-disabled = staff accounts are not enabled on this server
account-reason-disabled-hint = ask an operator to add [accounts] to the callers file
# Follows "it allows" or "expected" in an error about a limit.
account-bound-count = at most 4,096 accounts per facility, and 1,048,576 in all; a revoked account frees its place after 90 days

account-iterations-out-of-range = password_iterations must be from { $min } to { $max }
account-url-must-be-origin = url must be an HTTPS address without a path, like https://cupo.example.mx
# Follows the name of the invalid field.
account-username-format = must have { $min } to { $max } letters without accents, digits, or the signs . _ - @, and start with a letter or digit, like ana.lopez
# Follows the name of the invalid field.
account-username-repeated = repeats { $username }; give each person their own username
# Follows the name of the invalid field.
account-role-format = must be desk or facility
# Follows the name of the invalid field.
account-password-length = must have { $min } to { $max } characters; a few unrelated words work well
# Follows the name of the invalid field.
account-password-guessable = is too easy to guess; use a few unrelated words, without your name or runs like 1234
# Follows the name of the invalid field.
account-first-code-wrong = does not match; type the six digits that the app shows now, and check that the phone sets its time automatically
# Follows the name of the invalid field.
account-authenticator-key-format = must be the 32 characters that GetInvitation returned

account-event-invited = account invited
account-event-reinvited = account re-invited
account-event-registered = account registered
account-event-signed-in = signed in
account-event-locked = account locked
account-event-revoked = account revoked

account-state-unspecified = unspecified
account-state-invited = invited
account-state-expired = invitation expired
account-state-active = active
account-state-locked = locked
account-state-revoked = revoked
account-role-desk = referral desk
account-role-facility = facility

account-column-username = username
account-column-name = name
account-column-role = role
account-column-clues = CLUES
# Column header: whether the person manages the facility's accounts.
account-column-manager = manager
account-column-status = status
# Column header: the login (role and number) of the account.
account-column-login = login
account-column-inviter = invited by
account-column-last-sign-in = last sign-in
account-column-expires = expires
# Column header: the single-use invitation link.
account-column-link = link

account-help-about = Invite, list and revoke staff accounts
account-help-invite = Create an account, and print its single-use link
account-help-import = Create the accounts in a table, and print their links; safe to repeat
account-help-list = List accounts and their status
account-help-reinvite = Print a new invitation link that resets an account's password and authenticator, and end its sessions
account-help-revoke = Revoke an account, and end its sessions
account-help-username = The username, like ana.lopez
account-help-name = The person's name
account-help-role = The role [default: yours]
account-help-facility = The facility [default: yours]
account-help-manager = Let this person manage the facility's accounts (operators only)
account-help-file = A CSV file or workbook with the columns username and name, and optionally job, role, clues and manager
account-help-list-facility = Only this facility's accounts
account-help-new-role = Also change the role (operators only)
account-help-new-manager = Also change whether the person manages accounts (operators only)
account-help-login-user = Sign in to a staff account; the password and the code are read from stdin

account-prompt-password = Password:
account-prompt-code = Authenticator code:
account-notice-send-links = Send each link privately to its owner: anyone with the link can take the account.
account-notice-no-link = Existing accounts without a link: { $count }. They are registered or revoked, or someone else invited them. To replace one: cupo account reinvite USERNAME

account-job-none = no job
account-job-nurse = nurse
account-job-ward-doctor = ward doctor
account-job-clinic-doctor = clinic doctor
account-job-receptionist = receptionist
account-job-pharmacist = pharmacist
account-job-laboratory = laboratory
account-job-administrator = administrator
account-job-director = director
account-job-format = must be one of these jobs: { $jobs }
account-column-job = job
account-event-job-set = job changed
account-permission-booking = booking
account-permission-beds = beds
account-permission-clinical = clinical records
account-permission-referring = referring
account-permission-dispensing = dispensing
account-permission-deaths = deaths
account-permission-evacuation = evacuation
account-permission-administration = administration
account-permission-format = must be booking, beds, clinical, referring, dispensing, deaths, evacuation or administration
account-permission-reason-emergency = an emergency
account-permission-reason-covering = covering for a colleague
account-permission-reason-new-duty = a new duty
account-permission-reason-format = must be emergency, covering or new-duty
account-permissions-with-defaults = must be empty when the default permissions are restored
account-column-permissions = permissions
account-column-taken-permissions = taken permissions
account-event-permissions-set = permissions changed
account-event-permission-taken = permission taken
account-event-permission-ended = taken permission ended
account-reason-lacks-permission = your account lacks the permission for { $permission }
account-reason-lacks-permission-hint = ask your account manager or, if it cannot wait, take the permission for a limited time
account-reason-permission-ended = a manager ended this permission, so you cannot take it again yet
account-reason-permission-ended-hint = ask your account manager to grant it, or a colleague to do the task
account-help-set-permissions = Replace an account's permissions
account-help-take-permission = Take a permission for eight hours; your manager is told
account-help-end-permission = End a permission that a staff member took
account-help-permission = A permission: booking, beds, clinical, referring, dispensing, deaths, evacuation or administration
account-help-permission-reason = Why you need it: emergency, covering or new-duty
account-help-defaults = Restore the default permissions
account-help-set-job = Change an account's job, which sets its start page, tabs and permissions
account-help-job = The job: nurse, ward-doctor, clinic-doctor, receptionist, pharmacist, laboratory, administrator, director, regulator or none

account-job-ignored = { $problem }; the cell was ignored, so a new account gets all permissions until you set its job
