/**
 * Generates Yjs updates that decode but that no editor would produce: misplaced content, origins in
 * other parents or in the wrong order, and parents that are not shared types.
 */
import { Writer } from "@skein/shared/bytes/writer.ts";
import type { Prng } from "@skein/shared/simulated/prng.ts";

export interface Place {
  readonly clients: readonly number[];
  /** Each client's current clock. */
  readonly states: readonly number[];
  /** The update's author, and its starting clock. */
  readonly author: number;
  readonly start: number;
}

/** Returns an update in Yjs encoding version 1. */
export function hostileUpdate({ clients, states, author, start }: Place, dice: Prng): Uint8Array {
  const client = clients[author] ?? 0;
  const count = dice.between(1, 4);
  const structs = new Writer();
  let clock = start;
  for (let index = 0; index < count; index++) clock += writeStruct(structs, clock);
  const update = new Writer()
    .varint(1)
    .varint(count)
    .varint(client)
    .varint(start)
    .raw(structs.finish());
  if (dice.chance(0.5)) {
    const [other, at] = anyStruct(clock);
    update.varint(1).varint(other).varint(1).varint(at).varint(dice.between(1, 3));
  } else update.varint(0);
  return update.finish();

  /** Picks a struct id, usually one that exists. */
  function anyStruct(before: number): [client: number, clock: number] {
    const other = dice.between(0, 2);
    const known = other === author ? before : (states[other] ?? 0);
    const beyond = dice.chance(0.03) ? 2 : 0;
    return [clients[other] ?? 0, dice.between(0, Math.max(0, known - 1) + beyond)];
  }

  function writeStruct(to: Writer, at: number): number {
    const kind = dice.pick([0, 1, 3, 4, 4, 5, 6, 6, 7, 7, 8]);
    const length = dice.between(1, 3);
    if (kind === 0) {
      to.u8(0).varint(length);
      return length;
    }
    const flags = dice.pick([0, 0x20, 0x40, 0x80, 0xa0, 0xc0, 0xc0]);
    to.u8(kind | flags);
    for (const flag of [0x80, 0x40]) if (flags & flag) writeId(to, at);
    if ((flags & 0xc0) === 0) {
      if (dice.chance(0.3)) to.varint(1).text(dice.pick(["content", "meta", "new"]));
      else writeId(to.varint(0), at);
      if (flags & 0x20) to.text(dice.pick(["level", "k", "schema", ""]));
    }
    return writeContent(to, kind, length);
  }

  function writeId(to: Writer, at: number): void {
    const [other, clockOf] = anyStruct(at);
    to.varint(other).varint(clockOf);
  }

  function writeContent(to: Writer, kind: number, length: number): number {
    switch (kind) {
      case 1:
        to.varint(length);
        return length;
      case 3:
        to.bytes(dice.bytes(length));
        return 1;
      case 4: {
        const written = dice.pick(["a", "ab", "👍", "x👍", "\u0000"]);
        to.text(written);
        return written.length;
      }
      case 5:
        to.text(dice.pick(["1", "{}", '{"image":"x"}', "null"]));
        return 1;
      case 6:
        to.text(dice.pick(["bold", "link"])).text(dice.pick(["true", "null", '{"href":"x"}']));
        return 1;
      case 7: {
        const type = dice.between(0, 6);
        to.varint(type);
        if (type === 3 || type === 5) to.text(dice.pick(["paragraph", "ychange", ""]));
        return 1;
      }
      default:
        to.varint(length);
        for (let index = 0; index < length; index++) {
          to.u8(dice.pick([116, 119])).text(dice.pick(["", "v"]));
        }
        return length;
    }
  }
}
