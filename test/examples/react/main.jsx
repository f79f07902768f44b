import { simpleDiffString } from "lib0/diff";
import { StrictMode, useEffect, useLayoutEffect, useReducer, useRef, useState } from "react";
import { createRoot } from "react-dom/client";
import { openSkein } from "skein/browser";
import * as Y from "yjs";

const showError = (error) => (document.getElementById("error").textContent = error.message);
function attempt(action, onSuccess) {
  showError({ message: "" });
  return action.then(onSuccess, showError);
}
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
      <form action={(form) => attempt(skein.recover(form.get("words")), signIn)}>
        <label htmlFor="words">Recovery words</label>
        <input id="words" name="words" autoComplete="off" spellCheck={false} />
        <button>Recover</button> or <input type="button" value="Start as new" onClick={signIn} />
      </form>
    );
  }
  if (!space) return "Opening…";
  const choose = (event) => setSpace(skein.space(event.target.value));
  return (
    <>
      <label htmlFor="space">Space</label>
      <select id="space" value={space.id} onChange={choose}>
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

  const share = () => attempt(space.invite({ page: location.href, uses: 1 }), setSecret);
  const showWords = () => attempt(skein.recoveryWords(), setSecret);
  function signOut() {
    if (confirm("You need your recovery words to sign in again. Sign out?"))
      attempt(skein.erase(), () => location.reload());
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
        <label htmlFor="title">Title</label>
        <input id="title" name="title" maxLength={60} required />
        <button>New document</button>
      </form>
      {open && <Editor key={open} space={space} name={open} setOpen={setOpen} />}
    </>
  );
}

function useProvider(space, name, setOpen) {
  const [provider, setProvider] = useState();
  const [, redraw] = useReducer((count) => count + 1, 0);
  useEffect(() => {
    const doc = new Y.Doc();
    const connected = space.connect(name, doc);
    doc.on("update", redraw);
    connected.on("delivery", redraw);
    connected.on("read-only", redraw);
    connected.on("deleted", () => setOpen(undefined));
    setProvider(connected);
    return () => doc.destroy();
  }, [space, name, setOpen]);
  return provider;
}

function Editor({ space, name, setOpen }) {
  const provider = useProvider(space, name, setOpen);
  if (!provider || provider.delivery === "loading") return "Loading…";
  const [text, files] = [provider.doc.getText("text"), provider.doc.getMap("files")];

  const remove = () => confirm(`Delete "${name}"?`) && attempt(space.deleteDocument(name));
  function attach({ target }) {
    for (const file of target.files)
      attempt(space.addFile(file), ({ id }) => files.set("picture", id));
  }
  return (
    <fieldset disabled={provider.readOnly} style={{ display: "grid", gap: 8, marginTop: 16 }}>
      <legend>{name}</legend>
      <label htmlFor="text">Text</label>
      <SharedText text={text} />
      <output>Text changes: {provider.delivery}</output>
      <label htmlFor="picture">Picture</label>
      <input id="picture" type="file" accept="image/png,image/jpeg" onChange={attach} />
      {files.has("picture") && <Picture space={space} id={files.get("picture")} />}
      <button onClick={remove}>Delete</button>
    </fieldset>
  );
}

function SharedText({ text }) {
  const ref = useRef();
  useLayoutEffect(() => {
    const area = ref.current;
    area.value = text.toString();
    // Setting `value` again would move the caret to the end.
    function patch({ delta, transaction }) {
      let at = 0;
      for (const { retain = 0, insert = "", delete: count = 0 } of transaction.local ? [] : delta) {
        area.setRangeText(insert, at, at + count);
        at += retain + insert.length;
      }
    }
    text.observe(patch);
    return () => text.unobserve(patch);
  }, [text]);

  function edit({ target }) {
    const { index, remove, insert } = simpleDiffString(text.toString(), target.value);
    text.delete(index, remove);
    text.insert(index, insert);
  }
  return <textarea id="text" ref={ref} rows={6} onInput={edit} />;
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
