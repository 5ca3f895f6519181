# Built from the Dockerfile of bcos-ts. No public registry has it.
image: bcos-ts
imagePullPolicy: IfNotPresent
imagePullSecrets: []

# Only the first start reads "member" and "ports". Set either name or invitationSecret.
member:
  # The first member of a new alliance. The pod founds it after "kubectl exec POD -- touch found".
  name: ''
  # Joins an alliance. The key "invitation" of this Secret has the line that a member has sent.
  invitationSecret: ''
  # Where other members reach the Service for peers. Default: its name inside the cluster.
  host: ''
  # Needed with --backup-to. The key "passphrase" of this Secret protects the recovery file.
  passphraseSecret: ''
  # Further options of "alliance create" or "alliance join", such as --guomi or --trustee=NAME.
  # One of them must be --backup-to=DIR or --without-backups.
  options: []

# Brings a member back whose volume is empty. It does nothing to a volume with data.
recover:
  # The keys "file" and "passphrase" of this Secret have the recovery file and its passphrase.
  secret: ''
  # Further options of "bcos-ts recover", without spaces in them, such as --skip-damaged.
  # With keySecret, those of "alliance recover", which needs --backup-to=DIR or --without-backups.
  options: []
  # For a member without backups, with "from": the key "key" of this Secret has the root key, cert/ca.key.
  keySecret: ''
  # Where another member accepts candidates, such as bank-b-peers:30400.
  from: ''
  # The address of the new node key in a PKCS#11 token. Default: a new file.
  nodeKey: ''

# The container runs, but starts nothing.
maintenance: false

ports:
  p2p: 30300
  channel: 20200
  rpc: 8545
  reception: 30400
  web: 8600

# Of JSON-RPC and the web console.
listenAddress: 0.0.0.0

rpc:
  # What clients without a token may do, such as "metrics,read,send".
  anonymousMethods: metrics
  # Opens the Channel port, which a new member binds to its loopback address.
  openChannel: false
  # Switches TLS on, with "tls.crt" and "tls.key" of this Secret. A renewal needs no restart.
  tlsSecret: ''
  # Addresses or ranges of the proxies in front of the port.
  trustedProxies: []
  # The keys rpc.jwt_… of config.ini without their prefix, such as issuer, audience, keys and methods.
  jwt: {}

web:
  # Switches the web console on. The key "password" of this Secret is that of the user "admin".
  passwordSecret: ''
  # Switches it on with the company's login. This Secret has "oidc.json", and the file with the client's secret.
  oidcSecret: ''
  # Names under which browsers open it, apart from localhost.
  hosts: []
  # Addresses or ranges of the web servers in front of it.
  trustedProxies: []
  # They are added to those of the container. Without limits here, its limits grow by at least 1 core and 1Gi.
  resources:
    requests: { cpu: 100m, memory: 256Mi }

peerService:
  # LoadBalancer for members outside the cluster.
  type: ClusterIP
  annotations: {}

# The volume with the keys and the data.
storage:
  size: 100Gi
  className: ''

# The node plans its threads for the requested cores.
resources:
  requests: { cpu: '2', memory: 2Gi }

# Further variables and volumes of the container, in the syntax of Kubernetes.
env: []
volumes: []
volumeMounts: []

podAnnotations: {}
nodeSelector: {}
tolerations: []
affinity: {}
