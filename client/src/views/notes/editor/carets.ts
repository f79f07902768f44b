/**
 * Shows other users' carets and selections with their names. Remote awareness states are untrusted:
 * an invalid relative position would throw during rendering. Colours are derived from the member
 * id.
 */
import { Extension } from "@tiptap/core";
import { type EditorState, Plugin, PluginKey } from "@tiptap/pm/state";
import { Decoration, DecorationSet, type EditorView } from "@tiptap/pm/view";
import {
  absolutePositionToRelativePosition,
  relativePositionToAbsolutePosition,
  ySyncPluginKey,
} from "@tiptap/y-tiptap";
import type { Awareness } from "y-protocols/awareness";
import * as Y from "yjs";
import { hueClass } from "../../../ui/hue.ts";
import { settleCaret } from "./settled-caret.ts";

export interface CaretsOptions {
  readonly awareness: Awareness | undefined;
  readonly user: { readonly member: string; readonly name: string };
}

interface SyncState {
  readonly type: Y.XmlFragment;
  readonly isChangeOrigin: boolean;
  readonly binding: { readonly mapping: Map<unknown, unknown> };
}

/** The awareness state that a tab publishes. */
interface CaretState {
  readonly user: CaretsOptions["user"];
  readonly cursor?: { readonly anchor: unknown; readonly head: unknown } | null;
}

const nameCharsMax = 40;
const syncIn = (state: EditorState) => ySyncPluginKey.getState(state) as SyncState;

/** Publishes the owner of this tab's caret. Call it again when the name changes. */
export function nameCaret(awareness: Awareness, user: CaretsOptions["user"]): void {
  awareness.setLocalStateField("user", user);
}

const carets = new PluginKey<DecorationSet>("carets");

export const Carets = Extension.create<CaretsOptions>({
  name: "carets",
  // Runs after the Yjs binding, which provides the position mapping.
  priority: 999,
  addOptions: () => ({ awareness: undefined, user: { member: "", name: "" } }),
  addProseMirrorPlugins() {
    const { awareness, user } = this.options;
    if (awareness === undefined) return [];
    nameCaret(awareness, user);
    const recentCursors: RecentCursors = new Map();
    return [
      new Plugin<DecorationSet>({
        key: carets,
        state: {
          init: () => DecorationSet.empty,
          apply: (transaction, before, _, state) =>
            syncIn(state).isChangeOrigin || transaction.getMeta(carets) !== undefined
              ? othersIn(state, awareness, recentCursors)
              : before.map(transaction.mapping, transaction.doc),
        },
        props: { decorations: (state) => carets.getState(state) },
        view: (view) => syncCarets(view, awareness),
      }),
    ];
  },
});

/** Recent cursors by client. A peer's cursor can arrive before the text that it refers to. */
type RecentCursors = Map<number, readonly NonNullable<CaretState["cursor"]>[]>;
const recentCursorsMax = 8;

function othersIn(state: EditorState, awareness: Awareness, before: RecentCursors): DecorationSet {
  const { type, binding } = syncIn(state);
  const { doc } = type;
  const placeOf = (cursors: unknown): number | null => {
    try {
      const position = Y.createRelativePositionFromJSON(cursors);
      const at: unknown =
        doc && relativePositionToAbsolutePosition(doc, type, position, binding.mapping as never);
      return typeof at === "number" ? Math.min(at, state.doc.content.size) : null;
    } catch {
      // The position is invalid. This must not prevent the remote edit from being rendered.
      return null;
    }
  };
  const drawn: Decoration[] = [];
  for (const [client, now] of awareness.getStates()) {
    if (client === awareness.clientID || !isPlausible(now) || !now.cursor) continue;
    const { user, cursor } = now;
    const cursors = [...new Set(before.get(client)).add(cursor)].slice(-recentCursorsMax);
    before.set(client, cursors);
    const at = cursors.findLast((each) => placeOf(each.head) !== null);
    const [anchor, head] = [placeOf(at?.anchor), placeOf(at?.head)];
    if (anchor === null || head === null) continue;
    // A caret in a cell that is not stored yet arrives as the end of its row.
    if (state.doc.resolve(head).parent.type.name === "tableRow") continue;
    const key = `${client} ${user.member} ${user.name}`;
    drawn.push(Decoration.widget(head, () => caret(user), { key, side: 10 }));
    const [from, to] = [Math.min(anchor, head), Math.max(anchor, head)];
    const look = { class: `caret-selection ${hueClass(user.member)}` };
    if (from < to) drawn.push(Decoration.inline(from, to, look));
  }
  return DecorationSet.create(state.doc, drawn);
}

