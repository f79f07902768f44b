/**
 * An access token is signed, and grants HTTP access to a space's blobs (docs/protocol.md section 7.2). A
 * client creates it with an access key and sends it with each request. It is valid for one origin
 * and up to an hour. Any relay there can verify it with the space's newest access certificate.
 */
import { fromBase64Url, toBase64Url } from "../bytes/base64url.ts";
import { Malformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import { bytesOfId, type SpaceTag } from "../id/id.ts";
import { signatureBytes } from "../log/entry.ts";
import { readSuiteId, type SuiteId, type VerifyingSuite } from "../log/suite.ts";
import { type AccessStatement } from "./access-certificate.ts";
import { numberOfMode, readMode } from "./access.ts";
import type { Mode } from "./messages.ts";

const version = 1;
export const accessTokenLabel = "skein/blob-pass/1";
/** The longest lifetime by the relay's clock. It allows for a large file and clock skew. */
export const accessTokenLifeMsMax = 3_600_000;

export interface AccessTokenStatement {
  readonly suite: SuiteId;
  /** Which key signed the access token. The write key also grants read access. */
  readonly mode: Mode;
  /** The expiry time by the relay's clock, in milliseconds since 1970. */
  readonly untilMs: number;
}

export interface AccessToken extends AccessTokenStatement {
  readonly signature: Uint8Array;
}

/** The scope of an access token, which is signed but not included in the token. */
export interface AccessTokenPlace {
  /** The relay origin that the client connected to. */
  readonly origin: string;
  readonly space: SpaceTag;
}

/** The message that is signed under `accessTokenLabel`. */
export const accessTokenMessage = (
  { origin, space }: AccessTokenPlace,
  statement: AccessTokenStatement,
): Uint8Array<ArrayBuffer> =>
  writeStatement(new Writer().text(origin).raw(bytesOfId(space)), statement).finish();

/** Encodes the access token for the header `Authorization: Skein <token>`. */
export const encodeAccessToken = (accessToken: AccessToken): string =>
  toBase64Url(
    writeStatement(new Writer(), accessToken).fixed(accessToken.signature, signatureBytes).finish(),
  );

export function parseAccessToken(text: string): AccessToken | Malformed {
  try {
    return decode(fromBase64Url(text), (reader) => {
      const found = reader.u8();
      if (found !== version) throw new Malformed(`pass version ${found}`, "version");
      return {
        suite: readSuiteId(reader),
        mode: readMode(reader),
        untilMs: reader.u64(),
        signature: reader.raw(signatureBytes),
      };
    });
  } catch (error) {
    if (error instanceof Malformed) return error;
    throw error;
  }
}

export type AccessTokenFault =
  | "suite"
  /** The access token has expired or lasts too long, which suggests clock skew. */
  | "time"
  /** The access token was signed for another scope, or with a key that is not in the newest certificate. */
  | "forged";

/**
 * Returns why an access token is invalid, or undefined if it is valid.
 * @param newest the space's newest certificate, or undefined if the space is unknown.
 */
export async function faultOfAccessToken(
  suite: VerifyingSuite,
  place: AccessTokenPlace,
  newest: AccessStatement | undefined,
  accessToken: AccessToken,
  nowMs: number,
): Promise<AccessTokenFault | undefined> {
  if (accessToken.suite !== suite.id) return "suite";
  if (accessToken.untilMs <= nowMs || accessToken.untilMs > nowMs + accessTokenLifeMsMax)
    return "time";
  const key = accessToken.mode === "write" ? newest?.writeKey : newest?.readKey;
  if (key === undefined) return "forged";
  const message = accessTokenMessage(place, accessToken);
  const holds = await suite.verify(key, accessTokenLabel, message, accessToken.signature);
  return holds ? undefined : "forged";
}

const writeStatement = (writer: Writer, { suite, mode, untilMs }: AccessTokenStatement): Writer =>
  writer.u8(version).u8(suite).u8(numberOfMode[mode]).u64(untilMs);
