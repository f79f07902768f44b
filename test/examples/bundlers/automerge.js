// Replaces main.js once Automerge is installed.
import { automergeWasmBase64 } from "@automerge/automerge/automerge.wasm.base64";
import { initializeBase64Wasm, Repo } from "@automerge/automerge-repo/slim";
import { name, openSpace, show } from "./space.js";

Promise.all([openSpace(), initializeBase64Wasm(automergeWasmBase64)]).then(([space]) => {
  const handle = space.connect("visitors", new Repo().create()).doc;
  handle.on("change", ({ doc }) => show("visitors", Object.keys(doc).sort().join()));
  handle.change((doc) => (doc[name] = true));
});
