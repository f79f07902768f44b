/**
 * The cryptography of a whole crowd, which has one thread where people have a device each: what one of them
 * has checked or opened is not checked or opened again for the next. The answers are those of the suite that
 * ships, for the very same bytes, and the fleet has no less to do.
 */
import { RecentMap } from "@skein/shared/bytes/recent-map.ts";
import type { SealingKey, Suite } from "@skein/shared/crypto/suite.ts";

/** Of each kind: more than a crowd asks in the seconds that a message takes to reach all. */
const answersMax = 4_096;

export function crowdSuite(suite: Suite): Suite {
  const verdicts = new Answers<boolean>();
  const keys = new Answers<SealingKey>();
  const plains = new Answers<Uint8Array<ArrayBuffer> | undefined>();
  const namesByKey = new WeakMap<SealingKey, string>();
  return {
    ...suite,
    verify: (...asked) => verdicts.to(nameOf(asked), () => suite.verify(...asked)),
    async deriveKey(...asked) {
      const name = nameOf(asked);
      const key = await keys.to(name, () => suite.deriveKey(...asked));
      namesByKey.set(key, name);
      return key;
    },
    async open(key, ...asked) {
      const keyName = namesByKey.get(key);
      if (keyName === undefined) throw new Error("a key of another suite");
      const plain = await plains.to(nameOf([keyName, ...asked]), () => suite.open(key, ...asked));
      // The bytes are the caller's.
      return plain?.slice();
    },
  };
}

class Answers<T> {
  readonly #byQuestion = new RecentMap<string, Promise<T>>(answersMax);

  to(question: string, ask: () => Promise<T>): Promise<T> {
    const answer = this.#byQuestion.get(question) ?? ask();
    this.#byQuestion.set(question, answer);
    return answer;
  }
}

/** The same for the same parts, and for no others. */
const nameOf = (parts: readonly (string | Uint8Array)[]): string =>
  parts.map((part) => `${part.length}:${textOf(part)}`).join("");

const textOf = (part: string | Uint8Array): string =>
  typeof part === "string"
    ? part
    : Buffer.from(part.buffer, part.byteOffset, part.length).toString("latin1");
