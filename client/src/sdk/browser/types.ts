/** The public types of `skein/browser`. */
import type { MemberSpace, Skein, SkeinOptions, WaitOptions } from "../types.ts";

export interface BrowserOptions extends Pick<SkeinOptions, "relay" | "relayOnly" | "token"> {
  /** Tabs that pass the same name are one device. Its database is `skein:${encodeURIComponent(data)}`. */
  readonly data: string;
  /** Asks the browser not to evict the database, once it holds keys. Firefox asks the user. Default: true. */
  readonly persist?: boolean | undefined;
  /** The name that other members see. Default: the stored name, or at first "Anonymous". */
  readonly name?: string | undefined;
  /** Receives errors from background work, such as a full or erased database. Default: `console.error`. */
  readonly onError?: ((error: unknown) => void) | undefined;
}

export type BrowserSpace = Pick<
  MemberSpace,
  | "id"
  | "name"
  | "invite"
  | "sync"
  | "members"
  | "onPresence"
  | "setRole"
  | "removeMember"
  | "leave"
  | "connect"
>;

/** One tab of a device. Its methods and those of its spaces fail with `SkeinError`. */
export interface BrowserSkein<Space = BrowserSpace> {
  spaces(): readonly Space[];
  /** Finds a space by id or name. Without an argument, returns the only one. */
  space(space?: string): Space;
  /** Works offline. With a private relay's `token`, it waits until the relay accepts the space. */
  createSpace(...given: Parameters<Skein["createSpace"]>): Promise<Space>;
  /** Joins and waits for the history. A link that this device has used before returns at once. */
  join(link: string, options?: WaitOptions): Promise<Space>;
  /** Stores pending changes and ends all waits. Another open tab takes over the connection. */
  close(): Promise<void>;
}
