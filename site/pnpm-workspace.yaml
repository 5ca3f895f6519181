# This file makes the folder a workspace with its own lockfile.
allowBuilds:
  esbuild: false

minimumReleaseAge: 10080
lockfileIncludeTarballUrl: false
