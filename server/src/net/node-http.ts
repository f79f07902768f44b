/**
 * The parts of Node's `http` and `https` that the relay uses. An `import` would evaluate all their
 * exports, which loads Node's `fetch` implementation and slows startup.
 */
export const { createServer, STATUS_CODES } = process.getBuiltinModule("node:http");
export const { createServer: createSecureServer } = process.getBuiltinModule("node:https");
