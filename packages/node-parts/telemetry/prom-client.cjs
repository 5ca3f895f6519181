// The four classes of `prom-client` that we use. Its main entry would load 70 more modules at each start of a node, and an
// `import` of these files would make Node.js scan each one for its exports.
exports.Counter = require('prom-client/lib/counter.js')
exports.Gauge = require('prom-client/lib/gauge.js')
exports.Histogram = require('prom-client/lib/histogram.js')
exports.Registry = require('prom-client/lib/registry.js')
