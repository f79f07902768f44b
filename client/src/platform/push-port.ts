/** The browser's push subscription, and what a device shares with the service worker. */
import type { WebPushSubscription } from "@skein/shared/protocol/push.ts";

/** How much a pushed notification reveals. A device with a passphrase shows nothing. */
export type PushDetail = "text" | "names" | "nothing";

export interface PushKeys {
  /** Changes or ends the subscription at the relay. */
  readonly secret: string;
  /** The seed of a key that only decrypts previews. */
  readonly seed: Uint8Array;
}

/** The parts of a notice about an event. Some have `{placeholders}`. */
export interface NoticePhrases extends Readonly<
  Record<"moved" | "changed" | "cancelled" | "restored" | "confirmed" | "on" | "off", string>
> {
  /** The locale of dates. */
  readonly locale: string;
  readonly untitled: string;
  readonly ongoing: string;
  readonly former: string;
  readonly place: string;
  readonly noPlace: string;
}

/** The service worker's text in the user's language. */
export interface PushTexts {
  readonly locale: string;
  readonly newMessage: string;
  readonly nothingNew: string;
  readonly reminder?: string;
  readonly events?: NoticePhrases;
  /** Whole messages that are stored in English, such as a call's. */
  readonly bodies?: readonly { readonly english: string; readonly translated: string }[];
  /** Templates with `{placeholders}`, the most specific first. */
  readonly titles: readonly {
    readonly english: string;
    readonly translated: string;
    readonly plural: Intl.LDMLPluralRule | undefined;
  }[];
}

export interface PushDevice {
  /** The name of the device's database. */
  readonly name: string;
  /** The page's address without a fragment. */
  readonly page: string;
  readonly shows: PushDetail;
  /** Releases up to 0.5.0 stored none for English. */
  readonly texts?: PushTexts;
  /** For hiding pushes: the block filters' secret, and blocked members' and replicas' ids. */
  readonly blocking?: { readonly secret: string; readonly ids: readonly string[] };
  /** By space tag. */
  readonly spaces: Readonly<Record<string, PushKeys>>;
}

export type PushFailure =
  | "unsupported"
  | "relay off"
  | "service not allowed"
  | "refused"
  | "unreachable";

export interface PushPort {
  /** Reuses the current subscription, unless its endpoint is `expired` or the relay has another key. */
  subscribe(expired?: string): Promise<WebPushSubscription | PushFailure>;
  read(name: string): Promise<PushDevice | undefined>;
  /** Also unsubscribes from spaces that the device no longer lists. */
  write(device: PushDevice): Promise<void>;
  /** Deletes the device's keys and ends its subscriptions. */
  forget(name: string): Promise<void>;
}
