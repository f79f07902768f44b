/**
 * A cipher suite that caches verification and decryption results, because all simulated devices
 * share one thread. Results are those of the production suite for identical input, and the load on
 * the cluster is unchanged.
 */
import { RecentMap } from "@skein/shared/bytes/recent-map.ts";
import type { EncryptionKey, Suite } from "@skein/shared/crypto/suite.ts";

/** Cache size per operation. Exceeds the calls made while one message reaches all devices. */
const answersMax = 4_096;

export function crowdSuite(suite: Suite): Suite {
  const verdicts = new Answers<boolean>();
  const keys = new Answers<EncryptionKey>();
  const plains = new Answers<Uint8Array<ArrayBuffer> | undefined>();
  const namesByKey = new WeakMap<EncryptionKey, string>();
  return {
    ...suite,
    verify: (...asked) => verdicts.to(nameOf(asked), () => suite.verify(...asked)),
    async deriveKey(...asked) {
      const name = nameOf(asked);
      const key = await keys.to(name, () => suite.deriveKey(...asked));
      namesByKey.set(key, name);
      return key;
    },
    async decrypt(key, ...asked) {
      const keyName = namesByKey.get(key);
      if (keyName === undefined) throw new Error("a key of another suite");
      const plain = await plains.to(nameOf([keyName, ...asked]), () =>
        suite.decrypt(key, ...asked),
      );
      // Return a copy, because the caller owns the bytes.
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

/** A cache key that is unique to these parts. */
const nameOf = (parts: readonly (string | Uint8Array)[]): string =>
  parts.map((part) => `${part.length}:${textOf(part)}`).join("");

const textOf = (part: string | Uint8Array): string =>
  typeof part === "string"
    ? part
    : Buffer.from(part.buffer, part.byteOffset, part.length).toString("latin1");
