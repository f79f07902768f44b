import { defaultKeymap } from "@codemirror/commands";
import { EditorView, keymap, lineNumbers } from "@codemirror/view";
import { openSkein } from "skein/browser";
import { yCollab, yUndoManagerKeymap } from "y-codemirror.next";
import * as Y from "yjs";

const show = (id, text) => (document.getElementById(id).textContent = text);
const showError = (error) => show("error", error.message);
addEventListener("error", showError);
addEventListener("hashchange", () => location.reload());

const name = (localStorage.name ??= prompt("Your name") || "Guest");
const relay = import.meta.env.VITE_RELAY ?? "http://localhost:8787";
const skein = await openSkein({ data: "shared-editor", name, relay, onError: showError });

// After the first visit, both branches work offline.
const space = location.hash.startsWith("#/join/")
  ? await skein.join(location.href)
  : await skein.findOrCreateSpace("Studio");

const doc = new Y.Doc();
const provider = space.connect("floor plan", doc);
provider.awareness.setLocalStateField("user", { name, color: "#0b57d0" });

const showStatus = () => show("status", `${provider.status}, changes: ${provider.delivery}`);
provider.on("status", showStatus);
provider.on("delivery", showStatus);
provider.on("error", showError);
await provider.whenLoaded;
showStatus();

const text = doc.getText("source");
new EditorView({
  parent: document.getElementById("editor"),
  doc: text.toString(),
  extensions: [
    lineNumbers(),
    EditorView.editable.of(!provider.readOnly),
    keymap.of([...yUndoManagerKeymap, ...defaultKeymap]),
    yCollab(text, provider.awareness),
  ],
});

document.getElementById("invite").onclick = () => {
  const page = location.origin + location.pathname;
  space.invite({ page }).then((link) => show("link", link), showError);
};
