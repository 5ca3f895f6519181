# The command bcos-ts, for the nodes of `bcos-ts build-chain -d`: docker build -t bcos-ts .
ARG BASE=node:26-bookworm-slim

FROM ${BASE} AS build
WORKDIR /source
COPY . .
RUN node scripts/release/install-command.mjs /opt/bcos-ts

FROM ${BASE}
COPY --from=build /opt/bcos-ts /opt/bcos-ts
ENV PATH=/opt/bcos-ts/bin:$PATH
# What start.sh sets to keep the memory of a node small.
ENV NODE_OPTIONS=--max-semi-space-size=8
ENV MALLOC_ARENA_MAX=1 MALLOC_MMAP_THRESHOLD_=524288 MALLOC_TRIM_THRESHOLD_=1048576
USER node
# The folder of a node or a member is mounted here, or the directory that contains `alliance`.
WORKDIR /data
# Without a command, it runs what it finds there. The scripts of a plain node recognise its process by the word "start".
ENTRYPOINT ["/bin/sh", "-c", "[ $# -gt 0 ] || if [ -f config.ini ]; then set -- start -c config.ini; elif [ -d agent ]; then set -- run .; else set -- run; fi; exec bcos-ts \"$@\"", "bcos-ts"]
