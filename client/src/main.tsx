/** Composes the app in a tab: looks whether it can run here, opens what the device holds, and shows it. */
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import "./ui/theme.css";
import "./ui/base.css";
import { AppView } from "./app/app-view.tsx";
import { openAhead } from "./features/chat/opened-ahead.ts";
import { CannotOpen, Gate, obstacleIn, SavingBeforeLock } from "./app/gate.tsx";
import { watchInstall } from "./features/common/install.ts";
import {
  collectDestination,
  followNotifications,
} from "./features/common/notification-destination.ts";
import { watchPersistence } from "./features/common/persistence.ts";
import type { App } from "./runtime/api/app.ts";
import { openApp } from "./runtime/compose/app.ts";
import { browserPage, revealPage } from "./platform/browser-page.ts";
import { browserPlatform } from "./runtime/compose/platform.ts";
import { placeOf, takeInvite } from "./model/places/place.ts";
import { watchAttention } from "./ui/attention.ts";
import { afterFrames } from "./ui/frames.ts";
import { watchPointer } from "./ui/pointer.ts";
import { watchRareSheets } from "./ui/rare-sheets.ts";
import { watchSpellCheck } from "./ui/spell-check.ts";
import { discardUnsaved, guardUnsaved, hasUnsaved } from "./features/common/unsaved.ts";
import { watchUpdates } from "./features/common/updates.ts";
import type { LockedDoor } from "./runtime/api/devices.ts";

// Before anything else may see it: the secret of an invite stands in the address.
const invite = takeInvite({ location, history });

// Routes live in the fragment, but people also type the lab's address as a path.
if (/^\/lab\/?$/.test(location.pathname)) {
  history.replaceState(null, "", `/${location.search}${location.hash || "#/lab"}`);
}
// The service worker holds it in memory only, so this cannot wait for a passphrase.
const shared = location.hash === "#/share" ? fetch("/share") : undefined;

const element = document.getElementById("root");
if (element === null) throw new Error("the page has no #root");
const root = createRoot(element);
let isRestarting = false;

const obstacle = obstacleIn(globalThis);
if (obstacle === undefined) await start();
else root.render(<Gate obstacle={obstacle} />);

async function start(): Promise<void> {
  const page = browserPage();
  const platform = browserPlatform(page);
  page.left.addEventListener("abort", () => (document.title = "Skein"));
  page.onRestored.on(() => {
    discardUnsaved();
    location.reload();
  });
  watchAttention(platform.page.active);
  watchPointer();
  watchRareSheets();
  watchInstall();
  watchSpellCheck();
  followNotifications();
  refuseFilesBesideFields();
  const shown = Promise.withResolvers<void>();
  const place = placeOf(location.hash.slice(1));
  try {
    const app = await openApp({
      platform,
      first: {
        space: place.kind === "start" ? undefined : place.space,
        isChannel: place.kind === "channel",
        shown: shown.promise,
      },
      unlock: askForPassphrase,
      onHide: () => {
        if (!isRestarting) page.conceal();
      },
      onLocked: restart,
      onErased: () => {
        discardUnsaved();
        restart();
      },
    });
    lendHandToLab(app);
    void shown.promise.then(() => watchPersistence(app));
    // Browser tests read it to wait until the device is idle.
    if (navigator.webdriver) Object.assign(globalThis, { skeinWork: () => app.workReport() });
    guardUnsaved(app.unsaved, globalThis);
    guardUnsaved(app.saving, globalThis);
    await openAhead(app, location.hash.slice(1));
    if (isRestarting) return;
    flushSync(() => root.render(<AppView app={app} invite={invite} shared={shared} />));
  } catch (error) {
    root.render(<CannotOpen error={error} />);
  }
  // What stands in the page is on the screen, which takes other threads until the next frame.
  await afterFrames(2);
  shown.resolve();
  collectDestination();
  watchUpdates();
  import("./ui/keyboard-ways.ts").then(
    ({ watchKeyboardWays }) => watchKeyboardWays(),
    // Tab leads everywhere without it, and the next page tries again.
    () => {},
  );
}

/** Hides the app before reloading, because anyone could cancel the browser's warning about unsaved changes. */
function restart(): void {
  if (isRestarting) return;
  isRestarting = true;
  flushSync(() => root.render(null));
  document.title = "Skein";
  revealPage();
  if (hasUnsaved()) root.render(<SavingBeforeLock onDiscard={discardUnsaved} />);
  reloadWhenSaved();
}

function reloadWhenSaved(): void {
  if (hasUnsaved()) setTimeout(reloadWhenSaved, 200);
  else {
    // A write that starts now must not bring the warning back.
    discardUnsaved();
    location.reload();
  }
}

/** Somebody who looks at the lock is shown nothing else, and the way there stays in the address. */
async function askForPassphrase(door: LockedDoor): Promise<void> {
  const { LockScreen } = await import("./features/lock/lock-screen.tsx");
  collectDestination();
  return new Promise((onOpen) => {
    root.render(<LockScreen door={door} onOpen={onOpen} />);
  });
}

/** The lab opens tabs of the app that do what it says, on a device of their own. */
function lendHandToLab(app: App): void {
  const query = new URLSearchParams(location.search);
  const tab = Number(query.get("hand"));
  if (query.get("replica") !== "lab" || !Number.isInteger(tab) || tab < 1) return;
  void import("./lab/hand.ts").then(({ lendHand }) => lendHand(app, tab));
}

/** A file that is dropped beside a target would replace the app by the file. */
function refuseFilesBesideFields(): void {
  const refuse = (event: DragEvent) => {
    if (event.dataTransfer?.types.includes("Files") === true) event.preventDefault();
  };
  addEventListener("dragover", refuse);
  addEventListener("drop", refuse);
}
