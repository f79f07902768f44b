/** React contexts for every view: the app, the current space, navigation, dialogs and panels. */
import { createContext, useContext } from "react";
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import type { BlobId, DeviceId, DocumentId, MemberId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Engine } from "../../engine/engine.ts";
import type { OwnDevice } from "../../engine/api/devices.ts";
import type { Space } from "../../engine/space.ts";
import type { Place } from "../../model/places/place.ts";
import type { MessagePlace } from "../../model/settings/bookmarks.ts";

export type SettingsSection = "profile" | "devices" | "notifications" | "privacy" | "appearance";

/** The dialog to show. Only one is open at a time. */
export type Overlay =
  | { readonly kind: "invite" }
  | { readonly kind: "member history" }
  | { readonly kind: "member"; readonly member: MemberId }
  | { readonly kind: "space profile" }
  | { readonly kind: "pdf"; readonly space: SpaceTag; readonly file: AttachedFile }
  | ({ readonly kind: "forward" | "message task" } & MessagePlace)
  /** `expiresMs` is when the message disappears. */
  | ({ readonly kind: "remind"; readonly expiresMs: number | undefined } & MessagePlace)
  | { readonly kind: "settings"; readonly section?: SettingsSection }
  /** The files of a space on this device, by default of the current one. */
  | { readonly kind: "storage"; readonly space?: SpaceTag }
  | { readonly kind: "device storage" }
  /** The participants and videos of the current call. */
  | { readonly kind: "call" }
  /** The viewer for a channel's pictures, starting at `picture`. */
  | {
      readonly kind: "pictures";
      readonly space: SpaceTag;
      readonly channel: DocumentId;
      readonly picture: BlobId;
    }
  /** `space` is the open conversation's space, if there is one. */
  | { readonly kind: "relay storage"; readonly space: SpaceTag }
  /** Exports the space, or one of its conversations. */
  | { readonly kind: "export"; readonly conversation?: SpaceTag }
  /** Leaves or deletes the current space. */
  | { readonly kind: "part" }
  | { readonly kind: "import" }
  | { readonly kind: "activity"; readonly audience?: SpaceTag }
  | { readonly kind: "share note"; readonly note: DocumentId }
  | { readonly kind: "save note"; readonly note: DocumentId; readonly isShown: boolean }
  /** `typed` is the initial search text. */
  | { readonly kind: "find"; readonly typed?: string }
  | { readonly kind: "shortcuts" }
  | { readonly kind: "new space" }
  | { readonly kind: "join"; readonly link: string | undefined }
  /** `link` is the other device's link, if it was opened here. */
  | { readonly kind: "link device"; readonly link: string | undefined }
  /** `device` is another of the user's devices. */
  | { readonly kind: "sign out"; readonly device: DeviceId; readonly name: string }
  | { readonly kind: "new keys" }
  | ({ readonly kind: "revoke device" } & Pick<OwnDevice, "device" | "name" | "custody">)
  | { readonly kind: "protect words" }
  | { readonly kind: "recovery words" }
  | { readonly kind: "install" }
  | { readonly kind: "backup" }
  /** `relay` is the relay to which an owner has moved the space. */
  | { readonly kind: "relay"; readonly space: SpaceTag; readonly relay?: string }
  | { readonly kind: "passphrase" }
  | { readonly kind: "new channel" }
  | {
      readonly kind: "archive channel";
      /** The displayed space if omitted. */
      readonly space?: SpaceTag;
      readonly channel: DocumentId;
      readonly isCurrent: boolean;
    }
  | {
      readonly kind: "new folder";
      readonly parent: DocumentId | undefined;
      readonly audience?: SpaceTag;
    }
  | { readonly kind: "move note"; readonly note: DocumentId }
  | {
      readonly kind: "move notes" | "tag notes" | "trash notes" | "export notes";
      readonly notes: readonly DocumentId[];
      readonly audience: SpaceTag;
    }
  | { readonly kind: "note icon"; readonly note: DocumentId }
  /** Edits a channel's name and topic. For a conversation, `space` is its own space. */
  | { readonly kind: "channel"; readonly space: SpaceTag; readonly channel: DocumentId }
  /** Sets the message retention period. `space` is as above. */
  | { readonly kind: "stays"; readonly space: SpaceTag; readonly channel: DocumentId }
  /** Starts a direct conversation, or adds members to a private channel. */
  | {
      readonly kind: "converse";
      readonly conversation: SpaceTag | undefined;
      readonly audience?: SpaceTag;
    }
  | { readonly kind: "leave"; readonly conversation: SpaceTag }
  /** For a conversation, `space` is its own space. */
  | { readonly kind: "primary owner"; readonly space: SpaceTag; readonly member: MemberId }
  | { readonly kind: "remove member"; readonly space: SpaceTag; readonly member: MemberId }
  | { readonly kind: "bring back"; readonly member: MemberId; readonly successor?: MemberId }
  /** Jumps to a date in a channel. `atMs` is the initially selected date. */
  | {
      readonly kind: "day";
      readonly space: SpaceTag;
      readonly channel: DocumentId;
      readonly atMs?: number;
    }
  | { readonly kind: "token"; readonly space: SpaceTag; readonly relay: string }
  /** Compares safety numbers with a member, or shows all members if `member` is undefined. */
  | { readonly kind: "compare"; readonly member: MemberId | undefined }
  /** Shows the result of scanning a member's safety code. */
  | { readonly kind: "compared"; readonly link: string }
  | { readonly kind: "publish"; readonly note: DocumentId }
  /** Syncs without a relay by exchanging codes. `code` is the other device's, if known. */
  | { readonly kind: "by hand"; readonly space: SpaceTag; readonly code?: string };

export type Side =
  | { readonly kind: "members" }
  | { readonly kind: "sync" }
  | { readonly kind: "files"; readonly channel: DocumentId }
  | { readonly kind: "history"; readonly note: DocumentId }
  | { readonly kind: "comments"; readonly note: DocumentId }
  /** The notes that link to this one. */
  | { readonly kind: "mentions"; readonly note: DocumentId }
  | { readonly kind: "message"; readonly message: string }
  /** `message` is the name (stable id) of any message in the thread. */
  | { readonly kind: "thread"; readonly channel: DocumentId; readonly message: string };

export interface AppNavigation {
  readonly app: Engine;
  readonly go: (place: Place, options?: { readonly replace?: boolean }) => void;
  readonly show: (overlay: Overlay | undefined) => void;
  readonly side: Side | undefined;
  readonly setSide: (side: Side | undefined) => void;
}

export const AppNavigationContext = createContext<AppNavigation | undefined>(undefined);
export const SpaceContext = createContext<Space | undefined>(undefined);

export function useAppNavigation(): AppNavigation {
  const navigation = useContext(AppNavigationContext);
  // Untranslated: an error for developers.
  if (navigation === undefined) throw new Error("This component must be rendered inside the app.");
  return navigation;
}

export function useApp(): Engine {
  return useAppNavigation().app;
}

export function useSpace(): Space {
  const space = useContext(SpaceContext);
  // Untranslated: an error for developers.
  if (space === undefined) throw new Error("This component must be rendered inside a space.");
  return space;
}
