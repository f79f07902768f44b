/** What every view may reach without it being handed down: the app, and the way to other places. */
import { createContext, useContext } from "react";
import type { DeviceId, DocumentId, MemberId, SpaceTag } from "@skein/shared/id/id.ts";
import type { App } from "../../runtime/api/app.ts";
import type { OwnDevice } from "../../runtime/api/devices.ts";
import type { Space } from "../../runtime/api/space.ts";
import type { Place } from "../../model/places/place.ts";
import type { MessagePlace } from "../../model/settings/bookmarks.ts";

export type SettingsSection = "profile" | "devices" | "notifications" | "privacy" | "appearance";

/** What may lie over the app: one at a time. */
export type Overlay =
  | { readonly kind: "invite" }
  | { readonly kind: "member history" }
  | ({ readonly kind: "forward" | "message task" } & MessagePlace)
  | { readonly kind: "settings"; readonly section?: SettingsSection }
  | { readonly kind: "storage" }
  /** `space`: that of the conversation, if one is open. */
  | { readonly kind: "relay storage"; readonly space: SpaceTag }
  /** The space, or one of its conversations. */
  | { readonly kind: "export"; readonly conversation?: SpaceTag }
  /** The space itself. */
  | { readonly kind: "part" }
  | { readonly kind: "import" }
  | { readonly kind: "activity"; readonly audience?: SpaceTag }
  | { readonly kind: "share note"; readonly note: DocumentId }
  | { readonly kind: "save note"; readonly note: DocumentId; readonly isShown: boolean }
  /** `typed`: what is looked for already. */
  | { readonly kind: "find"; readonly typed?: string }
  | { readonly kind: "shortcuts" }
  | { readonly kind: "new space" }
  | { readonly kind: "join"; readonly link: string | undefined }
  /** `link`: what the other device has shown, if it was opened here. */
  | { readonly kind: "link device"; readonly link: string | undefined }
  /** `device`: another one of this person's. */
  | { readonly kind: "sign out"; readonly device: DeviceId; readonly name: string }
  | { readonly kind: "new keys" }
  | ({ readonly kind: "revoke device" } & Pick<OwnDevice, "device" | "name" | "custody">)
  | { readonly kind: "protect words" }
  | { readonly kind: "recovery words" }
  | { readonly kind: "install" }
  | { readonly kind: "backup" }
  /** `relay`: where an owner has moved the space. */
  | { readonly kind: "relay"; readonly space: SpaceTag; readonly relay?: string }
  | { readonly kind: "passphrase" }
  | { readonly kind: "new channel" }
  | {
      readonly kind: "new folder";
      readonly parent: DocumentId | undefined;
      readonly audience?: SpaceTag;
    }
  | { readonly kind: "move note"; readonly note: DocumentId }
  | { readonly kind: "note icon"; readonly note: DocumentId }
  /** Name and topic of a channel. `space`: that of the conversation, if it is one. */
  | { readonly kind: "channel"; readonly space: SpaceTag; readonly channel: DocumentId }
  /** How long messages stay; `space` as above. */
  | { readonly kind: "stays"; readonly space: SpaceTag; readonly channel: DocumentId }
  /** A new direct one, or more members for a private channel. */
  | { readonly kind: "converse"; readonly conversation: SpaceTag | undefined }
  | { readonly kind: "leave"; readonly conversation: SpaceTag }
  /** `space`: that of the conversation, if it is one. */
  | { readonly kind: "primary owner"; readonly space: SpaceTag; readonly member: MemberId }
  | { readonly kind: "remove member"; readonly space: SpaceTag; readonly member: MemberId }
  /** Leads to what was said there on a day; `atMs` is on the day that is shown now. */
  | {
      readonly kind: "day";
      readonly space: SpaceTag;
      readonly channel: DocumentId;
      readonly atMs?: number;
    }
  | { readonly kind: "token"; readonly space: SpaceTag; readonly relay: string }
  /** Safety numbers: with a member, or (undefined) of the list of all. */
  | { readonly kind: "compare"; readonly member: MemberId | undefined }
  /** Somebody's code was scanned. */
  | { readonly kind: "compared"; readonly link: string }
  | { readonly kind: "publish"; readonly note: DocumentId }
  /** `code`: what the other device has shown already. */
  | { readonly kind: "by hand"; readonly space: SpaceTag; readonly code?: string };

/** What the right side shows. */
export type Side =
  | { readonly kind: "members" }
  | { readonly kind: "sync" }
  | { readonly kind: "files"; readonly channel: DocumentId }
  /** `isAway`: begins with what others changed since this person last looked. */
  | { readonly kind: "history"; readonly note: DocumentId; readonly isAway: boolean }
  | { readonly kind: "comments"; readonly note: DocumentId }
  /** Which other notes speak of it. */
  | { readonly kind: "mentions"; readonly note: DocumentId }
  | { readonly kind: "message"; readonly message: string }
  /** `message`: any of it, by its name. */
  | { readonly kind: "thread"; readonly channel: DocumentId; readonly message: string };

export interface Ways {
  readonly app: App;
  readonly go: (place: Place, options?: { readonly replace?: boolean }) => void;
  readonly show: (overlay: Overlay | undefined) => void;
  readonly side: Side | undefined;
  readonly setSide: (side: Side | undefined) => void;
}

export const WaysContext = createContext<Ways | undefined>(undefined);
export const SpaceContext = createContext<Space | undefined>(undefined);

export function useWays(): Ways {
  const ways = useContext(WaysContext);
  if (ways === undefined) throw new Error("a view outside the app");
  return ways;
}

export function useApp(): App {
  return useWays().app;
}

export function useSpace(): Space {
  const space = useContext(SpaceContext);
  if (space === undefined) throw new Error("a view outside a space");
  return space;
}
