### Setting up a cluster.

setup-help = Write the configuration, certificates and keys of a secure cluster, or update them
setup-help-name = The cluster's name
setup-help-machine = A node's machine, by host name or IP address; repeat it for each node. The default port is 7401
setup-help-to = The folder to write; by default, NAME in the current directory
setup-help-remove = Remove this node from cluster.toml, and revoke its certificate
setup-help-renew = Renew the certificates of the nodes and of the operator
setup-help-template = Write a spreadsheet to fill in with hospitals, wards and services
setup-help-template-file = The new file, .xlsx or .csv; - for CSV on stdout

setup-column-node = node
setup-column-address = address
setup-column-folder = folder
setup-column-certificate = certificate expires
setup-next-steps = Next, run:
setup-keep-a-copy = Keep an encrypted copy of { $folder } in another place: no backup can be restored without its keys.
setup-no-fault-tolerance = Warning: with fewer than { $least } nodes, the cluster stops when one of them fails.

setup-machine-invalid = write a host name or an IP address, with an optional port from { $least } to { $most }: 10.0.0.1, node1.example.mx:7401
setup-address-invalid = write a host name or an IP address, and a port: node1.example.mx:7401, 10.0.0.1:7401
setup-machine-repeated = --machine { $address } is given twice; give each node its own machine or port
setup-no-machine = a cluster needs machines: give --machine HOST for each node, usually three
setup-too-many-machines = a cluster has at most { $most } nodes; give fewer machines, or drop a node with --remove
setup-no-node = --remove { $node }: the cluster has no such node; run the command without options to list the nodes
setup-other-cluster = { $folder } belongs to the cluster { $name }; use that name, or choose another folder with --to
setup-original-missing = { $file } is missing, and a new one would not fit the existing cluster; put it back from your saved copy, or from a node's folder
setup-cluster-file-malformed = write each member as its own [[members]] table, with node and address
setup-not-toml = line { $line } is not valid TOML
setup-cannot-edit = { $key } cannot be changed; check that the file is valid TOML, and write that setting on one line under its table's heading

setup-help-site = A site and its machines; repeat it for each site. A new cluster is led from the first
setup-help-leader-site = The site whose nodes lead whenever they are healthy
setup-site-invalid = write the site's name and its machines: cdmx=10.0.0.1,10.0.0.2
setup-site-missing = { $address } has no site, but other nodes have one; add --site NAME={ $address }
setup-leader-site-unknown = the leader's site, { $site }, would have no node; choose one that has with --leader-site
setup-site-holds-quorum = Warning: losing the site { $site } would stop the cluster. Use three sites, such as with two, two and one voters.
setup-site-timeouts = The default timeouts suit one data centre. For distant sites, add this to cluster.toml, and run cupo settings apply before you deploy it:{ $settings }

setup-help-public-certificate = Give every node this certificate chain for browsers, or renew it
setup-help-public-key = The private key of that certificate
setup-help-road-times = Give every node this table of road times
setup-files-restart = A running node loads road times, or its first public certificate, after a restart. Restart one node at a time.
setup-settings-copied = Node { $node } has the settings and files of node { $peer }.
setup-settings-need-files = Before you deploy node { $node }, its machine needs: { $paths }. A file in the operator's folder would be installed for you.
setup-settings-own-signing-key = signing_key was not copied. Node { $node } generates its own key, unless you give it one.

setup-help-backup-to = Back up continuously to a folder that every machine mounts, or to an S3-compatible store
setup-help-backup-endpoint = The URL of the S3-compatible store
setup-help-backup-region = The region of the S3-compatible store
setup-backup-destination = write s3://BUCKET/PREFIX, or a folder's absolute path, without quotes, backslashes or %
setup-backup-already-set = --backup-to: the cluster already has another destination; change [backup] in { $file }
setup-backup-store-options = an s3:// destination needs --backup-endpoint and --backup-region, and a folder takes neither
setup-backup-off = Warning: backups are off. To turn them on, repeat this command with --backup-to.
setup-backup-mount = Mount { $folder } on every machine. Once the deployment has created the user cupo, let it write there.
setup-backup-credentials = Before you deploy, write the store's ACCESS_KEY_ID:SECRET_ACCESS_KEY to { $file }.
setup-backup-restart = A running node starts its backups after a restart. Restart one node at a time.

