/**
 * Error pages that replace the app when it cannot run: on plain HTTP outside localhost (no Web
 * Crypto, locks or service worker), in a browser that lacks a feature, or when storage is denied.
 * Each page says what to do. They use plain elements, so that they do not depend on the missing
 * feature.
 */
import { NewerRecord } from "@skein/shared/device/records.ts";
import { t } from "../language/t.ts";
import { CannotOpenDatabase } from "../storage/cannot-open.ts";
import { Mark } from "../ui/mark.tsx";
import "./gate.css";

export type Obstacle =
  | { readonly kind: "insecure"; readonly host: string }
  | { readonly kind: "unsupported"; readonly missing: readonly string[] };

interface BrowserGlobals {
  readonly isSecureContext: boolean;
  readonly location: { readonly host: string };
  readonly crypto?: { readonly subtle?: unknown };
  readonly navigator: { readonly locks?: unknown };
  readonly indexedDB?: unknown;
  readonly BroadcastChannel?: unknown;
  readonly WebSocket?: unknown;
  readonly Promise: { readonly withResolvers?: unknown };
}

/** Returns the reason that the app cannot run here, or undefined if it can. */
export function obstacleIn(globals: BrowserGlobals): Obstacle | undefined {
  if (!globals.isSecureContext) {
    return { kind: "insecure", host: globals.location.host };
  }
  const parts: readonly (readonly [name: string, there: unknown])[] = [
    [t("web cryptography"), globals.crypto?.subtle],
    [t("web locks"), globals.navigator.locks],
    ["IndexedDB", globals.indexedDB],
    [t("broadcast channels"), globals.BroadcastChannel],
    [t("web sockets"), globals.WebSocket],
    [t("JavaScript features from 2024"), globals.Promise.withResolvers],
  ];
  const missing = parts.filter(([, there]) => there === undefined).map(([name]) => name);
  return missing.length === 0 ? undefined : { kind: "unsupported", missing };
}

/** Shown when storage is denied, full or corrupted, or was written by a newer version. */
export function CannotOpen({ error }: { readonly error: unknown }) {
  const detail = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
  const [title, what, ...steps] = cannotOpenText(error);
  return (
    <Page title={title}>
      <p>{what}</p>
      <ul>
        {steps.map((step) => (
          <li key={step}>{step}</li>
        ))}
      </ul>
      <p>
        <button type="button" className="gate-button" onClick={() => location.reload()}>
          {t("Reload")}
        </button>
      </p>
      <p className="gate-detail">{detail}</p>
    </Page>
  );
}

export function SavingBeforeLock({
  onDiscard,
}: {
  readonly onDiscard: () => void;
}): React.ReactNode {
  return (
    <Page title={t("Saving before locking")}>
      <p>
        {t("Keep this tab open until your changes are saved. Make sure that the disk is not full.")}
      </p>
      <p>
        <button type="button" className="gate-button" onClick={onDiscard}>
          {t("Discard unsaved changes")}
        </button>
      </p>
    </Page>
  );
}

/** Returns the title, an explanation, and the steps that the user can take. */
function cannotOpenText(error: unknown): readonly [string, string, ...string[]] {
  if (isOutdated(error)) {
    return [
      t("A newer version of Skein was used here"),
      t("This older version cannot read its data. Nothing was changed."),
      t("Reload to update."),
      t("If you see this page again, the relay still serves the older version. Try again later."),
    ];
  }
  if (error instanceof CannotOpenDatabase && error.kind === "full") {
    return [
      t("This device is out of storage"),
      t(
        "Skein could not start because the browser’s storage is full. Your saved data is unchanged.",
      ),
      t("Free some space on the disk, or remove other sites’ data, and reload."),
    ];
  }
  return [
    t("Skein could not open its storage"),
    t("The browser denied access to the storage where Skein saves your data. Nothing was changed."),
    t("Private windows may block storage. Try a normal window."),
    t("Close other tabs with Skein and reload."),
    t("Make sure that the disk is not full."),
  ];
}

const isOutdated = (error: unknown): boolean =>
  error instanceof NewerRecord ||
  (error instanceof CannotOpenDatabase && error.kind === "outdated");

export function Page({
  title,
  children,
}: {
  readonly title: string;
  readonly children: React.ReactNode;
}) {
  return (
    <main className="gate">
      <Mark size={40} />
      <h1>{title}</h1>
      {children}
    </main>
  );
}
