import { openSkein } from "skein/browser";
import { mountBoard } from "./automerge.js";
import { mountLexical } from "./lexical.jsx";
import { mountTiptap } from "./tiptap.js";

const name = (localStorage.name ??= prompt("Your name") || "Guest");
const relay = import.meta.env.VITE_RELAY ?? "http://localhost:8787";
const skein = await openSkein({ data: "bindings", name, relay });
const space = location.hash
  ? await skein.join(location.href)
  : (skein.spaces()[0] ?? (await skein.createSpace("Studio")));

document.getElementById("invite").onclick = async () => {
  const page = location.origin + location.pathname;
  document.getElementById("link").textContent = await space.invite({ page });
};

const user = { name, color: "#0b57d0" };
// Only one member may write a document's initial structure, or there would be two.
const isCreator = !location.hash;
mountTiptap(document.getElementById("tiptap"), space, user);
mountLexical(document.getElementById("lexical"), space, user, isCreator);
await mountBoard(document.getElementById("board"), space, isCreator);
