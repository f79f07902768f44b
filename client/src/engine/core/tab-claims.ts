/** Marks things as belonging to this tab, with Web Locks, which also end if the tab crashes. */
import type { Device } from "./device.ts";

interface Claim {
  isHeld: boolean;
  readonly isGranted: Promise<boolean>;
  readonly release: () => void;
}

export class TabClaims {
  readonly #locks: LockManager;
  readonly #prefix: string;
  readonly #claims = new Map<string, Claim>();
  /** A browser takes a moment to release a lock, and would refuse it to this tab meanwhile. */
  #released: Promise<unknown> = Promise.resolve();

  constructor(device: Device, scope: string) {
    this.#locks = device.platform.locks;
    this.#prefix = `${device.name}/${scope}/`;
    void device.scheduler.closed.then(() => this.keepOnly([]));
  }

  has(name: string): boolean {
    return this.#claims.get(name)?.isHeld === true;
  }

  /**
   * Resolves with false if another tab has it.
   * @param isNew no other tab knows the name, so this one has it at once.
   */
  claim(name: string, isNew = false): Promise<boolean> {
    const known = this.#claims.get(name);
    if (known !== undefined) return known.isGranted;
    const [granted, over] = [Promise.withResolvers<boolean>(), Promise.withResolvers<void>()];
    const hold = (lock: Lock | null): Promise<void> | undefined => {
      claim.isHeld = lock !== null;
      if (lock === null && this.#claims.get(name) === claim) this.#claims.delete(name);
      granted.resolve(lock !== null);
      return lock === null ? undefined : over.promise;
    };
    const holding = this.#released
      .then(() => this.#locks.request(this.#prefix + name, { ifAvailable: true }, hold))
      .catch(() => hold(null));
    const claim: Claim = {
      isHeld: isNew,
      isGranted: granted.promise,
      release: () => {
        over.resolve();
        this.#released = Promise.all([this.#released, holding]);
      },
    };
    this.#claims.set(name, claim);
    return claim.isGranted;
  }

  release(name: string): void {
    this.#claims.get(name)?.release();
    this.#claims.delete(name);
  }

  /** Releases all others. */
  keepOnly(names: readonly string[]): void {
    for (const name of this.#claims.keys()) if (!names.includes(name)) this.release(name);
  }
}
