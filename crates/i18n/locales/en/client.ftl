### Errors in reaching a cluster.

client-service-already-exists = this service already exists and is closed: { $reopen }
client-ward-already-exists = this ward already exists; use another code, or change its beds: { $confirm }

client-not-answer = does not answer
client-names-no-server = { $setting } names no server
client-not-address = { $address } is not an address
client-token-login-damaged = the token of the login is damaged
client-login-not-sent = the login is not sent to { $address }
client-connection-not-encrypted = the connection is not encrypted, and somebody on the way could copy it
client-use-server-machine-sign = use a server on this machine, or sign out: cupo logout
client-answer-misses = the answer misses { $what }
client-server-program-speak = the server and this program speak versions that do not agree
client-compare-cupo-version-both = compare `cupo version` on both sides
client-sign-again = sign in again: cupo login
client-not-done = not done: { $file }
client-correct-said = correct what is said; cupo certificate --help shows how the files are made
client-say-cluster-host-port = say --cluster HOST:PORT,… or --cluster cluster.toml, or set CUPO_CLUSTER
client-no-server-answers = no server answers
client-tell-run-cluster-say = tell those who run the cluster, or say where the servers are with --cluster; from another machine --authority is needed too
client-no-secured-connection = there is no secured connection to { $address }
client-check-certificate-authority = check --certificate and --authority with cupo certificate show; those who run the cluster issue another certificate
client-no-answer-within = there was no answer within { $timeout }
client-not-answer-time = { $address } did not answer in time; the question changes nothing
client-repeat-command-more = repeat the command, with more --timeout or with other servers in --cluster
client-revision-not-happened = revision { $revision } has not happened
client-servers-answer = the servers that answer are at { $newest }
client-see-done-cupo-cluster = see what was done with cupo cluster status and repeat: it goes on where it is
client-repeat-command-request-id = repeat the command with --request-id { $request }: it is not done twice
client-not-answer-time-whether = { $address } did not answer in time; whether it was done is not known
client-cluster-no-majority = the cluster has no majority: whether it was done is not known

client-nobody-listens = nobody listens there
client-connection-lost = the connection was lost: { $message }
client-not-answer-time-2 = did not answer in time
