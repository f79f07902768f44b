/**
 * Simulates users who concurrently move, rename, trash, restore and archive notes, and sync late
 * and partially. Each action must make exactly the requested change, the tree must always contain
 * each note once, and all users must end with the same tree. `pnpm simulate --tree` runs many
 * seeds.
 */
import type { AuthoredChange, WritingActor } from "@skein/shared/crdt/engine/automerge-document.ts";
import { type DocumentId, documentId, type MemberId } from "@skein/shared/id/id.ts";
import type { CatalogNote } from "@skein/shared/catalog/catalog-view.ts";
import { Catalog, type CatalogEdit, type Place } from "@skein/shared/catalog/catalog.ts";
import { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { loadEngines } from "./sim-documents.ts";

const people = 3;
const rounds = 7;
const notesMax = 6;
const general = "fe".repeat(8) as DocumentId;
const createdBy = "4d".repeat(16) as MemberId;

type Edit = CatalogEdit<WritingActor> | undefined;

interface Person {
  readonly catalog: Catalog;
  /** The changes that this user has seen, in causal order. */
  readonly seen: AuthoredChange[];
}

/** Runs one seed. Returns the violation, if any. */
export async function runTree(seed: number): Promise<string | undefined> {
  await loadEngines();
  const random = new Prng(seed);
  const all = Array.from({ length: people }, (_, index) => personOf(index));
  const made: DocumentId[] = [];
  try {
    for (let round = 0; round < rounds; round++) {
      // Users act without syncing, so that their moves are concurrent.
      for (const person of all) {
        for (let left = random.between(1, 4); left > 0; left--) {
          gesture(person, random, made);
          checkForest(person, made);
        }
      }
      for (const person of all) {
        hear(person, random.pick(all), random.chance(0.5) ? 1 : random.fraction());
        checkForest(person, made);
      }
    }
    for (const person of [...all, ...all]) for (const other of all) hear(person, other, 1);
    for (const person of all) {
      checkForest(person, made);
      if (treeOf(person).size !== made.length) throw new Broken("a note is not there");
      if (drawn(person) !== drawn(all[0] ?? person))
        throw new Broken("two users see different trees");
    }
    return undefined;
  } catch (error) {
    if (error instanceof Broken) return error.message;
    throw error;
  } finally {
    for (const { catalog } of all) catalog.close();
  }
}

class Broken extends Error {}

function personOf(index: number): Person {
  const catalog = new Catalog({ general });
  const actor = `${index + 1}a`.repeat(16);
  catalog.write(() => ({ actor, seq: 0 }));
  return { catalog, seen: [] };
}

/** Receives a share of the changes that only the other user has. */
function hear({ catalog, seen }: Person, other: Person, share: number): void {
  const news = other.seen.filter((change) => !seen.includes(change));
  const heard = news.slice(0, Math.ceil(news.length * share));
  catalog.apply(heard);
  seen.push(...heard);
}

function gesture(person: Person, random: Prng, made: DocumentId[]): void {
  const { catalog, seen } = person;
  const before = new NoteTree(catalog.view.notes);
  const ids = catalog.view.notes.map(({ id }) => id);
  const log = (edit: Edit) => {
    if (edit === undefined) return false;
    const change = { actor: edit.actor.actor, change: edit.change };
    catalog.apply([change]);
    seen.push(change);
    return true;
  };
  const after = () => new NoteTree(catalog.view.notes);
  if (ids.length === 0 || (made.length < notesMax && random.chance(0.35))) {
    const id = documentId(random.bytes(8));
    const parent = ids.length > 0 && random.chance(0.7) ? random.pick(ids) : undefined;
    log(catalog.createNote({ id, title: "", parent, createdBy }, 0));
    made.push(id);
    if (after().parentOf(id) !== parent) throw new Broken("a new note is somewhere else");
    return expectStill(before, after(), id);
  }
  const id = random.pick(ids);
  const what = random.fraction();
  if (what < 0.7) {
    const parent = random.chance(0.8) ? random.pick(ids) : undefined;
    const siblings = before.childrenOf(parent).filter((note) => note.id !== id);
    const next = siblings.length > 0 && random.chance(0.5) ? random.pick(siblings).id : undefined;
    const place: Place = next === undefined ? random.pick(["first", "last"]) : { after: next };
    const isAllowed = parent === undefined || !before.isWithin(parent, id);
    const isDone = log(catalog.moveNote(id, parent, place, 0));
    if (isDone && !isAllowed) throw new Broken("a note is put under itself");
    if (!isAllowed) return;
    if (after().parentOf(id) !== parent) throw new Broken("a moved note is somewhere else");
    expectPlace(after().childrenOf(parent), id, place);
    expectStill(before, after(), id);
  } else if (what < 0.95) {
    const flag = random.chance(0.7) ? "trashed" : "archived";
    const isOn = random.chance(0.5);
    if (flag === "trashed") log(catalog.trashNote(id, isOn, 0));
    else log(catalog.archiveNote(id, isOn, 0));
    if (after().is(flag, id) !== isOn)
      throw new Broken(`a note's ${flag} flag differs from the command`);
    expectStill(before, after(), id);
  } else {
    log(catalog.renameNote(id, `${random.between(0, 99)}`, 0));
    expectStill(before, after(), undefined);
  }
}

/** Checks that every note except `moved` has the same parent as before. */
function expectStill(before: NoteTree, after: NoteTree, moved: DocumentId | undefined): void {
  for (const { id } of inTree(before)) {
    if (id !== moved && after.parentOf(id) !== before.parentOf(id)) {
      throw new Broken("a note has moved that nobody has touched");
    }
  }
}

function expectPlace(siblings: readonly CatalogNote[], id: DocumentId, place: Place): void {
  const at = siblings.findIndex((note) => note.id === id);
  // Notes placed concurrently at one position share a sort key, so a note placed after one follows
  // both.
  const isThere =
    place === "first"
      ? at === 0
      : place === "last"
        ? at === siblings.length - 1
        : siblings.findIndex((note) => note.id === place.after) < at;
  if (!isThere) throw new Broken("a moved note has another place among its siblings");
}

/** Checks that a walk from the root visits each note exactly once. */
function checkForest(person: Person, made: readonly DocumentId[]): void {
  const met = inTree(new NoteTree(person.catalog.view.notes)).map(({ id }) => id);
  const known = person.catalog.view.notes.length;
  if (new Set(met).size !== met.length) throw new Broken("a note is in the tree twice");
  if (met.length !== known) throw new Broken("a note is not in the tree");
  if (!met.every((id) => made.includes(id))) throw new Broken("a note that nobody has made");
  const tree = new NoteTree(person.catalog.view.notes);
  for (const { id, trashed } of inTree(tree)) {
    const parent = tree.parentOf(id);
    const isAway = trashed || (parent !== undefined && tree.is("trashed", parent));
    if (tree.is("trashed", id) !== isAway) throw new Broken("a note is not where its folder is");
  }
}

function inTree(tree: NoteTree): CatalogNote[] {
  const met = [...tree.childrenOf(undefined)];
  for (const { id } of met) {
    if (met.length > notesMax * 2) break;
    met.push(...tree.childrenOf(id));
  }
  return met;
}

const treeOf = ({ catalog }: Person): ReadonlySet<DocumentId> =>
  new Set(inTree(new NoteTree(catalog.view.notes)).map(({ id }) => id));

function drawn({ catalog }: Person): string {
  const tree = new NoteTree(catalog.view.notes);
  const lines = inTree(tree).map(({ id, title }) =>
    [id, tree.parentOf(id), title, tree.is("trashed", id), tree.is("archived", id)].join(),
  );
  return lines.join("\n");
}

/** Planted bugs that these checks must find. `plant` returns a function that undoes the bug. */
export const treeMutants: readonly { readonly name: string; readonly plant: () => () => void }[] = [
  {
    name: "a cycle of parents is not broken",
    plant: () => patched("topOf", () => "" as DocumentId),
  },
  {
    name: "devices break a cycle at different notes",
    plant() {
      let turn = 0;
      return patched("topOf", (circle) => circle[turn++ % circle.length] ?? general);
    },
  },
  {
    name: "moving a note out of a cycle also moves others",
    plant: () => patched("heldUpBy", () => undefined),
  },
  {
    name: "a restored note stays in a trashed folder",
    plant: () => patched("highest", () => undefined),
  },
  {
    name: "a note may go under itself",
    plant: () => patched("isWithin", () => false),
  },
  {
    name: "notes in a trashed folder are shown",
    plant: () =>
      patched("is", function (this: NoteTree, flag, id) {
        return this.childrenOf(this.parentOf(id)).some((note) => note.id === id && note[flag]);
      }),
  },
];

function patched<Name extends "topOf" | "heldUpBy" | "highest" | "isWithin" | "is">(
  name: Name,
  method: NoteTree[Name],
): () => void {
  const before = NoteTree.prototype[name];
  NoteTree.prototype[name] = method;
  return () => {
    NoteTree.prototype[name] = before;
  };
}
