/**
 * Where in the app a person is, as the fragment of the address: nothing of it ever reaches a relay. Also
 * takes invite links out of the address bar before anything else may look at them.
 */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";

export type List =
  | "notes"
  | "channels"
  | "members"
  | "trash"
  | "archive"
  | "unread"
  | "saved"
  | "tasks";

export type Place =
  | { readonly kind: "start" }
  | { readonly kind: "space"; readonly space: SpaceTag; readonly list: List | undefined }
  | {
      readonly kind: "note";
      readonly space: SpaceTag;
      readonly note: DocumentId;
      /** A comment on it, as below. */
      readonly message?: string;
    }
  | {
      readonly kind: "channel";
      readonly space: SpaceTag;
      readonly channel: DocumentId;
      /** Where it is opened, as `OpenChannel.reach` takes it; the address loses it at once. */
      readonly message?: string;
    };

const pattern =
  /^\/s\/([0-9a-f]{32})(?:\/(?:(notes|channels|members|trash|archive|unread|saved|tasks)|(?:n\/([0-9a-f]{16})|c\/([0-9a-f]{16}))(?:\/m\/([0-9a-f@:]+))?))?\/?$/;

/** Anything that is not an address of ours is the start. */
export function placeOf(path: string): Place {
  const match = pattern.exec(path);
  if (match === null) return { kind: "start" };
  const space = match[1] as SpaceTag;
  const at = { space, ...(match[5] && { message: match[5] }) };
  if (match[3] !== undefined) return { kind: "note", note: match[3] as DocumentId, ...at };
  if (match[4] !== undefined) return { kind: "channel", channel: match[4] as DocumentId, ...at };
  return { kind: "space", space, list: match[2] as List | undefined };
}

export function pathOf(place: Place): string {
  switch (place.kind) {
    case "start":
      return "/";
    case "space":
      return `/s/${place.space}${place.list === undefined ? "" : `/${place.list}`}`;
    case "note":
      return `/s/${place.space}/n/${place.note}${messagePath(place.message)}`;
    case "channel":
      return `/s/${place.space}/c/${place.channel}${messagePath(place.message)}`;
  }
}

const messagePath = (message: string | undefined): string => (message ? `/m/${message}` : "");

export function documentOf(place: Place): DocumentId | undefined {
  if (place.kind === "note") return place.note;
  return place.kind === "channel" ? place.channel : undefined;
}

/**
 * Whether a fragment is an invite or links a device, whole or damaged: it must leave the address bar at once.
 * So does a scanned safety number, which is no place either.
 */
export function isInvite(fragment: string): boolean {
  return /^#?\/?(?:join|link|compare)(?:\/|$)/i.test(fragment);
}

/** Of a link that `takeInvite` has taken: whether it is that of another device of one's own. */
export const linksDevice = (link: string): boolean => /#\/?link(?:\/|$)/i.test(link);

/** Of a link that `takeInvite` has taken: whether somebody has scanned a safety number. */
export const isComparison = (link: string): boolean => /#\/?compare(?:\/|$)/i.test(link);

interface Page {
  readonly location: Pick<URL, "hash" | "href" | "pathname" | "search">;
  readonly history: { replaceState(data: unknown, unused: string, url: string): void };
}

/**
 * Takes an invite out of the address bar and returns the link as it was opened; the entry in the
 * browser's history is overwritten, so that neither reload nor "back" shows the secret again.
 */
export function takeInvite({ location, history }: Page): string | undefined {
  if (!isInvite(location.hash)) return undefined;
  const link = location.href;
  history.replaceState(null, "", location.pathname + location.search);
  return link;
}
