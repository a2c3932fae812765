### Errors in reaching a cluster.

client-service-already-exists = this service already exists and is closed: { $reopen }
client-ward-already-exists = this ward already exists; use another code, or change its beds: { $confirm }

client-not-answer = does not respond
client-names-no-server = { $setting } names no server
client-not-address = { $address } is not a valid address
client-token-login-damaged = the login token is malformed
client-login-not-sent = the login token will not be sent to { $address }
client-connection-not-encrypted = the connection is not encrypted, so the token could be intercepted
client-use-server-machine-sign = use a server on this machine, or sign out: cupo logout
client-answer-misses = the response is missing { $what }
client-server-program-speak = the versions of the server and this program are incompatible
client-compare-cupo-version-both = compare `cupo version` on both sides
client-sign-again = sign in again: cupo login
client-not-done = cannot use the file { $file }
client-correct-said = fix the problem above; cupo certificate --help explains how to create the files
client-say-cluster-host-port = pass --cluster HOST:PORT,… or --cluster cluster.toml, or set CUPO_CLUSTER
client-no-server-answers = no server is responding
client-tell-run-cluster-say = contact the cluster's operators, or specify the servers with --cluster; from another machine, --authority is also required
client-no-secured-connection = cannot establish a secure connection to { $address }
client-check-certificate-authority = check --certificate and --authority with cupo certificate show; the cluster's operators can issue a new certificate
client-no-answer-within = no response within { $timeout }
client-not-answer-time = { $address } did not respond in time; the query changes nothing
client-repeat-command-more = retry the command with a longer --timeout or with other servers in --cluster
client-revision-not-happened = revision { $revision } does not exist yet
client-servers-answer = the responding servers are at revision { $newest }
client-see-done-cupo-cluster = check the progress with cupo cluster status and retry: it resumes where it stopped
client-repeat-command-request-id = retry the command with --request-id { $request }: it will not be applied twice
client-not-answer-time-whether = { $address } did not respond in time; the outcome is unknown
client-cluster-no-majority = the cluster has no quorum: the outcome is unknown

client-nobody-listens = connection refused
client-connection-lost = the connection was lost: { $message }
client-not-answer-time-2 = did not respond in time
