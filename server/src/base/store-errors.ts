/** Failures that every kind of store reports. */

/** The store cannot do it now: too much is waiting, the disk fails, it is closed. */
export class StoreUnavailable extends Error {
  override readonly name = "StoreUnavailable";
  readonly reason: "busy" | "failed" | "closed";

  constructor(reason: StoreUnavailable["reason"], message: string, options?: ErrorOptions) {
    super(message, options);
    this.reason = reason;
  }
}

/** The space has used up what it may have. */
export class QuotaExceeded extends Error {
  override readonly name = "QuotaExceeded";

  constructor() {
    super("the space has used up its room at this relay");
  }
}
