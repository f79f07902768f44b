/**
 * What the relay takes of Node's `http` and `https`. An `import` of them reads everything that they export, Node's own
 * `fetch` among that, and a relay would start later for what it never uses.
 */
export const { createServer, STATUS_CODES } = process.getBuiltinModule("node:http");
export const { createServer: createSecureServer } = process.getBuiltinModule("node:https");
