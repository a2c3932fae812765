### Errors in reaching a cluster.

client-service-closed = this service already exists and is closed; to reopen it: { $reopen }
client-ward-already-exists = this ward already exists; use another code, or change its number of beds: { $confirm }

# Said of a server, after its name or address.
client-no-response = does not respond
client-names-no-server = { $setting } names no server
client-invalid-address = { $address } is not a valid address
client-login-token-malformed = the login token is malformed
client-token-withheld = the login token will not be sent to { $address }
client-connection-not-encrypted = the connection is not encrypted, so the token could be intercepted
client-token-withheld-remedy = use a server on this machine, or sign out: cupo logout
client-incomplete-response = the response is missing { $what }
client-incompatible-versions = the versions of the server and this program are incompatible
client-compare-cupo-version-both = compare the output of `cupo version` on this machine and on the server
client-sign-in-again = sign in again: cupo login
client-cannot-use-file = cannot use the file { $file }
client-unusable-file-remedy = fix the problem above; cupo certificate --help explains how to create the files
client-no-server-remedy = pass --cluster HOST:PORT,… or --cluster cluster.toml, or set CUPO_CLUSTER
client-no-server-responding = no server is responding
client-unreachable-remedy = contact the cluster's operators, or specify the servers with --cluster; from another machine, --authority is also required
client-tls-failed = cannot establish a secure connection to { $address }
client-tls-failed-remedy = check --certificate and --authority with cupo certificate show; the cluster's operators can issue a new certificate
client-renew-certificate = check this computer's date; an operator renews the nodes' certificates and their own with cupo setup NAME --renew, and the others with cupo certificate
client-timed-out = no response within { $timeout }
client-read-timed-out = { $address } did not respond in time; the query changes nothing
client-timed-out-remedy = retry the command with a longer --timeout or with other servers in --cluster
client-future-revision = revision { $revision } does not exist yet
client-newest-revision = the responding servers are at revision { $newest }
client-resume-remedy = check the progress with cupo cluster status and retry: it resumes where it stopped
client-unknown-outcome-remedy = retry the command with --request-id { $request }: it will not be applied twice. To check a booking or referral without making it, pass that ID to `cupo booking resolve`
client-write-timed-out = { $address } did not respond in time; the outcome is unknown
client-cluster-no-quorum = the cluster has no quorum: the outcome is unknown

client-connection-refused = connection refused
client-connection-lost = the connection was lost: { $message }
# Said of a server, after its name or address.
client-response-timed-out = did not respond in time
