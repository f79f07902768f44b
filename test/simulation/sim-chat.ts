/**
 * Simulates edits, deletions, reactions, replies and pins, including unauthorized ones. All devices
 * must show the same result, which must follow docs/design/chat.md, *Edits, reactions and
 * deletion*. The expected result is derived from what each author had seen, without stamps or
 * `AmendedMessage`.
 */
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import { understandChannel } from "@skein/shared/chat/post.ts";
import { seqOf, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import { type Delivered, keyOfId, type RawOperation, type Stamp } from "@skein/shared/crdt/crdt.ts";
import {
  AmendedMessage,
  type Amendment,
  type Authors,
  pinnedIn,
} from "@skein/shared/crdt/op/amendment.ts";
import type { Message } from "@skein/shared/crdt/op/channel.ts";
import type { ReadModels } from "@skein/shared/read-models/read-models.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { DocumentId, MemberId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import { Prng } from "@skein/shared/simulated/prng.ts";

/** An amendment, and what its author had applied when writing it. */
interface Done extends Delivered<Amendment> {
  readonly past: VersionVector;
}

const emoji = "👍";
const lamportMax = 2 ** 48;
/** Few messages are changed, so that changes conflict. */
const changedMax = 3;

export class SimChat {
  /** A separate random stream, so that the rest of the seed does not change. */
  readonly #dice: Prng;
  readonly #authors: Authors;
  readonly #posts: Stamp[] = [];
  readonly #done: Done[] = [];

  /** @param persons maps a log to its user, who may have several devices. */
  constructor(seed: number, persons: (log: ReplicaId) => number) {
    this.#dice = new Prng(seed ^ 0xc4a7);
    const memberOf = (log: ReplicaId) => `person ${persons(log)}` as MemberId;
    this.#authors = { memberOf, signerOf: (log) => log };
  }

  /** Random amendments to add to a new post's entry. */
  amend(author: ReplicaId, past: VersionVector): RawOperation[] {
    const known = this.#posts.filter((post) => isIn(post, past)).slice(0, changedMax);
    if (known.length === 0) return [];
    const count = this.#dice.between(1, 3);
    return Array.from({ length: count }, (_, at) => {
      const message = this.#dice.pick(known);
      return encodeAmendment(this.#amendment(message, author, past, at === 0));
    });
  }

  #amendment(message: Stamp, author: ReplicaId, past: VersionVector, isFirst: boolean): Amendment {
    const dice = this.#dice;
    if (isFirst && dice.chance(0.3)) return { kind: "answer", message };
    if (dice.chance(0.05)) return { kind: "delete", message };
    const kind = dice.pick(["edit", "react", "unreact", "pin", "unpin"] as const);
    // Random times expose code that orders by wall clock.
    const timeMs = dice.between(0, 1_000_000);
    if (kind === "edit") return { kind, message, timeMs, text: `text ${dice.u32()}` };
    if (kind === "react") return { kind, message, emoji };
    if (kind !== "unreact") return { kind, message };
    const observed = this.#done.filter(
      (each) => each.op.kind === "react" && isAbout(each, message) && isIn(each, past),
    );
    const own = observed.filter(({ id }) => this.#isSamePerson(id.replica, author));
    return { kind, message, emoji, observed: own.map(({ id }) => id) };
  }

  /** Records an entry when the first device applies it. */
  learn({ replica, seq, lamport, operations }: ReadyEntry, past: VersionVector): void {
    for (const [index, operation] of operations.entries()) {
      const understood = understandChannel(operation);
      if (understood.kind !== "known") continue;
      const stamp = { id: { replica, seq, index }, lamport };
      if (understood.op.kind === "post") this.#posts.push(stamp);
      else this.#done.push({ ...stamp, op: understood.op, past });
    }
  }

  /** Returns the device's displayed state for comparison, and the rules that it violates. */
  async look(
    models: ReadModels,
    space: SpaceTag,
    channel: DocumentId,
    messages: readonly Message[],
  ): Promise<{ readonly shown: string; readonly broken: readonly string[] }> {
    const beside = await models.besideMessages(space, channel, 0, lamportMax);
    const { amendments } = beside;
    const pinned = pinnedIn(await models.pins(space, channel)).map(({ id }) => keyOfId(id));
    const broken: string[] = [];
    const placeOf = ({ id }: Stamp) =>
      messages.findIndex((each) => keyOfId(each.id) === keyOfId(id));
    const shown = messages.map((message) => {
      const { isDeleted, versions, reactions, answers } = new AmendedMessage(
        message,
        amendments,
        this.#authors,
      );
      const isEarly = answers && messages.indexOf(message) < placeOf(answers);
      if (isEarly) broken.push("an answer above its question");
      const rows = beside.answers.filter(({ id }) => keyOfId(id) === keyOfId(message.id));
      const answered = rows.map((row) => keyOfId(row.answered.id)).join();
      if (answered !== (answers === undefined ? "" : keyOfId(answers.id))) {
        broken.push("an answer that is not found from its question");
      }
      const isPinned = pinned.includes(keyOfId(message.id));
      const view = { isDeleted, versions, reactions, answers, isPinned };
      for (const what of this.#broken(message, view)) broken.push(what);
      return view;
    });
    return { shown: JSON.stringify([shown, pinned]), broken };
  }

  *#broken(message: Message, view: View): Generator<string> {
    const about = this.#done.filter((each) => isAbout(each, message));
    const isAllowed = ({ id }: Stamp) => this.#isSamePerson(id.replica, message.id.replica);
    const edits = about.filter((each) => each.op.kind === "edit" && isAllowed(each));
    const texts = lastOf(edits).map(textOf);
    if (!(texts.length === 0 ? [message.text] : texts).includes(view.versions.at(-1)?.text ?? "")) {
      yield "an edit that somebody had replaced";
    }
    const [first, ...later] = view.versions.map(({ text }) => text);
    const placeOf = (edit: Done) => later.indexOf(textOf(edit));
    const isWhole =
      first === message.text &&
      later.length === edits.length &&
      edits.every((edit) => placeOf(edit) >= 0) &&
      edits.every((a) => edits.every((b) => !isBefore(a, b) || placeOf(a) < placeOf(b)));
    if (!isWhole) yield "other earlier versions than there were";
    const isGone = about.some((each) => each.op.kind === "delete" && isAllowed(each));
    if (view.isDeleted !== isGone) yield "a deletion that was none, or none that was";
    const removals = about.filter(({ op }) => op.kind === "unreact");
    const left = about.filter(
      (each) =>
        each.op.kind === "react" &&
        !removals.some(
          (removal) =>
            this.#isSamePerson(removal.id.replica, each.id.replica) && isIn(each, removal.past),
        ),
    );
    const members = new Set(left.map(({ id }) => this.#authors.memberOf(id.replica)));
    if ((view.reactions[0]?.members.length ?? 0) !== members.size) {
      yield "other reactions than people have left";
    }
    const { replica, seq, index } = message.id;
    const answer = this.#done.find(
      ({ id, op }) =>
        op.kind === "answer" && id.replica === replica && id.seq === seq && id.index === index + 1,
    );
    const answered = answer?.op.kind === "answer" ? answer.op.message : undefined;
    if (JSON.stringify(view.answers) !== JSON.stringify(answered)) {
      yield "an answer to something else";
    }
    const pins = lastOf(about.filter(({ op }) => op.kind === "pin" || op.kind === "unpin"));
    const says = new Set(pins.map(({ op }) => op.kind === "pin"));
    if (says.size < 2 && view.isPinned !== says.has(true)) yield "a pin that somebody had replaced";
  }

  #isSamePerson(a: ReplicaId, b: ReplicaId): boolean {
    return this.#authors.memberOf(a) === this.#authors.memberOf(b);
  }
}

type View = Pick<AmendedMessage, "isDeleted" | "versions" | "reactions" | "answers"> & {
  readonly isPinned: boolean;
};

const isIn = ({ id }: Stamp, past: VersionVector): boolean => seqOf(past, id.replica) >= id.seq;

const isAbout = ({ op }: Done, message: Stamp): boolean =>
  op.kind !== "answer" && "message" in op && keyOfId(op.message.id) === keyOfId(message.id);

const textOf = ({ op }: Done): string => (op.kind === "edit" ? op.text : "");

/** Whether the author of `later` had seen `done`, or wrote both in that order. */
const isBefore = (done: Done, later: Done): boolean =>
  isIn(done, later.past) ||
  (later.id.replica === done.id.replica &&
    (later.id.seq > done.id.seq ||
      (later.id.seq === done.id.seq && later.id.index > done.id.index)));

/** The amendments that no other in the list follows. */
const lastOf = (done: readonly Done[]): readonly Done[] =>
  done.filter((each) => !done.some((later) => isBefore(each, later)));
