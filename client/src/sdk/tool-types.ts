/** The public types for recovery, devices, invites, files and relays. Their code loads on first use. */
import type { CreateSpaceOptions, Role, WaitOptions } from "./types.ts";

export interface DeviceTools<Space> {
  /**
   * Returns the person's oldest space of this name, created or joined, or else creates it. Once recovery
   * words are in use, it asks the relay before it creates one.
   */
  findOrCreateSpace(name: string, options?: CreateSpaceOptions): Promise<Space>;
  /**
   * Twelve words that give full access to this person's present and future spaces. Waits until the relay
   * has the spaces' encrypted keys. Only the person's first device stores them.
   */
  recoveryWords(options?: WaitOptions): Promise<string>;
  /**
   * Makes a new device one of that person's, and waits for their spaces. It is safe to repeat. Rejects with
   * `not-found`, and changes nothing, if the relay does not know the words.
   */
  recover(words: string, options?: WaitOptions): Promise<readonly Space[]>;
  /** Deletes this device's copy of the words, so that revoking the device also locks out a thief. */
  forgetRecoveryWords(words: string): Promise<void>;
  /** This person's devices, starting with this one. */
  devices(): Promise<readonly DeviceInfo[]>;
  /** Permanent, and needs the relay. Pass `words` if this device does not store them. */
  revokeDevice(
    device: string,
    options?: WaitOptions & { readonly words?: string | undefined },
  ): Promise<Revocation>;
  /**
   * Closes the device, and deletes its keys and data. Unless `force` is set, it rejects and deletes nothing
   * if saved changes cannot be sent within ten seconds, or if it has spaces and `recoveryWords` was never called.
   */
  erase(options?: { readonly force?: boolean | undefined }): Promise<void>;
}

export interface DeviceInfo {
  readonly id: string;
  /** Such as "Firefox on Linux". */
  readonly name: string;
  readonly isThis: boolean;
  /** `erased` is the device's own report, so it can still be revoked. */
  readonly state: "online" | "offline" | "erased" | "revoked";
  /** Accurate to about a day. */
  readonly lastSeenAt: Date | undefined;
  /** Whether it stores the recovery words, or last did. */
  readonly hasWords: boolean;
}

export interface Revocation {
  /** The ids of spaces that the device can read, whole or in part, until an owner connects and changes their keys. */
  readonly pendingSpaces: readonly string[];
}

export interface AddFileOptions extends WaitOptions {
  /**
   * Stores the file byte for byte. Otherwise a photo or video loses its location and other metadata,
   * and is `invalid-input` if that is not possible.
   */
  readonly keepLocation?: boolean | undefined;
}

export interface SpaceTools {
  /** All members' invites that can still be used, oldest first. */
  invites(): Promise<readonly InviteInfo[]>;
  /** For owners and the invite's creator. Takes an id or a link, and needs the relay. */
  revokeInvite(invite: string, options?: WaitOptions): Promise<void>;
  /** Encrypts and stores a `File` or `Blob` of up to 250 MB. Works offline; `sync` waits for the upload. */
  addFile(file: Blob, options?: AddFileOptions): Promise<FileInfo>;
  /** Downloads the file, unless this device has it. Waits until a relay or peer can supply it. */
  getFile(id: string, options?: WaitOptions): Promise<File>;
  /** The files from `addFile`, oldest first. */
  files(options?: WaitOptions): Promise<readonly FileInfo[]>;
  /** Deletes the file for all members. */
  deleteFile(id: string, options?: WaitOptions): Promise<void>;
  /** The address of the relay that this device uses for the space. */
  relay(): Promise<string>;
  /**
   * Syncs through another relay from now on, and waits until it has the space. An owner's call also moves
   * the members who still reach the old relay. `token` is the new relay's.
   */
  moveTo(
    relay: string,
    options?: WaitOptions & { readonly token?: string | undefined },
  ): Promise<void>;
}

export interface InviteInfo {
  readonly id: string;
  readonly role: Role;
  /** A member's id. */
  readonly createdBy: string;
  readonly expiresAt: Date | undefined;
  /** Undefined without a limit. */
  readonly usesLeft: number | undefined;
}

export interface FileInfo {
  /** The same on every device. Store it in a document to refer to the file. */
  readonly id: string;
  /** Empty for a `Blob`. */
  readonly name: string;
  /** The media type, as its author gave it. */
  readonly type: string;
  /** In bytes. */
  readonly size: number;
}
