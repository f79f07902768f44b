/** Conversations, private notes, and moving a note to other readers. */
import type { Role } from "@skein/client/engine/api/members.ts";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Act } from "../model/history.ts";
import { fieldsByNote } from "../model/lists.ts";
import { Audience, Channel, type Model, Note, type Person } from "../model/model.ts";
import { counts, hasRole } from "../model/rules.ts";
import { all, any, surelyIf, type Verdict } from "../model/verdict.ts";
import { type Feature, skipUnless, type Turn } from "../turn.ts";
import { post } from "./chat.ts";
import { leave } from "./members.ts";
import { mayChange, pickAudience, pickNote } from "./notes.ts";

function addAudience(
  turn: Turn,
  kind: Audience["kind"],
  tag: SpaceTag,
  others: Person[],
): Audience {
  const { model } = turn;
  const audience = new Audience(`${kind} ${model.audiences.length}`, kind, tag);
  const act = turn.did(
    `starts ${audience.name} with ${others.map(({ name }) => name).join(", ") || "nobody"}`,
  );
  const survives = (): Verdict => any(counts(model, act, model.workspace, "reader"), "maybe");
  for (const person of [turn.person, ...others])
    audience.roleOf(person).write(act, "owner", survives);
  model.audiences.push(audience);
  return audience;
}

async function converse(turn: Turn, kind: "direct" | "private"): Promise<void> {
  const { model } = turn;
  const others = [...new Set([turn.otherMember(), turn.otherMember()])].slice(
    0,
    turn.random.between(1, 2),
  );
  const listed = turn.space(model.workspace).members.get();
  skipUnless([turn.person, ...others].every(({ id }) => listed.some((row) => row.id === id)));
  const conversation = {
    kind,
    name: turn.sim.token("channel"),
    others: others.map(({ id }) => id),
  };
  const tag = await turn.attempt(
    turn.app.conversations.start(model.workspace.tag, conversation),
    turn.is("reader"),
  );
  if (model.audiences.some((audience) => audience.tag === tag)) return;
  const audience = addAudience(turn, kind, tag, others);
  const channel = new Channel(audience, turn.pick(turn.space(audience).chat.channels.get()).id);
  model.channels.push(channel);
  await turn.sim.until("a new conversation does not open", () => turn.offersWriting(audience));
  await post(turn, channel);
}

const pickPrivateChannel = (turn: Turn): Audience =>
  turn.pick(
    turn.model.audiences.filter(
      (audience) =>
        audience.kind === "private" &&
        turn.offersWriting(audience) &&
        hasRole(audience, turn.person, "owner") === "yes",
    ),
  );

/** Whether the original of a note that has moved to fewer readers ends up erased. */
function erasesOriginal(model: Model, original: Note, { created: act, audience }: Note): Verdict {
  const { device } = act;
  const keeps = (where: Audience, least: readonly Role[]): boolean =>
    where
      .roleOf(device.person)
      .since(act.sees)
      .every((role) => role !== undefined && least.includes(role));
  const isOwn =
    original.created.device.person === device.person &&
    original.labels.every((label) => label.act.device.person === device.person) &&
    model.events
      .flatMap(({ note, changes }) => (note === original ? changes : []))
      .every((change) => change.device.person === device.person) &&
    (fieldsByNote(model.lists).get(original) ?? [])
      .flatMap(({ entries }) => entries)
      .every((entry) => entry.act.device.person === device.person) &&
    // A move stores its base in the original.
    model.notes.every(
      (moved) => moved.original !== original || moved.created.device.person === device.person,
    ) &&
    model.lines.every(
      ({ note, act: each }) => note !== original || each.device.person === device.person,
    );
  const hasOwner = model.people.some(
    (person) => hasRole(original.audience, person, "owner") === "yes",
  );
  return all(
    counts(model, act, original.audience, "editor") === "yes" ? "yes" : "maybe",
    // The mover asks for it once the copy is sent. A restore before that keeps the original.
    surelyIf([model.workspace, audience].every((where) => keeps(where, ["editor", "owner"]))),
    surelyIf(!device.isLost && !model.revocations.has(device)),
    surelyIf(original.isTrashed.since(new Set([...act.sees, act])).every(Boolean)),
    surelyIf(
      keeps(original.audience, ["owner"]) ||
        (isOwn && hasOwner && keeps(original.audience, ["editor"])),
    ),
  );
}

/** Resolves with the moved note. */
export async function move(turn: Turn, note: Note, to: Audience): Promise<Note> {
  const { model } = turn;
  skipUnless(to !== note.audience);
  const sharing = await turn.attempt(
    turn.app.sharing.open(note.place.space, note.place.note),
    "yes",
  );
  const rows = model.lists.find((list) => list.note === note)?.rows ?? [];
  const moving = [note, ...rows.map((row) => row.note)];
  // Its guest links have to be revoked first.
  const isUnshared = surelyIf(model.links.every((link) => !moving.includes(link.note)));
  // Its files may have to be downloaded first.
  const hasFiles = model.lines.some(({ file, note: of }) => file && note.lineage.includes(of));
  const reachesFiles = surelyIf(!hasFiles || turn.sim.isConnected(turn.device));
  const id = await turn.attempt(
    sharing.move(to.tag).finally(() => sharing.close()),
    all(mayChange(turn, note), turn.is("editor", to), isUnshared, reachesFiles),
  );
  const act = turn.did(`moves ${note.title} from ${note.audience.name} to ${to.name}`);
  return recordMove(model, act, note, to, id);
}

export function recordMove(model: Model, act: Act, note: Note, to: Audience, id: DocumentId): Note {
  const copy = new Note(note.title, to, id, act, note);
  model.notes.push(copy);
  note.isTrashed.write(act, true, () => counts(model, act, note.audience, "editor"));
  if (note.audience.kind !== "only me" && to !== model.workspace)
    note.isDeleted.write(act, true, () => erasesOriginal(model, note, copy));
  return copy;
}

export const startDirect = (turn: Turn): Promise<void> => converse(turn, "direct");

export const audiences: Feature = {
  startDirect: { weight: 2, run: startDirect },
  startPrivateChannel: { weight: 2, run: (turn) => converse(turn, "private") },
  openPrivateNotes: {
    weight: 2,
    async run(turn) {
      skipUnless(turn.space(turn.model.workspace).members.get().length > 0);
      const tag = await turn.attempt(
        turn.app.conversations.onlyMe(turn.model.workspace.tag),
        turn.is("reader"),
      );
      if (turn.model.audiences.every((audience) => audience.tag !== tag)) {
        addAudience(turn, "only me", tag, []);
      }
    },
  },
  addToChannel: {
    weight: 2,
    needs: ["startPrivateChannel", "addMember"],
    async run(turn) {
      await turn.prepareRuling();
      const [audience, { model }] = [pickPrivateChannel(turn), turn];
      const person = turn.otherMember((each) => hasRole(audience, each, "reader") === "no");
      await turn.attempt(
        turn.space(audience).people.admit([person.id]),
        turn.is("owner", audience),
      );
      const act = turn.did(`adds ${person.name} to ${audience.name}`);
      model.rule(act, audience, person, "owner", () => counts(model, act, audience, "owner"));
    },
  },
  leaveChannel: {
    weight: 1,
    needs: ["startPrivateChannel"],
    async run(turn) {
      await turn.prepareRuling();
      await leave(turn, pickPrivateChannel(turn));
    },
  },
  moveNote: {
    weight: 3,
    needs: ["labelNote"],
    async run(turn) {
      await move(turn, await pickNote(turn), pickAudience(turn));
    },
  },
};
