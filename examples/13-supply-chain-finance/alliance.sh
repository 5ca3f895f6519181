# Starts five organisations on this machine. Each gets a folder and four ports.
set -e
port=${FIRST_PORT:-31000}
address() { echo "--host 127.0.0.1 --ports $port,$((port + 1)),$((port + 2)),$((port + 3))"; }

invitations=$(bcos-ts alliance create bank-a --invite bank-b --regulator regulator \
  --participants supplier,buyer -d bank-a --without-backups $(address) "$@")
set -- $(echo "$invitations" | sed -n 's/.*alliance join //p')

# Real members compare the words by telephone.
banks=bank-a
for name in bank-b regulator supplier buyer; do
  port=$((port + 4))
  bcos-ts alliance join "$1" -d $name --without-backups $(address) | while read -r line; do
    case "$line" in "Your words: "*)
      for bank in $banks; do bcos-ts alliance approve $name "${line#*: }" -d $bank; done ;;
    esac
  done
  banks="bank-a bank-b"
  shift
done
echo yes | bcos-ts approve -d bank-b
