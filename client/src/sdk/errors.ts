export type SkeinErrorCode =
  | "ambiguous"
  | "closed"
  | "folder-in-use"
  | "invalid-input"
  | "invite-refused"
  | "malformed"
  | "no-relay"
  | "not-found"
  | "read-only"
  | "refused"
  | "storage"
  | "too-large"
  | "unreachable"
  | "unsupported";

/** An expected failure. `code` is stable; `message` is for people. */
export class SkeinError extends Error {
  override readonly name = "SkeinError";
  readonly code: SkeinErrorCode;

  constructor(code: SkeinErrorCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}
