/** Connects the navigation model to this page's history, address bar and links. */
import { Navigation, type Steps } from "../model/places/navigation.ts";
import { takeInvite } from "../model/places/place.ts";
import { Cell } from "../platform/observable.ts";
import { isPhone } from "./media.ts";

/** How long to wait for the browser to move back. It reports nothing if it cannot. */
const traversalMs = 3_000;

/** An invite link that was pasted into the address bar of the running app, until it is shown. */
export const pastedInvite: Cell<string | undefined> = new Cell<string | undefined>(undefined);

let connected: Navigation | undefined;

/** Connects on first use, which must come after the entry point has read the address. */
export const pageNavigation = (): Navigation => (connected ??= connect());

const pathIn = (fragment: string): string => fragment.replace(/^#?\/?/, "/");

const storedSteps = (): Steps | undefined => (history.state as { steps?: Steps } | null)?.steps;

function connect(): Navigation {
  let timer: ReturnType<typeof setTimeout> | undefined;
  // An invite may have been pasted while the lock screen was showing.
  pastedInvite.set(takeInvite({ location, history }));
  const navigation: Navigation = new Navigation(
    {
      write: (method, steps, path) => history[method]({ steps }, "", path && `#${path}`),
      goBack(count) {
        clearTimeout(timer);
        timer = setTimeout(() => navigation.onTraversalLost(), traversalMs);
        history.go(-count);
      },
      isPhone,
    },
    pathIn(location.hash),
    storedSteps(),
  );
  addEventListener("popstate", () => {
    const steps = storedSteps();
    if (steps !== undefined) return navigation.onTraversed(steps);
    const invite = takeInvite({ location, history });
    navigation.onAddressChanged(invite === undefined ? pathIn(location.hash) : undefined);
    if (invite !== undefined) pastedInvite.set(invite);
  });
  // The browser would add an entry for every link, also for one that leads back.
  addEventListener("click", (event) => {
    const link = event.target instanceof Element && event.target.closest("a[href^='#/s/']");
    const isModified = event.ctrlKey || event.metaKey || event.shiftKey || event.altKey;
    if (!link || isModified || event.defaultPrevented) return;
    event.preventDefault();
    navigation.open(pathIn(link.getAttribute("href")!));
  });
  return navigation;
}
