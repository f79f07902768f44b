/** Failures that every kind of store reports. */

/** The store cannot serve the request now: it is overloaded, has failed, or is closed. */
export class StoreUnavailable extends Error {
  override readonly name = "StoreUnavailable";
  readonly reason: "busy" | "failed" | "closed";

  constructor(reason: StoreUnavailable["reason"], message: string, options?: ErrorOptions) {
    super(message, options);
    this.reason = reason;
  }
}

/** The space has reached its storage quota. */
export class QuotaExceeded extends Error {
  override readonly name = "QuotaExceeded";

  constructor() {
    super("the space has reached its storage quota on this relay");
  }
}
