/** User-facing text that describes a problem with this tab or device, and what to do about it. */
import { codes } from "@skein/shared/protocol/codes.ts";
import type { OutdatedSide } from "@skein/shared/protocol/version.ts";
import { locale, t } from "../../language/t.ts";
import type { KindOfSpace } from "../../engine/api/space-kind.ts";
import type { Trouble } from "../../engine/api/trouble.ts";
import type { SendingFault } from "../chat/api.ts";

export interface TroubleWords {
  readonly title: string;
  readonly advice: string;
  /** `calm` is information, `serious` may cost data or stops work. */
  readonly weight: "calm" | "serious";
  /** The button. Undefined if the app cannot fix the problem. */
  readonly action:
    | { readonly label: string; readonly does: "reload" | "open sync" | "enter token" | "move" }
    | undefined;
}

const reload = { label: t("Reload"), does: "reload" } as const;
const openSync = { label: t("Details"), does: "open sync" } as const;
const enterToken = { label: t("Enter token"), does: "enter token" } as const;

function spaceLabel(name: string | undefined, kind: KindOfSpace): string {
  const space = name === undefined ? t("a space") : t("“{name}”", { name });
  if (kind === "conversation") return t("a conversation in {space}", { space });
  if (kind === "private notes") return t("your private notes in {space}", { space });
  return kind === "guest copy" ? t("a guest link in {space}", { space }) : space;
}

