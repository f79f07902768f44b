/** Copies extended attributes, such as a file manager's tags and access lists. Node has no API for them. */

/** Undefined if the library has no build for this system, as on Windows. */
const library = import("@napi-rs/xattr").catch(() => undefined);

/** The system derives these from the content. */
const ofContent = /^security\.(ima|evm|capability)$/u;

/** Like an owner, an attribute is kept only where the file system and the user's rights allow it. */
export async function copyAttributes(from: string, to: string): Promise<void> {
  const xattr = await library;
  if (xattr === undefined) return;
  const names = await xattr.listAttributes(from).catch(() => []);
  const copy = async (name: string): Promise<void> => {
    const value = await xattr.getAttribute(from, name);
    if (value !== null) await xattr.setAttribute(to, name, value);
  };
  await Promise.allSettled(names.filter((name) => !ofContent.test(name)).map(copy));
}