setup-script-deploy-usage = Usage: deploy [--no-start] [N...], where N is the number of a node-N folder
setup-script-deploy-failed = Correct the errors above, and run this again. Nodes not installed:
setup-script-on-usage = Usage: on N COMMAND..., where N is the number of a node-N folder
setup-script-install-usage = usage: sudo ./install [--no-start]
setup-script-no-binary = this machine has no working /usr/bin/cupo; install the package or the binary for its system
setup-script-other-cluster = this machine already has a node with this number from another cluster; use another machine
# The install script adds one or more paths at the end.
setup-script-not-a-file = only files are installed; move the contents of this folder next to node.toml:
# The install script adds one or more paths at the end.
setup-script-conflict = nothing was installed, because these files also changed on this machine; copy those changes to your originals, or delete the machine's version:
# The install script adds one or more paths at the end.
setup-script-key-missing = nothing was installed, because your identity.toml lacks a key that this node has; deploy from the cluster's newest folder, or finish cupo keys retire. The node's keys are in
# The install script adds one or more paths at the end.
setup-script-preserved = warning: this file was changed on this machine, and is left as it is:
setup-script-unwritable = warning: the user cupo cannot write to a shared folder; mount it, stop the node, check that no other user here has its owner's ID, and deploy again:
setup-script-started = installed and started
setup-script-reloaded = installed and reloaded
# The install script adds a command at the end.
setup-script-stopped = installed, but not running; start it with
setup-script-not-started = the node did not start; its log is above

setup-template-extension = the template's name must end in .xlsx or .csv
setup-template-exists = { $file } already exists; choose another name
setup-template-written = Fill in one row for each ward or service, then run: cupo facility import { $file }
setup-template-sheet = Hospitals
# The name of the sheet that holds the values of the drop-down lists.
setup-template-choices = Choices
setup-template-clues = CLUES
setup-template-name = Facility name
setup-template-level = Level of care
setup-template-municipality = Municipality code
setup-template-latitude = Latitude
setup-template-longitude = Longitude
setup-template-telephone = Telephone
setup-template-address = Address
setup-template-service = Service
setup-template-bed-area = Bed type
setup-template-beds = Beds
setup-template-age-group = Age group
setup-template-isolation = Isolation
setup-template-ventilator = Ventilator
setup-template-specialty = Specialty
setup-template-teleconsultation = Teleconsultation
setup-template-yes = yes
setup-template-no = no
setup-template-sample-name = Sample Hospital
setup-template-sample-address = 1 Sample Street, Centro
setup-template-sample-ward = Internal medicine

setup-sheet-contents = facilities: { $facilities }; wards: { $wards }; beds: { $beds }; services with appointments: { $clinics }
setup-sheet-imported = Imported ({ $contents }). Facilities added or changed: { $imported }; unchanged: { $unchanged }
setup-sheet-dry-run = The sheet is valid ({ $contents }). Facilities that would be added or changed: { $imported }; unchanged: { $unchanged }
setup-sheet-rejected = Nothing was imported. Correct the rejected rows, and import the sheet again
setup-sheet-empty = the sheet has no facility to import; replace the sample rows with your hospitals
setup-sheet-not-compared = warning: the file was not compared with the cluster: { $cause }
# Why a row of a facility import is skipped.
setup-sheet-sample = a sample row of the template
setup-sheet-beds-changed = the confirmed number of beds changes from { $from } to { $to }
setup-sheet-renamed = the facility is renamed; its name was { $from }
setup-sheet-service-omitted = the service { $code } is not in the sheet, and stays open; if it no longer exists, run cupo facility close
setup-sheet-service-similar = “{ $code }” would be added alongside “{ $existing }”, which is of the same type. If they are the same service, write “{ $existing }” in that row so that its places are not offered twice.
setup-sheet-details-differ = line { $line } describes this facility differently; give its details there, and leave this cell empty
setup-sheet-service-repeated = line { $line } already has the service { $code }; give each service its own name
setup-sheet-too-many-services = a facility has at most { $most } services, including closed ones; combine some of them
setup-sheet-kind-fixed = the service { $code } already exists with another type, which cannot change; give this one another name, and close the old one
setup-sheet-kind-both = a row has a bed type or a specialty, not both; use one row for the ward and another for the appointments
setup-sheet-kind-missing = give a bed type for a ward, or a specialty for a service with appointments
setup-sheet-name = a service's name must have 1 to { $most } letters, digits and spaces
setup-sheet-beds = write the ward's beds as a whole number from 1 to { $most }
setup-sheet-beds-merged = the cell is merged with another row; write each ward's own number of beds
setup-sheet-flag = write yes or no, or leave the cell empty
setup-sheet-only-for-wards = this applies only to a ward; leave it empty in a row with a specialty
setup-sheet-only-for-clinics = this applies only to a specialty; leave it empty in a row with a bed type