/** @param inner the kind of the affected space inside the named one. `true` is a conversation. */
export function troubleWords(
  trouble: Trouble,
  spaceName: string | undefined,
  inner: KindOfSpace | boolean = false,
): TroubleWords {
  const kind = inner === true ? "conversation" : inner || "workspace";
  const space = spaceLabel(spaceName, kind);
  switch (trouble.kind) {
    case "storage full":
      return {
        title: t("This device is out of storage"),
        advice: t(
          "Your changes are not saved yet. Keep this tab open and free some space; Skein will retry.",
        ),
        weight: "serious",
        action: openSync,
      };
    case "storage failed":
      return {
        title: t("The browser cannot save right now"),
        advice: t(
          "Your changes are not saved yet. Keep this tab open; Skein will retry. Error: {detail}.",
          { detail: trouble.detail },
        ),
        weight: "serious",
        action: openSync,
      };
    case "not loaded":
      return {
        title: t("Part of the app could not be loaded"),
        advice: t("You may be offline, or the app was updated."),
        weight: "serious",
        action: reload,
      };
    case "left out":
      return {
        title: t("A change was too large to save"),
        advice: t(
          "Part of this note exceeded the size limit and was left out. Insert it in smaller parts.",
        ),
        weight: "serious",
        action: undefined,
      };
    case "note damaged":
      return {
        title: t("This note is read-only on this device"),
        advice: t(
          "Its copy on this device is damaged: {detail}. What you see may be incomplete; other devices are not affected. Nothing that was saved is lost.",
          { detail: trouble.detail },
        ),
        weight: "serious",
        action: undefined,
      };
    case "not opened":
      return {
        title: t("A conversation could not be opened"),
        advice: t(
          "Nothing was deleted, and everything else still works. Reload to try again. Error: {detail}.",
          { detail: trouble.detail },
        ),
        weight: "serious",
        action: reload,
      };
    case "storage evicted":
      return {
        title: t("The browser erased Skein’s data on this device"),
        advice: t(
          "Restore this device or rejoin your spaces to recover everything that had synced. To prevent this, choose “Ask the browser to keep my data” in the sync panel.",
        ),
        weight: "serious",
        action: openSync,
      };
    case "signed out":
      return {
        title: t("This device was signed out from another of your devices"),
        advice: t("Your data was erased from it. To use it again, link it as a new device."),
        weight: "calm",
        action: undefined,
      };
    case "update needed":
      return {
        title: t("A newer version of Skein is in use here"),
        advice: t(
          "This tab can no longer save changes. Reload to update. Your saved data is safe.",
        ),
        weight: "serious",
        action: reload,
      };
    case "app outdated":
    case "relay outdated":
      return {
        title: outdatedText(trouble.kind === "app outdated" ? "local" : "remote", trouble.relay),
        advice: t("You can keep working. Your changes are saved here, and sync after the update."),
        weight: "calm",
        action: trouble.kind === "app outdated" ? reload : undefined,
      };
    case "update ready":
      return {
        title: t("Update ready"),
        advice: t("Reload when it suits you; this version keeps working until then."),
        weight: "calm",
        action: reload,
      };
    case "access ended":
      if (trouble.why === "revoked") {
        return {
          title: t("This device was revoked"),
          advice: t(
            "It can no longer sync. To use it again, erase it in Settings and link it as a new device.",
          ),
          weight: "serious",
          action: openSync,
        };
      }
      if (trouble.why === "removed") {
        return {
          title:
            trouble.by === undefined
              ? t("An owner removed you from {space}", { space })
              : t("{name} removed you from {space}", { name: trouble.by, space }),
          advice:
            kind === "conversation"
              ? t(
                  "You will receive nothing new. You can read existing messages until you leave, and export them. Unsent changes are listed under Details.",
                )
              : kind === "workspace"
                ? `${t("You will receive nothing new, except in one-to-one conversations. You can still read and export what is on this device, including the unsent changes listed under Details.")} ${t("To return, ask for a new invite link. If you were brought back on another device, use only that one.")}`
                : t(
                    "You will receive nothing new. You can still read and export what is on this device, including the unsent changes listed under Details.",
                  ),
          weight: "serious",
          action: openSync,
        };
      }
      if (trouble.why === "new keys") {
        return {
          title: capitalize(
            t("{space} has new keys that this device has not received yet", { space }),
          ),
          advice: t(
            "They arrive when an owner’s device is online. If not, and you just joined, your link may have ended: ask for a new one. You can keep working.",
          ),
          weight: "calm",
          action: openSync,
        };
      }
      return {
        title: t("You can no longer sync {space}", { space }),
        advice: `${endedBecause(trouble.code)} ${t("What is on this device stays readable.")}`,
        weight: "serious",
        action: openSync,
      };
    case "token needed":
      return {
        title: t("{relay} requires a token for new spaces", { relay: trouble.relay }),
        advice: t(
          "Until you enter it, {space} stays on this device and you cannot invite anyone.",
          { space },
        ),
        weight: "serious",
        action: enterToken,
      };
    case "relay moved":
      return {
        title: capitalize(t("{space} has moved to {relay}", { space, relay: trouble.relay })),
        advice: t("Members there may not see what you write here."),
        weight: "serious",
        action: { label: t("Continue there"), does: "move" },
      };
    case "relay elsewhere":
      return {
        title: capitalize(t("{space} uses {relay}", { space, relay: trouble.relay })),
        advice: t("That relay cannot be reached from here, so your changes stay on this device."),
        weight: "serious",
        action: undefined,
      };
    case "snapshot disputed":
      return {
        title: t("A snapshot of {space} is invalid", { space }),
        advice: t(
          "One of {author}’s devices published a snapshot that does not match this device’s history. Skein ignores it and warns new devices. Your data is not affected. Let {author} know.",
          { author: trouble.author },
        ),
        weight: "calm",
        action: openSync,
      };
    case "snapshot failed":
      return {
        title: t("Skein cannot make a snapshot of {space}", { space }),
        advice: t(
          "New devices will take longer to join, and the relay cannot delete old history. Your data is not affected. The diagnostics show the cause.",
        ),
        weight: "calm",
        action: openSync,
      };
    case "damaged":
      return damagedWords(trouble, space);
    case "fork":
      return forkWords(trouble, space);
  }
}

/** Names the side to update when a relay speaks another protocol version. It has no full stop. */
export const outdatedText = (side: OutdatedSide, relay: string): string =>
  side === "local"
    ? t("This app needs an update to sync with {relay}", { relay })
    : t("The operator of {relay} needs to update it", { relay });

/** For a sentence that may start with a space's label, after any isolation mark. */
const capitalize = (sentence: string): string =>
  sentence.replace(/^\u2068*./u, (start) => start.toLocaleUpperCase(locale));

