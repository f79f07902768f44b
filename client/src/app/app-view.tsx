/** The root component: renders the route and any (lazily loaded) dialog, and handles shortcuts. */
import { useCallback, useEffect, useMemo, useRef, useState } from "react";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../language/t.ts";
import { shownTitle } from "../model/note/note-labels.ts";
import type { Engine } from "../engine/engine.ts";
import { placeKeysOf } from "../platform/place-keys.ts";
import { messageJumpRequest } from "../views/common/message-jump.ts";
import { threadInList } from "../views/common/comment-requests.ts";
import {
  documentOf,
  isComparison,
  isSetupLink,
  linksDevice,
  pathOf,
  placeOf,
  type Place,
} from "../model/places/place.ts";
import { useJoinRequestOutcomes } from "../views/invites/use-join-request-outcomes.ts";
import { lastUsedSpace, noteSpaceUsed } from "./last-space.ts";
import { sideAfter } from "./side-after.ts";
import { SpaceView } from "./space-view.tsx";
import { TypedAhead } from "../views/find/typed-ahead.tsx";
import {
  AppNavigationContext,
  type Overlay,
  type Side,
  type AppNavigation,
} from "../views/common/app-context.ts";
import { Announcer } from "../ui/announce.tsx";
import { Failure } from "../ui/failure.tsx";
import { afterFrames } from "../ui/frames.ts";
import { hasMod, isComposing, isInOverlay, isTyping, letterOf } from "../ui/keys.ts";
import { later, laterOrNothing, Meanwhile } from "../ui/later.tsx";
import { useNarrow } from "../ui/media.ts";
import { Notices, showNotice } from "../ui/notices.tsx";
import { useMaybeObservable, useObservable } from "../ui/observable.ts";
import { pageNavigation, pastedInvite } from "../ui/page-navigation.ts";
import { showTheme, themeOf, themeSetting } from "../ui/theme.ts";
import { isOnDevice } from "../runtime/audiences/api.ts";
import type { Space } from "../engine/space.ts";
import { AvatarPictures } from "../views/presence/avatar-pictures.ts";
import { goWhenOpen } from "../views/chat/late-message.ts";

const Onboarding = later(async () => (await import("./onboarding.tsx")).Onboarding);
const Lab = later(async () => (await import("../lab/lab-view.tsx")).LabView);
// Tooltips are optional: if they fail to load, buttons still have their own labels.
const Tips = laterOrNothing(async () => (await import("../ui/tips.tsx")).Tips);
const loadDialogs = () => import("./dialogs.tsx");
const ShareDialog = later(async () => (await loadDialogs()).ShareDialog);
const DialogInSpace = later(async () => (await loadDialogs()).DialogInSpace);

export interface AppViewProps {
  readonly app: Engine;
  /** The invite link that the page was opened with, already removed from the address bar. */
  readonly invite: string | undefined;
  /** Content that another app shared with this one. */
  readonly shared?: Promise<Response> | undefined;
}

