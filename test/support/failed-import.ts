/** Simulates a failed download of code that loads on demand. Node must load the files, not Vite. */
import { registerHooks } from "node:module";
import { onTestFinished } from "vitest";

/** Rejects the next `import(specifier)`. The result tells whether that has happened. */
export function failNextImport(specifier: string): () => boolean {
  let hasFailed = false;
  const hooks = registerHooks({
    resolve(name, context, next) {
      if (name !== specifier || hasFailed) return next(name, context);
      hasFailed = true;
      throw new TypeError(`Failed to fetch dynamically imported module: ${name}`);
    },
  });
  onTestFinished(() => hooks.deregister());
  return () => hasFailed;
}
