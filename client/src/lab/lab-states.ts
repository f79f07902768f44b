/**
 * Runs a state-based CRDT in the lab (the sync simulator). Each device publishes its whole state in
 * a register, a value of which only the newest version is stored and forwarded. Recipients merge it
 * into their own state.
 */
import { equalBytes, toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { decode } from "@skein/shared/bytes/reader.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";
import { decryptRegister, registerPlainBytesMax } from "@skein/shared/crypto/encrypted-register.ts";
import { encryptRegister } from "@skein/shared/crypto/encrypt-register.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { StoredRegister } from "@skein/shared/log/store.ts";
import { EditInput } from "./edit-input.ts";
import type { DocumentPorts, LabDocument, TextLine } from "./lab-document.ts";
import { linesOf } from "./shown-value.ts";
import type { StateValue } from "./states.ts";
import { writerId } from "./writer-id.ts";

const topic = "lab/value";
/** Deletions can leave tombstones, so the state may keep growing. Edits stop at this size. */
const stateBytesMax = registerPlainBytesMax - 2_000;

export class LabStates implements LabDocument {
  /** The merged version of each device's register. */
  readonly versions = new Map<ReplicaId, number>();
  readonly #ports: DocumentPorts;
  readonly #value: StateValue;
  readonly #merged = new Map<ReplicaId, Uint8Array>();
  #changes = 0;
  #hasUnpublished = false;
  #isPublishing = false;

  constructor(ports: DocumentPorts, value: StateValue) {
    this.#ports = ports;
    this.#value = value;
  }

  get lines(): readonly TextLine[] {
    return linesOf(this.#value.shown);
  }

  get digest(): string {
    return toHex(this.#ports.suite.hash("lab/states", this.#value.bytes));
  }

  async pull(): Promise<void> {
    const { space, tab } = this.#ports;
    const name = await tab.keyring.registerName(topic);
    for (const register of await tab.store.registers(space.tag)) {
      if (register.name === name) await this.#mergeRegister(register);
    }
    this.#publish();
  }

  /** Merging is order-independent, so nothing needs to be reloaded. */
  reopen(): Promise<void> {
    return this.pull();
  }

  write(text: string | undefined): void {
    const { suite, tab, dice, onChanged } = this.#ports;
    if (this.#value.bytes.length > stateBytesMax) return;
    const replica = writerId(suite, tab.replicaId, tab.writer.nonce);
    const by = { replica, seq: ++this.#changes, index: 0 };
    onChanged(this.#value.change(by, new EditInput(dice, text)));
    this.#hasUnpublished = true;
    this.#publish();
  }

  close(): void {}

  async #mergeRegister({ replica, number, bodyHash, bytes }: StoredRegister): Promise<void> {
    const { tab } = this.#ports;
    const before = this.#merged.get(replica);
    if (before !== undefined && equalBytes(before, bodyHash)) return;
    const plain = await decryptRegister(tab.keyring, bytes);
    if (!(plain instanceof Uint8Array)) return;
    // Ignore the zero padding.
    const state = decode(plain, (reader) => {
      const own = reader.bytes(registerPlainBytesMax);
      reader.rest();
      return own;
    });
    if (isMalformed(state) || !this.#value.merge(state)) return;
    this.#merged.set(replica, bodyHash);
    this.versions.set(replica, Math.max(number, this.versions.get(replica) ?? 0));
    // This device's own register, from before a restore or from a copy. Republish the merged state,
    // so that neither is lost.
    if (replica === tab.replicaId && !equalBytes(state, this.#value.bytes))
      this.#hasUnpublished = true;
  }

  #publish(): void {
    if (this.#isPublishing || !this.#hasUnpublished) return;
    this.#isPublishing = true;
    this.#encrypt().then((register) => {
      this.#isPublishing = false;
      this.#ports.tab.replica?.publish(register);
      this.#publish();
    }, this.#ports.onBug);
  }

  async #encrypt(): Promise<StoredRegister> {
    const { tab, env } = this.#ports;
    this.#hasUnpublished = false;
    const number = (this.versions.get(tab.replicaId) ?? 0) + 1;
    this.versions.set(tab.replicaId, number);
    const plain = new Writer().bytes(this.#value.bytes).finish();
    const name = await tab.keyring.registerName(topic);
    const nonce = env.random.bytes(12);
    const register = await encryptRegister(tab.encryptor, { name, number, nonce, plain });
    this.#merged.set(tab.replicaId, register.bodyHash);
    return register;
  }
}
