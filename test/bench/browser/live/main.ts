/** The app's note editor and a shape to drag, on the provider that `?provider=` names. */
import { Awareness } from "y-protocols/awareness";
import type * as Y from "yjs";
import { noteEditor } from "@skein/client/views/notes/editor/note-editor.ts";
import type { OpenNote } from "@skein/client/runtime/notes/api.ts";
import { newDocument } from "@skein/shared/crdt/engine/yjs-document.ts";
import { defineNote } from "@skein/shared/note/note-schema.ts";

export interface LivePage {
  /** The URL with which another browser joins. */
  invite(): Promise<string>;
  /** Moves the shape in every frame. Resolves with the wall-clock time of each move. */
  drag(moves: number): Promise<number[]>;
}

type Invite = LivePage["invite"];

const query = new URLSearchParams(location.search);
const server = query.get("server") ?? "";
const element = (id: string): HTMLElement => document.getElementById(id) as HTMLElement;

async function connectSkein(doc: Y.Doc, awareness: Awareness): Promise<Invite> {
  const { openSkein } = await import("@skein/client/sdk/browser/index.ts");
  const skein = await openSkein({ data: "bench", name: "Ana", relay: server });
  const [known] = skein.spaces();
  const space =
    known ?? (await (location.hash ? skein.join(location.href) : skein.createSpace("Studio")));
  const provider = space.connect("session", doc, { awareness });
  provider.on("error", reportError);
  await provider.whenSynced;
  return () => space.invite({ page: location.href, uses: 10 });
}

async function connectStock(doc: Y.Doc, awareness: Awareness): Promise<Invite> {
  const { IndexeddbPersistence } = await import("y-indexeddb");
  const { WebsocketProvider } = await import("y-websocket");
  const provider = new WebsocketProvider(server, "session", doc, { awareness });
  const stored = new IndexeddbPersistence("session", doc);
  await Promise.all([stored.whenSynced, new Promise((resolve) => provider.once("sync", resolve))]);
  return async () => location.href;
}

async function showEditor(connect: typeof connectSkein): Promise<LivePage> {
  const doc = newDocument();
  defineNote(doc);
  const awareness = new Awareness(doc);
  const invite = await connect(doc, awareness);
  const ignore = (): void => {};
  noteEditor({
    element: element("note"),
    note: { doc, fragment: "content", awareness } as OpenNote,
    user: { member: "00", name: "Ana" },
    editable: true,
    onStranger: ignore,
    onUnbindable: ignore,
    onPaste: ignore,
    onFiles: ignore,
    onLink: ignore,
    onEdit: ignore,
  });
  const shape = doc.getMap<number>("shape");
  shape.observe(() => {
    element("shape").textContent = `q${shape.get("x")}`;
    element("shape").style.left = `${shape.get("x")}px`;
  });
  const drag = async (moves: number): Promise<number[]> => {
    const movedAtMs: number[] = [];
    while (movedAtMs.length < moves) {
      await new Promise(requestAnimationFrame);
      movedAtMs.push(performance.timeOrigin + performance.now());
      const x = (shape.get("x") ?? 0) + 1;
      shape.set("x", x);
      awareness.setLocalStateField("pointer", { x, y: 0 });
    }
    return movedAtMs;
  };
  return { invite, drag };
}

/** The floor: each key goes through a WebSocket into the other page's text. */
async function showBarePage(): Promise<Pick<LivePage, "invite">> {
  const socket = new WebSocket(server);
  socket.binaryType = "arraybuffer";
  await new Promise((resolve) => socket.addEventListener("open", resolve));
  const text = element("note");
  text.className = "ProseMirror";
  addEventListener("keydown", ({ key }) => socket.send(key));
  socket.addEventListener("message", ({ data }: MessageEvent<ArrayBuffer>) =>
    text.append(new TextDecoder().decode(data)),
  );
  return { invite: async () => location.href };
}

const provider = query.get("provider");
const live = await (provider === "bare"
  ? showBarePage()
  : showEditor(provider === "skein" ? connectSkein : connectStock));
Object.assign(globalThis, { live });