export function AppView({ app, invite: opened, shared }: AppViewProps) {
  const invite = opened !== undefined && isSetupLink(opened) ? undefined : opened;
  useEffect(() => {
    if (opened !== undefined && isSetupLink(opened)) openSetupLink(app, opened);
  }, [app, opened]);
  const me = useObservable(app.me);
  const spaces = useObservable(app.spaces);
  const isWhole = useObservable(app.isWhole);
  useTheme(app);
  const isShown = useShown(app);
  const isAlone = useFirstFrame();

  // Onboarding continues until it navigates away, although the first space appears earlier.
  const [isOnboarding, setOnboarding] = useState(me === undefined || spaces.length === 0);
  /** The invite to use during onboarding. Later invites open a dialog instead. */
  const [link, setLink] = useState(
    // A new user has no contacts yet, so a link for verifying someone's keys is ignored.
    isOnboarding && invite !== undefined && !isComparison(invite) ? invite : undefined,
  );
  const [overlay, setOverlay] = useState<Overlay | undefined>(
    isOnboarding || invite === undefined ? undefined : overlayOf(invite),
  );
  const [side, setSide] = useSide();

  const onInvite = useCallback(
    (pasted: string) => {
      if (isSetupLink(pasted)) openSetupLink(app, pasted);
      else if (!isOnboarding) setOverlay(overlayOf(pasted));
      else if (!isComparison(pasted)) setLink(pasted);
    },
    [app, isOnboarding],
  );
  const navigation = pageNavigation();
  const path = useObservable(navigation.screens).at(-1)!;
  usePastedInvite(onInvite);
  const place = useGuestPlace(app, placeOf(path));
  const isStart = place.kind === "start";
  const isLab = path.startsWith("/lab");

  const go = useCallback<AppNavigation["go"]>(
    (to, options) => {
      setOnboarding(false);
      navigation.go(pathOf(to), options?.replace);
    },
    [navigation],
  );
  const ways = useMemo<AppNavigation>(
    () => ({ app, go, show: setOverlay, side, setSide }),
    [app, go, side, setOverlay, setSide],
  );

  useKeys(setOverlay, me !== undefined && spaces.length > 0);
  const home = spaces[0]?.tag;
  // A conversation is a space of its own, but it is displayed inside its parent space.
  const open = place.kind === "start" ? undefined : app.space(place.space);
  const space = open?.within === undefined ? open : app.space(open.within);
  const isGone = useIsGone(app, open);
  const isMissing = space === undefined || isGone;
  const [wasGone, setWasGone] = useState(isGone);
  if (isGone !== wasGone) {
    setWasGone(isGone);
    // An open dialog would otherwise act on the space that is shown next.
    if (isGone) setOverlay(undefined);
  }
  /** The latest space or conversation that was on the screen. */
  const lastOpen = useRef<SpaceTag>(undefined);
  useEffect(() => {
    if (space === undefined || isGone) return;
    lastOpen.current = open?.tag;
    noteSpaceUsed(space.tag);
  }, [space, open, isGone]);
  const wanted =
    (place.kind === "note" || place.kind === "channel") && place.message === undefined
      ? place.space
      : undefined;
  useEffect(() => {
    if (isLab || isOnboarding || home === undefined || !isMissing) return;
    // The route may name a conversation that has not loaded yet.
    if (!isStart && !isWhole) return;
    if (wanted !== undefined && wanted !== lastOpen.current)
      showNotice(
        t("That note or chat is not shared with you, or has not arrived on this device yet."),
      );
    const last = lastUsedSpace(app.spaces.get()) ?? home;
    navigation.go(pathOf({ kind: "space", space: last, list: undefined }), true);
  }, [app, isLab, isOnboarding, home, isMissing, isStart, isWhole, wanted, navigation]);
  useRestoreFocus(overlay === undefined);
  const enter = useCallback(
    (tag: SpaceTag) =>
      go({ kind: "space", space: tag, list: undefined }, { replace: isOnboarding }),
    [go, isOnboarding],
  );
  useJoinRequestOutcomes(app, isOnboarding, enter);
  useLinkedMessage(app, place, go, setSide);
  useLastPlace(place, space !== undefined, go);
  useDocumentTitle(app, place);

  return (
    <AppNavigationContext value={ways}>
      <Failure title={t("This page could not be shown")}>
        {isLab ? (
          <Meanwhile>
            <Lab path={path} go={(to) => navigation.go(to)} />
          </Meanwhile>
        ) : isOnboarding || home === undefined ? (
          <Meanwhile>
            <Onboarding link={link} onLinkDone={() => setLink(undefined)} />
          </Meanwhile>
        ) : (
          space !== undefined &&
          open !== undefined &&
          place.kind !== "start" && (
            <SpaceView key={space.tag} space={space} open={open} place={place} isAlone={isAlone} />
          )
        )}
      </Failure>
      {overlay !== undefined && !isOnboarding && (
        <Failure
          key={overlay.kind}
          title={t("This dialog could not be shown")}
          onClose={() => setOverlay(undefined)}
        >
          <Meanwhile
            fallback={
              overlay.kind === "find" && (
                <TypedAhead
                  typed={overlay.typed ?? ""}
                  onTyped={(typed) => setOverlay({ kind: "find", typed })}
                  onClose={() => setOverlay(undefined)}
                />
              )
            }
          >
            <DialogInSpace
              overlay={overlay}
              backdrop={{ place, space, open }}
              onClose={() => setOverlay(undefined)}
            />
          </Meanwhile>
        </Failure>
      )}
      {shared && !isOnboarding && (
        <Failure title={t("This dialog could not be shown")}>
          <Meanwhile>
            <ShareDialog shared={shared} />
          </Meanwhile>
        </Failure>
      )}
      <Notices />
      <Announcer />
      {isShown && (
        <Failure title={t("Part of this page could not be shown")}>
          <Meanwhile>
            <Tips />
          </Meanwhile>
          <Meanwhile>
            <AvatarPictures />
          </Meanwhile>
        </Failure>
      )}
    </AppNavigationContext>
  );
}

