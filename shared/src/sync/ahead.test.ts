import { describe, expect, it } from "vitest";
import type { VerifiedBatch } from "../log/store.ts";
import { codes } from "../protocol/codes.ts";
import { Author, newEnv, ownAppend, settle, TestParty } from "./parties.contract.ts";

/** A relay whose signature checks the test triggers, an authenticated author, and a reader. */
async function begin() {
  const env = newEnv();
  const author = await Author.make();
  const relay = new TestParty("relay", env);
  const writer = new TestParty("device", env, [author.replica]);
  const reader = new TestParty("device", env);
  writer.proves = [author.pair.publicKey];

  let check = (): void => {};
  relay.turnToCheck = () => new Promise((resolve) => (check = resolve));
  const kept: number[] = [];
  const { store } = relay;
  const append = store.append.bind(store);
  store.append = (space, batches) => {
    kept.push(...batches.map(({ entries }) => entries.length));
    return append(space, batches);
  };

  writer.connect(relay);
  reader.connect(relay);
  await settle();
  /** Sends a batch with a wrong signature, as a faulty or malicious device would. */
  const sayForged = async (batch: VerifiedBatch): Promise<void> => {
    await ownAppend(writer, { ...batch, signature: batch.signature.map((byte) => byte ^ 1) });
  };
  return { env, author, relay, writer, reader, kept, sayForged, check: () => check() };
}

describe("entries from an authenticated author", () => {
  it("are forwarded before the signature check, but stored and offered to new clients only after it", async () => {
    const { env, author, relay, writer, reader, check } = await begin();
    await ownAppend(writer, await author.write(1));
    await settle();
    expect(reader.exchange.holdings.to(author.replica)).toBe(1);
    expect(relay.exchange.holdings.to(author.replica)).toBe(0);
    expect(writer.stored).toEqual([]);
    const newcomer = new TestParty("device", env);
    newcomer.connect(relay);
    await settle();
    expect(newcomer.exchange.holdings.to(author.replica)).toBe(0);

    check();
    await settle();
    expect(relay.exchange.holdings.to(author.replica)).toBe(1);
    expect(writer.stored).toEqual([[author.replica, 1]]);
    expect(newcomer.exchange.holdings.to(author.replica)).toBe(1);
  });

  it("that arrive while a check is queued are verified with one signature", async () => {
    const { author, writer, reader, kept, check } = await begin();
    for (let count = 0; count < 5; count++) {
      await ownAppend(writer, await author.write(1));
      await settle();
    }
    expect(reader.exchange.holdings.to(author.replica)).toBe(5);
    check();
    await settle();
    expect(kept).toEqual([5]);
    expect(writer.stored).toEqual([[author.replica, 5]]);
  });

  it("are stored in several batches if they exceed the batch limit", async () => {
    const { author, relay, writer, kept, check } = await begin();
    for (const count of [1, 600, 600, 3]) await ownAppend(writer, await author.write(count));
    await settle();
    check();
    await settle();
    expect(kept).toEqual([601, 603]);
    expect(relay.exchange.holdings.head(author.replica)).toEqual(
      writer.exchange.holdings.head(author.replica),
    );
  });

  it("with a wrong signature are not stored, and end only the author's session", async () => {
    const { author, relay, writer, reader, sayForged, check } = await begin();
    await ownAppend(writer, await author.write(2));
    await settle();
    await sayForged(await author.write(1));
    await settle();
    expect(reader.exchange.holdings.to(author.replica)).toBe(2);
    check();
    await settle();
    expect(writer.endings).toMatchObject([{ by: "them", code: codes.entryRefused }]);
    expect(reader.endings).toEqual([]);
    for (const party of [relay, reader]) {
      expect(party.exchange.holdings.to(author.replica)).toBe(2);
    }
  });

  it("with a wrong signature are still stored and delivered if the author's next entry is validly signed", async () => {
    const { author, relay, writer, reader, sayForged, check } = await begin();
    await sayForged(await author.write(1));
    await settle();
    await ownAppend(writer, await author.write(1));
    await settle();
    expect(reader.exchange.holdings.to(author.replica)).toBe(0);
    check();
    await settle();
    for (const party of [relay, reader]) {
      expect(party.exchange.holdings.to(author.replica)).toBe(2);
      expect(party.endings).toEqual([]);
    }
    expect(writer.stored.at(-1)).toEqual([author.replica, 2]);
  });

  it("are no longer forwarded before verification once that author has sent an invalid signature", async () => {
    const { author, relay, writer, reader, sayForged, check } = await begin();
    await sayForged(await author.write(1));
    await settle();
    check();
    await settle();
    expect(writer.endings).toHaveLength(1);
    // The author reconnects with the same fault, and is no longer trusted.
    let heard = 0;
    relay.tap = (frame) => {
      if (frame[0] === 0x13 || frame[0] === 0x14) heard++;
      return true;
    };
    writer.connect(relay);
    await settle();
    expect(writer.endings).toHaveLength(2);
    expect(heard).toBe(0);
    expect(reader.endings).toEqual([]);
  });
});