/** A fork: a copied or restored browser profile wrote conflicting entries. Most forks heal. */
function forkWords(
  { author, healed, isStranded, isPersonal }: Extract<Trouble, { kind: "fork" }>,
  space: string,
): TroubleWords {
  if (isStranded === true && isPersonal === true) {
    return {
      title: t("This device cannot sync your settings"),
      advice: t(
        "It was restored from a copy that is too old to merge. Once your spaces have synced, sign this device out from another one, link it again and repeat your changes to settings and devices.",
      ),
      weight: "serious",
      action: undefined,
    };
  }
  if (isStranded === true) {
    return {
      title: t("This device cannot sync {space}", { space }),
      advice: t(
        "It was restored from a copy that is too old to merge. Export your unsent changes, then delete the outdated copy from this device.",
      ),
      weight: "serious",
      action: undefined,
    };
  }
  const title =
    author === undefined
      ? t("Two copies of this device are active in {space}", { space })
      : t("Two copies of {author}’s device are active in {space}", { author, space });
  if (author !== undefined) {
    const seen = healed
      ? t("You see changes from both.")
      : t("You see changes from only one of them; nothing on this device is lost.");
    return {
      title,
      advice: `${seen} ${t("{author} should use only one copy.", { author })}`,
      weight: "calm",
      action: openSync,
    };
  }
  return healed
    ? {
        title,
        advice: t(
          "A browser profile was copied or restored from a backup. Changes from both copies are kept and synced. Use only one from now on, because their read receipts may conflict.",
        ),
        weight: "calm",
        action: openSync,
      }
    : {
        title,
        advice: t(
          "A browser profile was copied or restored from a backup. Each copy keeps its own changes, but they have not synced with each other. Use only one from now on, and copy over what you need from the other.",
        ),
        weight: "serious",
        action: openSync,
      };
}

function damagedWords(
  { changes, author, shown, sent }: Extract<Trouble, { kind: "damaged" }>,
  space: string,
): TroubleWords {
  const isLost = author === undefined && !sent;
  return {
    title: t("This device’s copy of {space} is damaged", { space }),
    advice: [
      author === undefined
        ? t(
            "{changes, plural, one {# change} other {# changes}} made here can no longer be read from its disk.",
            { changes },
          )
        : t(
            "{changes, plural, one {# change} other {# changes}} by {author} can no longer be read from its disk.",
            { changes, author },
          ),
      shown ? t("Their content is still shown.") : t("Their content is not shown."),
      isLost
        ? t(
            "They were never sent and cannot be recovered. Later changes from this device cannot sync either. Copy anything important and continue on another device.",
          )
        : t("They will be restored from the relay or another device when available."),
    ].join(" "),
    weight: shown && !isLost ? "calm" : "serious",
    action: openSync,
  };
}

/** Explains why something cannot be sent, and what to do about it. */
export function faultWords(fault: SendingFault): string {
  if (fault.kind === "damaged") {
    return t(
      "Unsent changes on this device are corrupted. Copy anything important and continue on another device.",
    );
  }
  if (fault.kind === "no recipient") return t("Everyone else has left this conversation.");
  if (fault.kind === "read only") {
    return t(
      "You now have read-only access. This stays on your device and will be sent if an owner lets you write again.",
    );
  }
  if (fault.kind === "announcements only") {
    return t(
      "An owner made this channel announcement-only, so others do not see this. You can still copy it.",
    );
  }
  if (fault.kind === "does not count") {
    return fault.isRemoved
      ? t("Others may not see changes that you made just before you were removed.")
      : t("An owner made you a reader, so others may not see this until you can write again.");
  }
  if (fault.code === codes.unknownSpace) {
    return t("{relay} requires a token for new spaces. Enter it to send this.", {
      relay: fault.relay,
    });
  }
  return `${endedBecause(fault.code)} ${t("This stays on your device, where you can still copy it.")}`;
}

function endedBecause(code: number): string {
  switch (code) {
    case codes.quota:
      return t("This space has reached its storage limit on the relay.");
    case codes.noCommonVersion:
      return t("The relay runs an incompatible version.");
    default:
      return t("The relay no longer accepts this device for this space.");
  }
}

/** A warning to show beside unsent data while this device's storage is at risk. */
export function storageCaution(storage: {
  readonly isPrivate: boolean;
  readonly persistent: boolean;
}): string | undefined {
  if (storage.isPrivate) return t("Private window: unsent changes are lost when you close it.");
  if (!storage.persistent)
    return t("The browser may erase this device’s data when storage is low.");
  return undefined;
}