/**
 * The open side panel. `go` reports each navigation synchronously, even to the current route, so a
 * panel opened right after it is not closed.
 */
function useSide(): readonly [Side | undefined, AppNavigation["setSide"]] {
  const [side, setSide] = useState<Side>();
  const isSheet = useNarrow();
  useEffect(
    () =>
      pageNavigation().onOpened.on((path) =>
        setSide((open) => sideAfter(open, placeOf(path), isSheet)),
      ),
    [isSheet],
  );
  return [side, setSide];
}

/** Whether a space was deleted or left. `Engine.space` still returns it until the departure is sent. */
function useIsGone(app: Engine, space: Space | undefined): boolean {
  return useMaybeObservable(useMemo(() => space && isOnDevice(app, space), [app, space])) === false;
}

/** In a guest space, which shares one note with outsiders, redirects every route to that note. */
function useGuestPlace(app: Engine, place: Place): Place {
  const space = place.kind === "start" ? undefined : app.space(place.space);
  const note = useMaybeObservable(space?.guestNote);
  return space && note && documentOf(place) !== note
    ? { kind: "note", space: space.tag, note }
    : place;
}

function openSetupLink(app: Engine, link: string): void {
  import("./setup-link.ts")
    .then((part) => part.openSetupLink(app, link))
    .catch(() => showNotice(t("It could not be opened. Please try again.")));
}

const overlayOf = (link: string): Overlay => ({
  kind: linksDevice(link) ? "link device" : isComparison(link) ? "compared" : "join",
  link,
});

/** True until the first frame has been painted. */
function useFirstFrame(): boolean {
  const [isFirst, setFirst] = useState(true);
  useEffect(() => void afterFrames(1).then(() => setFirst(false)), []);
  return isFirst;
}

/** True once the initial content is visible. Non-essential parts wait for this. */
function useShown(app: Engine): boolean {
  const [isShown, setShown] = useState(false);
  useEffect(() => void app.shown.then(() => setShown(true)), [app]);
  return isShown;
}

function useTheme(app: Engine): void {
  const theme = useObservable(useMemo(() => app.setting(themeSetting), [app]));
  useEffect(() => {
    if (theme !== undefined) showTheme(themeOf(theme));
  }, [theme]);
}

/** Passes an invite link from the address bar to `onInvite`. The route stays the same. */
function usePastedInvite(onInvite: (link: string) => void): void {
  const link = useObservable(pastedInvite);
  useEffect(() => {
    if (link === undefined) return;
    pastedInvite.set(undefined);
    onInvite(link);
  }, [link, onInvite]);
}

