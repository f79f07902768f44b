import { simpleDiffString } from "lib0/diff";
import { StrictMode, useEffect, useReducer, useState } from "react";
import { createRoot } from "react-dom/client";
import { openSkein } from "skein/browser";
import * as Y from "yjs";

const showError = (error) => (document.getElementById("error").textContent = error.message);
const relay = import.meta.env.VITE_RELAY ?? "http://localhost:8787";
const skein = await openSkein({ data: "notebook", relay, onError: showError });
addEventListener("hashchange", () => location.reload());

async function enter() {
  if (!location.hash.startsWith("#/join/")) return skein.findOrCreateSpace("Notebook");
  const space = await skein.join(location.href);
  history.replaceState(null, "", location.pathname); // The link is a secret.
  return space;
}

function App() {
  const [isSignedIn, signIn] = useReducer(() => true, skein.spaces().length > 0);
  const [space, setSpace] = useState();
  useEffect(() => {
    if (isSignedIn) enter().then(setSpace, showError);
  }, [isSignedIn]);

  if (!isSignedIn) {
    return (
      <form action={(form) => skein.recover(form.get("words")).then(signIn, showError)}>
        <input name="words" aria-label="Recovery words" autoComplete="off" spellCheck={false} />
        <button>Recover</button> or <input type="button" value="Start as new" onClick={signIn} />
      </form>
    );
  }
  if (!space) return "Opening…";
  const choose = (event) => setSpace(skein.space(event.target.value));
  return (
    <>
      <select aria-label="Space" value={space.id} onChange={choose}>
        {skein.spaces().map(({ id, name }) => (
          <option key={id} value={id} label={`${name} ${id.slice(0, 4)}`} />
        ))}
      </select>
      <Notebook key={space.id} space={space} />
    </>
  );
}

function Notebook({ space }) {
  const [documents, setDocuments] = useState([]);
  const [open, setOpen] = useState();
  const [secret, setSecret] = useState("");
  useEffect(() => space.onDocuments(setDocuments), [space]);

  const share = () => space.invite({ page: location.href, uses: 1 }).then(setSecret, showError);
  const showWords = () => skein.recoveryWords().then(setSecret, showError);
  function signOut() {
    if (confirm("You need your recovery words to sign in again. Sign out?"))
      skein.erase().then(() => location.reload(), showError);
  }
  return (
    <>
      <button onClick={share}>Share</button>
      <button onClick={showWords}>Show recovery words</button>
      <button onClick={signOut}>Sign out</button>
      <p id="secret">{secret}</p>
      <ul>
        {documents.map(({ id, name }) => (
          <li key={id}>
            <button onClick={() => setOpen(name)}>{name}</button>
          </li>
        ))}
      </ul>
      <form action={(form) => setOpen(form.get("title").trim())}>
        <input name="title" aria-label="Title" maxLength={60} required />
        <button>New document</button>
      </form>
      {open && <Editor key={open} space={space} name={open} />}
    </>
  );
}

function useProvider(space, name) {
  const [provider, setProvider] = useState();
  const [, redraw] = useReducer((count) => count + 1, 0);
  useEffect(() => {
    const doc = new Y.Doc();
    const connected = space.connect(name, doc);
    doc.on("update", redraw);
    connected.on("delivery", redraw);
    connected.on("read-only", redraw);
    setProvider(connected);
    return () => doc.destroy();
  }, [space, name]);
  return provider;
}

function Editor({ space, name }) {
  const provider = useProvider(space, name);
  if (!provider || provider.delivery === "loading") return "Loading…";
  const [text, files] = [provider.doc.getText("text"), provider.doc.getMap("files")];

  function edit({ target }) {
    const { index, remove, insert } = simpleDiffString(text.toString(), target.value);
    text.delete(index, remove);
    text.insert(index, insert);
  }
  function attach({ target }) {
    for (const file of target.files)
      space.addFile(file).then(({ id }) => files.set("picture", id), showError);
  }
  return (
    <fieldset disabled={provider.readOnly} style={{ display: "grid", gap: 8, marginTop: 16 }}>
      <legend>{name}</legend>
      <textarea aria-label="Text" rows={6} value={text.toString()} onChange={edit} />
      <output>Text changes: {provider.delivery}</output>
      <input type="file" aria-label="Picture" accept="image/png,image/jpeg" onChange={attach} />
      {files.has("picture") && <Picture space={space} id={files.get("picture")} />}
    </fieldset>
  );
}

function Picture({ space, id }) {
  const [picture, setPicture] = useState();
  useEffect(() => {
    const loading = new AbortController();
    let src;
    space.getFile(id, { signal: loading.signal }).then(
      (file) => {
        // Another member chose the type. As SVG or HTML, the file could run scripts in this origin.
        src = URL.createObjectURL(new Blob([file], { type: "image/png" }));
        setPicture({ src, alt: file.name });
      },
      (error) => loading.signal.aborted || showError(error),
    );
    return () => {
      loading.abort();
      URL.revokeObjectURL(src);
    };
  }, [space, id]);
  return picture ? <img {...picture} style={{ maxWidth: "100%" }} /> : "Loading the picture…";
}

createRoot(document.getElementById("app")).render(
  <StrictMode>
    <App />
  </StrictMode>,
);
