import { openSkein } from "skein/browser";

export const name = prompt("Your name");
export const show = (id, text) => (document.getElementById(id).textContent = text);

/** Joins by `?link=`, or creates a space at `?relay=` and shows its invite link. */
export async function openSpace() {
  const { link, relay } = Object.fromEntries(new URLSearchParams(location.search));
  const skein = await openSkein({ data: "visitors", name, relay, onError: reportError });
  if (link) return skein.join(link);
  const space = await skein.createSpace("Studio");
  show("link", await space.invite());
  return space;
}