function useKeys(show: (overlay: Overlay) => void, ready: boolean): void {
  useEffect(() => {
    if (!ready) return;
    const press = (event: KeyboardEvent) => {
      if (event.defaultPrevented || isComposing(event)) return;
      if (hasMod(event) && !event.shiftKey && letterOf(event) === "k") {
        event.preventDefault();
        show({ kind: "find" });
      } else if (event.key === "?" && !isTyping(event.target)) {
        event.preventDefault();
        show({ kind: "shortcuts" });
      }
    };
    addEventListener("keydown", press);
    return () => removeEventListener("keydown", press);
  }, [show, ready]);
}

/**
 * Restores the focus after the last dialog closes. A dialog that replaced another cannot do this
 * itself, because the element that opened it no longer exists.
 */
function useRestoreFocus(hasNoDialog: boolean): void {
  const before = useRef<HTMLElement>(undefined);
  useEffect(() => {
    const remember = ({ target }: FocusEvent) => {
      if (target instanceof HTMLElement && !isInOverlay(target)) before.current = target;
    };
    document.addEventListener("focusin", remember);
    return () => document.removeEventListener("focusin", remember);
  }, []);
  useEffect(() => {
    // The dialog's effects are over, so nothing is inert. A component can still take the focus.
    if (hasNoDialog && document.activeElement === document.body) {
      before.current?.focus({ preventScroll: true });
    }
  }, [hasNoDialog]);
}

/**
 * Handles a route to a message or comment, such as a notification's. It reveals the message, then
 * replaces the route with that of the channel or note.
 */
function useLinkedMessage(
  app: Engine,
  place: Place,
  go: AppNavigation["go"],
  setSide: AppNavigation["setSide"],
): void {
  const path = pathOf(place);
  useEffect(() => {
    const to = placeOf(path);
    if (!("message" in to) || to.message === undefined) return;
    if (app.space(to.space) === undefined) {
      void goWhenOpen(app, to, go);
      return;
    }
    const { message, ...there } = to;
    if (to.kind === "channel")
      messageJumpRequest.set({ channel: to.channel, message, mayBeLate: true });
    else threadInList.set({ note: to.note, name: message });
    go(there, { replace: true });
    if (to.kind === "note") setSide({ kind: "comments", note: to.note });
  }, [app, path, go, setSide]);
}

/** Reopens a space at its last viewed note or channel, if the list is shown beside it. */
function useLastPlace(place: Place, exists: boolean, go: AppNavigation["go"]): void {
  const started = useRef(new Set<string>());
  const document = documentOf(place);
  const tag = place.kind === "start" ? undefined : place.space;
  const path = pathOf(place);
  const isRoot = place.kind === "space" && place.list === undefined;
  useEffect(() => {
    if (tag === undefined || !exists) return;
    const key = placeKeysOf(tag).lastPlace;
    try {
      if (document !== undefined) localStorage.setItem(key, path);
      else if (isRoot && !started.current.has(tag) && matchMedia("(width >= 40em)").matches) {
        const last = placeOf(localStorage.getItem(key) ?? "");
        if (last.kind !== "start" && last.space === tag) go(last, { replace: true });
      }
    } catch {
      // Without localStorage, a space opens on its home page.
    }
    started.current.add(tag);
  }, [tag, exists, document, path, isRoot, go]);
}

function useDocumentTitle(app: Engine, place: Place): void {
  const spaces = useObservable(app.spaces);
  const space = place.kind === "start" ? undefined : app.space(place.space);
  const notes = useMaybeObservable(space?.catalog.notes);
  const channels = useMaybeObservable(space?.chat.channels);
  const document = documentOf(place);
  const note = notes?.find(({ id }) => id === document);
  const channel = channels?.find(({ id }) => id === document);
  const name =
    note !== undefined
      ? shownTitle(note.title)
      : channel !== undefined
        ? `${space?.within === undefined ? "#" : ""}${channel.name}`
        : spaces.find(({ tag }) => tag === space?.tag)?.name;
  const unread = spaces.reduce((sum, entry) => sum + entry.unread, 0);
  useEffect(() => {
    const count = unread > 0 ? `(${unread}) ` : "";
    globalThis.document.title = `${count}${name === undefined ? "Skein" : `${name} – Skein`}`;
  }, [name, unread]);
}
