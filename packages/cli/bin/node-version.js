// Imported before everything else: older releases of Node.js fail at the first module that needs a newer one.
if (Number.parseInt(process.versions.node, 10) < 26) {
  console.error(`Node.js ${process.versions.node} is too old: install Node.js 26 or newer`)
  process.exit(1)
}
