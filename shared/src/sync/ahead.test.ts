import { describe, expect, it } from "vitest";
import type { VerifiedRun } from "../log/store.ts";
import { codes } from "../protocol/codes.ts";
import { Author, newEnv, ownAppend, settle, TestParty } from "./parties.contract.ts";

/** A relay that checks heads when it is told to, an author who has proven the key, and a reader. */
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
  store.append = (space, runs) => {
    kept.push(...runs.map(({ entries }) => entries.length));
    return append(space, runs);
  };

  writer.connect(relay);
  reader.connect(relay);
  await settle();
  /** As the author's device would if its memory, or its owner, had spoilt the signature. */
  const sayForged = async (run: VerifiedRun): Promise<void> => {
    await ownAppend(writer, { ...run, signature: run.signature.map((byte) => byte ^ 1) });
  };
  return { env, author, relay, writer, reader, kept, sayForged, check: () => check() };
}

describe("what an author says who has proven the key", () => {
  it("reaches others before its head is checked, and is stored and told to newcomers after", async () => {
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

  it("is covered by one signature, as much as has come until its turn", async () => {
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

  it("is stored in as many runs as it takes, where more comes than one may hold", async () => {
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

  it("under a wrong signature ends the author's session, is kept by nobody and ends no other", async () => {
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

  it("and not well, but is followed by a good signature, is stored and reaches everybody", async () => {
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

  it("does not go ahead again once it did not hold", async () => {
    const { author, relay, writer, reader, sayForged, check } = await begin();
    await sayForged(await author.write(1));
    await settle();
    check();
    await settle();
    expect(writer.endings).toHaveLength(1);
    // Comes back, has mended nothing, and is not believed any more.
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
