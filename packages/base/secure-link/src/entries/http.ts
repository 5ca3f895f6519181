/**
 * A small plain HTTP server with limits, for consoles and control interfaces. Node.js only.
 * @module
 */
export { type HttpHandler, type HttpListener, type HttpListenerInit, serveHttp } from '../http.ts'
