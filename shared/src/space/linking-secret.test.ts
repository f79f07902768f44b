import { describe, expect, it } from "vitest";
import { newMemberSeed } from "../crypto/member-seed.ts";
import type { Random } from "../env.ts";
import {
  formatLinkingLink,
  isLinkingSecret,
  newLinkingSecret,
  parseCarried,
  wordsOf,
} from "./linking-secret.ts";

const all = (byte: number): Random => ({
  bytes: (length) => new Uint8Array(length).fill(byte),
  fraction: () => 0,
});

describe("a device linking secret", () => {
  it.each([0, 0x5a, 0xff])(
    "round-trips through a link and through words, with random bytes of %i",
    (byte) => {
      const secret = newLinkingSecret(all(byte));
      const link = formatLinkingLink("https://tea.local:8443", secret);
      const found = { kind: "linking", secret };
      expect(parseCarried(` Open ${link} `)).toEqual({
        ...found,
        origin: "https://tea.local:8443",
      });
      const words = wordsOf(secret);
      expect(words.split(" ")).toHaveLength(12);
      const written = words.toUpperCase().replaceAll(" ", ",\n 3. ");
      expect(parseCarried(written)).toEqual({ ...found, origin: undefined });
    },
  );

  it("is never confused with a user's recovery words", () => {
    const seed = newMemberSeed(all(0xff));
    expect(isLinkingSecret(seed)).toBe(false);
    expect(parseCarried(wordsOf(seed))).toEqual({ kind: "recovery", seed });
    expect(parseCarried(formatLinkingLink("https://a.test", seed))).toEqual({
      ...{ kind: "refusal", reason: "damaged" },
    });
  });

  it("reports why the entered words are invalid", () => {
    const words = wordsOf(newLinkingSecret(all(9))).split(" ");
    const [one, two, ...rest] = words;
    if (one === undefined || two === undefined) throw new Error("no words");
    const refused = (text: string) => {
      const parsed = parseCarried(text);
      return parsed.kind === "refusal" ? (parsed.word ?? parsed.reason) : parsed.kind;
    };
    expect(refused(words.slice(1).join(" "))).toBe("count");
    expect(refused([one, "plumm", ...rest].join(" "))).toBe("plumm");
    expect(refused(words.toReversed().join(" "))).toBe("order");
    expect(refused("")).toBe("neither");
    expect(refused("https://a.test/#/link/abc")).toBe("damaged");
  });
});
