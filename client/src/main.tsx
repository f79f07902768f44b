/**
 * The app's entry point. It checks that the browser is supported, opens the device's storage, and
 * renders the app.
 */
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import "./ui/theme.css";
import "./ui/base.css";
import { AppView } from "./app/app-view.tsx";
import { openAhead } from "./views/chat/opened-ahead.ts";
import { CannotOpen, obstacleIn, SavingBeforeLock } from "./app/gate.tsx";
import { watchInstall } from "./views/common/install.ts";
import {
  collectDestination,
  followNotifications,
} from "./views/common/notification-destination.ts";
import { watchPersistence } from "./views/common/persistence.ts";
import { direction, language } from "./language/t.ts";
import type { Engine } from "./engine/engine.ts";
import { openApp } from "./runtime/open-app.ts";
import { browserPage, revealPage } from "./platform/browser-page.ts";
import { installPath, isInstalledApp } from "./platform/installed.ts";
import { browserPlatform } from "./runtime/browser-platform.ts";
import { isSetupLink, placeOf, takeInvite } from "./model/places/place.ts";
import { watchAttention } from "./ui/attention.ts";
import { afterFrames } from "./ui/frames.ts";
import { pageNavigation } from "./ui/page-navigation.ts";
import { watchPointer } from "./ui/pointer.ts";
import { watchSpellCheck } from "./ui/spell-check.ts";
import { discardUnsaved, guardUnsaved, hasUnsaved } from "./views/common/unsaved.ts";
import { takeUpdateOnReload, watchUpdates } from "./views/common/updates.ts";
import type { LockedDoor } from "./engine/api/devices.ts";
import { Gate } from "./app/obstacle-page.tsx";
import { InstallPage } from "./app/install-page.tsx";
import { untilListsLoaded } from "./app/first-visit.ts";
import { watchKeyboardNavigation } from "./ui/keyboard-navigation.ts";
import { watchScreenKeyboard } from "./ui/screen-keyboard.ts";
import "./ui/forced-colours.css";
import "./ui/low-window.css";

// An app that was installed from the install page starts there every time, with the same invite.
const isAtInstall = location.pathname === installPath;
const isInstalling = isAtInstall && !isInstalledApp();
if (isAtInstall && !isInstalling) history.replaceState(null, "", `/${location.hash}`);

// Remove the invite's secret from the URL before any other code can see it.
const opened = isInstalling ? undefined : takeInvite({ location, history });

// Routes live in the fragment, but people also type the lab's address as a path.
if (/^\/lab\/?$/.test(location.pathname)) {
  history.replaceState(null, "", `/${location.search}${location.hash || "#/lab"}`);
}
// Fetch shared content now. The service worker holds it only in memory, so this cannot wait for a
// passphrase.
const shared = location.hash === "#/share" ? fetch("/share") : undefined;

document.documentElement.lang = language;
document.documentElement.dir = direction;

const element = document.getElementById("root");
if (element === null) throw new Error("the page has no #root element");
const root = createRoot(element);
let isRestarting = false;

const obstacle = obstacleIn(globalThis);
if (obstacle !== undefined) root.render(<Gate obstacle={obstacle} />);
else if (isInstalling) root.render(<InstallPage />);
else void start();

async function start(): Promise<void> {
  takeUpdateOnReload().catch(() => {
    // The browser denies access to service workers, so no update is waiting.
  });
  const page = browserPage();
  const platform = browserPlatform(page);
  page.left.addEventListener("abort", () => (document.title = "Skein"));
  page.onRestored.on(() => {
    discardUnsaved();
    location.reload();
  });
  watchAttention(platform.page.active);
  watchPointer();
  watchScreenKeyboard();
  watchInstall();
  watchSpellCheck();
  followNotifications();
  preventStrayFileDrops();
  const shown = Promise.withResolvers<void>();
  const place = placeOf(location.hash.slice(1));
  let troubles: Engine["troubles"] | undefined;
  let firstVisit: Promise<void> | undefined;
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
    ({ troubles } = app);
    const hasJoined = app.spaces.get().length + app.asked.get().length > 0;
    const invite = isAtInstall && hasJoined ? undefined : opened;
    const isInvited = invite !== undefined && !isSetupLink(invite);
    if (isInvited && app.spaces.get().length === 0) firstVisit = visitFirst(app);
    connectToLab(app);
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
  // Wait until the rendered page is on screen, which takes the browser until the next frame.
  await afterFrames(2);
  shown.resolve();
  collectDestination();
  watchKeyboardNavigation();
  await firstVisit;
  watchUpdates(troubles);
}

/** Resolves when all other downloads may start. */
async function visitFirst(app: Engine): Promise<void> {
  app.firstVisit.set("messages");
  await untilListsLoaded(app);
  app.firstVisit.set(undefined);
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
  const isHistoryIdle = pageNavigation().stop();
  if (!isHistoryIdle || hasUnsaved()) setTimeout(reloadWhenSaved, 200);
  else {
    // A write that starts now must not bring the warning back.
    discardUnsaved();
    location.reload();
  }
}

/** Shows only the lock screen. The route stays in the URL until the user unlocks. */
async function askForPassphrase(door: LockedDoor): Promise<void> {
  const { LockScreen } = await import("./views/lock/lock-screen.tsx");
  collectDestination();
  return new Promise((onOpen) => {
    root.render(<LockScreen door={door} onOpen={onOpen} />);
  });
}

/**
 * Lets the convergence lab remote-control this tab, if the lab opened it. Such tabs use a separate
 * device identity.
 */
function connectToLab(app: Engine): void {
  const query = new URLSearchParams(location.search);
  const tab = Number(query.get("hand"));
  if (query.get("replica") !== "lab" || !Number.isInteger(tab) || tab < 1) return;
  void import("./lab/serve-commands.ts").then(({ serveLabCommands }) => serveLabCommands(app, tab));
}

/** Stops the browser from navigating to a file that is dropped outside a drop target. */
function preventStrayFileDrops(): void {
  const refuse = (event: DragEvent) => {
    if (event.dataTransfer?.types.includes("Files") === true) event.preventDefault();
  };
  addEventListener("dragover", refuse);
  addEventListener("drop", refuse);
}
