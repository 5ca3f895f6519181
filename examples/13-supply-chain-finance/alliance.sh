# Starts five organisations on this machine. Each gets a folder and four ports.
set -e
port=${FIRST_PORT:-31000}
address() { echo "--host 127.0.0.1 --ports $port,$((port + 1)),$((port + 2)),$((port + 3))"; }

# Real members compare the words by telephone.
admit() {
  port=$((port + 4))
  invitation=$(bcos-ts alliance invite "$@" -d bank-a | sed -n 's/.*alliance join //p')
  bcos-ts alliance join "$invitation" -d "$1" $(address) | while read -r line; do
    case "$line" in "Your words: "*) bcos-ts alliance approve "$1" "${line#*: }" -d bank-a ;; esac
  done
}

bcos-ts alliance create bank-a --approvals 1 -d bank-a $(address) "$@"
admit bank-b
for name in supplier buyer regulator; do admit $name --observer; done

bcos-ts group create trade --with bank-b --writers supplier,buyer --observers regulator \
  --hidden-settlement --documents -d bank-a
for name in bank-b supplier buyer regulator; do bcos-ts group accept trade -d $name; done