/**
 * Attaches a caret to the text after it. It then moves with its owner's typing on every device,
 * without a signed message for each key.
 */
function beforeNextCharacter(position: Y.RelativePosition, doc: Y.Doc | null): Y.RelativePosition {
  const place = doc && Y.createAbsolutePositionFromRelativePosition(position, doc);
  return place?.type instanceof Y.XmlText
    ? Y.createRelativePositionFromTypeIndex(place.type, place.index)
    : position;
}

/** Publishes the local caret, and redraws remote carets when they change. */
function syncCarets(view: EditorView, awareness: Awareness) {
  let cursors: { readonly anchor: Y.RelativePosition; readonly head: Y.RelativePosition } | null =
    null;
  const publish = () => {
    if (!view.hasFocus()) {
      if (cursors !== null) awareness.setLocalStateField("cursor", null);
      cursors = null;
      return;
    }
    const { type, binding } = syncIn(view.state);
    const { anchor, head } = view.state.selection;
    const place = (at: number): Y.RelativePosition => {
      const position: unknown = absolutePositionToRelativePosition(
        at,
        type,
        binding.mapping as never,
      );
      return position as Y.RelativePosition;
    };
    const atHead = place(head);
    const caretAt = anchor === head ? beforeNextCharacter(atHead, type.doc) : undefined;
    const now = { anchor: caretAt ?? place(anchor), head: caretAt ?? atHead };
    const isSame =
      cursors !== null &&
      Y.compareRelativePositions(cursors.anchor, now.anchor) &&
      Y.compareRelativePositions(cursors.head, now.head);
    // Edits shift the absolute position without changing the relative one.
    if (isSame) return;
    cursors = now;
    awareness.setLocalStateField("cursor", now);
  };

  let timer: ReturnType<typeof setTimeout> | undefined;
  const onAwarenessChange = (
    changes: Readonly<Record<"added" | "updated" | "removed", readonly number[]>>,
  ) => {
    const changed = [...changes.added, ...changes.updated, ...changes.removed];
    if (timer !== undefined || changed.every((client) => client === awareness.clientID)) return;
    timer = setTimeout(() => {
      timer = undefined;
      settleCaret(view.dom);
      view.dispatch(view.state.tr.setMeta(carets, "told"));
    });
  };

  awareness.on("change", onAwarenessChange);
  view.dom.addEventListener("focusin", publish);
  view.dom.addEventListener("focusout", publish);
  return {
    update: (_: EditorView, before: EditorState) => {
      const { doc, selection } = view.state;
      if (before.doc !== doc || !before.selection.eq(selection)) publish();
    },
    destroy: () => {
      clearTimeout(timer);
      awareness.off("change", onAwarenessChange);
      view.dom.removeEventListener("focusin", publish);
      view.dom.removeEventListener("focusout", publish);
      awareness.setLocalStateField("cursor", null);
    },
  };
}

function caret({ member, name }: CaretsOptions["user"]): HTMLElement {
  const element = document.createElement("span");
  // Untranslated: class names.
  element.className = `caret ${hueClass(member)}`;
  const label = document.createElement("bdi");
  label.className = "caret-name";
  label.textContent = name.slice(0, nameCharsMax);
  // Word joiners on both sides stop the caret from creating a line break opportunity.
  element.append("\u2060", label, "\u2060");
  return element;
}

function isPlausible(state: unknown): state is CaretState {
  if (!isRecord(state) || !isRecord(state["user"])) return false;
  const { member, name } = state["user"];
  if (typeof member !== "string" || typeof name !== "string" || name === "") return false;
  const { cursor } = state;
  if (cursor === null || cursor === undefined) return true;
  return isRecord(cursor) && isPosition(cursor["anchor"]) && isPosition(cursor["head"]);
}

/** The JSON form of a Yjs relative position. */
function isPosition(value: unknown): boolean {
  if (!isRecord(value)) return false;
  const { type, tname, item, assoc } = value;
  return (
    (isAbsent(type) || isId(type)) &&
    (isAbsent(item) || isId(item)) &&
    (isAbsent(tname) || typeof tname === "string") &&
    (isAbsent(assoc) || typeof assoc === "number")
  );
}

function isAbsent(value: unknown): boolean {
  return value === null || value === undefined;
}

function isId(value: unknown): boolean {
  return (
    isRecord(value) && Number.isSafeInteger(value["client"]) && Number.isSafeInteger(value["clock"])
  );
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null;
}
