import wasmUrl from "@automerge/automerge/automerge.wasm?url";
import { Counter, initializeWasm, Repo, updateText } from "@automerge/automerge-repo/slim";

export async function mountBoard(form, space, isCreator) {
  // Automerge's default entry point fails under `vite dev` without configuration.
  await initializeWasm(wasmUrl);
  // Skein stores and syncs the document, so the repo needs no adapters.
  const handle = new Repo().create();
  const provider = space.connect("board", handle);
  provider.on("error", reportError);

  const { heading, task, vote, summary } = form.elements;
  handle.on("change", ({ doc }) => {
    if (doc.title === undefined) return;
    heading.value = doc.title;
    summary.value = `${doc.votes.value} votes for ${doc.tasks.join(", ") || "nothing"}`;
  });
  heading.oninput = () => handle.change((doc) => updateText(doc, ["title"], heading.value));
  vote.onclick = () => handle.change((doc) => doc.votes.increment(1));
  form.onsubmit = (event) => {
    event.preventDefault();
    handle.change((doc) => doc.tasks.push(task.value));
    task.value = "";
  };

  await provider.whenLoaded;
  if (isCreator && handle.doc().title === undefined) {
    handle.change((doc) => Object.assign(doc, { title: "", tasks: [], votes: new Counter() }));
  }
}
