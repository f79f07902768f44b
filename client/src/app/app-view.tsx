/**
 * The whole app on the screen: which place is shown, what lies over it, and the keys that work
 * everywhere. Dialogs are parts of their own and load when they are first asked for.
 */
import { useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState } from "react";
import { useHashLocation } from "wouter/use-hash-location";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { App } from "../runtime/api/app.ts";
import { placeKeysOf } from "../platform/place-keys.ts";
import { soughtMessage } from "../features/common/sought-message.ts";
import { threadInList } from "../features/common/between.ts";
import {
  documentOf,
  isComparison,
  isInvite,
  linksDevice,
  pathOf,
  placeOf,
  takeInvite,
  type Place,
} from "../model/places/place.ts";
import { useLetIn } from "../features/invites/use-let-in.ts";
import { sideAfter } from "./side-after.ts";
import { SpaceView } from "./space-view.tsx";
import { TypedAhead } from "../features/find/typed-ahead.tsx";
import {
  SpaceContext,
  WaysContext,
  type Overlay,
  type Side,
  type Ways,
} from "../features/common/app-context.ts";
import { Announcer } from "../ui/announce.tsx";
import { Failure } from "../ui/failure.tsx";
import { afterFrames } from "../ui/frames.ts";
import { hasMod, isComposing, isInOverlay, isTyping, letterOf } from "../ui/keys.ts";
import { later, Meanwhile } from "../ui/later.tsx";
import { useNarrow } from "../ui/media.ts";
import { Notices } from "../ui/notices.tsx";
import { useMaybeObservable, useObservable } from "../ui/observable.ts";
import { showTheme, themeOf, themeSetting } from "../ui/theme.ts";
import { audienceWith } from "../runtime/api/audiences.ts";
import type { Space } from "../runtime/api/space.ts";

const FirstMinute = later(async () => (await import("./first-minute.tsx")).FirstMinute);
const Lab = later(async () => (await import("../lab/lab-view.tsx")).LabView);
// Where they cannot be loaded buttons say the same by other means.
const Tips = later(() =>
  import("../ui/tips.tsx").then(
    (part) => part.Tips,
    () => () => null,
  ),
);
const ShareDialog = later(
  async () => (await import("../features/chat/share-dialog.tsx")).ShareDialog,
);
const Dialogs = later(async () => (await import("./dialogs.tsx")).Dialogs);

export interface AppViewProps {
  readonly app: App;
  /** The invite link that this page was opened with, already gone from the address bar. */
  readonly invite: string | undefined;
  /** What another app has shared with this one. */
  readonly shared?: Promise<Response> | undefined;
}

export function AppView({ app, invite, shared }: AppViewProps) {
  const me = useObservable(app.me);
  const spaces = useObservable(app.spaces);
  const isWhole = useObservable(app.isWhole);
  useTheme(app);
  const isShown = useShown(app);
  const isAlone = useFirstFrame();

  // The first minute lasts until it says so, though the first space appears in its midst.
  const [beginning, setBeginning] = useState(me === undefined || spaces.length === 0);
  /** An invite for the first minute; later ones are a dialog over what was open. */
  const [link, setLink] = useState(
    // Who has just begun knows nobody to compare with.
    beginning && invite !== undefined && !isComparison(invite) ? invite : undefined,
  );
  const [overlay, setOverlay] = useState<Overlay | undefined>(
    beginning || invite === undefined ? undefined : overlayOf(invite),
  );
  const [side, setSide] = useSide();

  const onInvite = useCallback(
    (opened: string) => {
      if (!beginning) setOverlay(overlayOf(opened));
      else if (!isComparison(opened)) setLink(opened);
    },
    [beginning],
  );
  const [path, navigate] = usePathWithoutInvites(onInvite);
  const place = useGuestPlace(app, placeOf(path));
  const isStart = place.kind === "start";
  const isLab = path.startsWith("/lab");

  const go = useCallback<Ways["go"]>(
    (to, options) => {
      setBeginning(false);
      navigate(pathOf(to), options?.replace === true ? { replace: true } : undefined);
    },
    [navigate],
  );
  const ways = useMemo<Ways>(
    () => ({ app, go, show: setOverlay, side, setSide }),
    [app, go, side, setOverlay, setSide],
  );

  useKeys(setOverlay, me !== undefined && spaces.length > 0);
  const home = spaces[0]?.tag;
  // A conversation has a space of its own, and stands in the one whose members have it.
  const open = place.kind === "start" ? undefined : app.space(place.space);
  const space = open?.within === undefined ? open : app.space(open.within);
  useEffect(() => {
    if (isLab || beginning || home === undefined || space !== undefined) return;
    // It may be a conversation that is about to be opened.
    if (!isStart && !isWhole) return;
    navigate(pathOf({ kind: "space", space: home, list: undefined }), { replace: true });
  }, [isLab, beginning, home, space, isStart, isWhole, navigate]);
  useFocusBack(overlay === undefined);
  const enter = useCallback(
    (tag: SpaceTag) => go({ kind: "space", space: tag, list: undefined }),
    [go],
  );
  useLetIn(app, beginning, enter);
  useSoughtMessage(app, place, go, setSide);
  useLastPlace(place, space !== undefined, go);
  useDocumentTitle(app, place);
  const spaceOf = (shown: Overlay): Space | undefined => {
    if (isOfChannel(shown)) return app.space(shown.space);
    if ("audience" in shown && shown.audience) return app.space(shown.audience);
    if (!("note" in shown) || space === undefined) return space;
    return shown.note === documentOf(place)
      ? open
      : (audienceWith(space, shown.note)?.space ?? space);
  };

  return (
    <WaysContext value={ways}>
      <Failure what="This page">
        {isLab ? (
          <Meanwhile>
            <Lab path={path} go={navigate} />
          </Meanwhile>
        ) : beginning || home === undefined ? (
          <Meanwhile>
            <FirstMinute link={link} onLinkDone={() => setLink(undefined)} />
          </Meanwhile>
        ) : (
          space !== undefined &&
          open !== undefined &&
          place.kind !== "start" && (
            <SpaceView key={space.tag} space={space} open={open} place={place} isAlone={isAlone} />
          )
        )}
      </Failure>
      {overlay !== undefined && !beginning && (
        <SpaceContext value={spaceOf(overlay)}>
          <Failure key={overlay.kind} what="This dialog" onClose={() => setOverlay(undefined)}>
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
              <Dialogs overlay={overlay} onClose={() => setOverlay(undefined)} />
            </Meanwhile>
          </Failure>
        </SpaceContext>
      )}
      {shared && !beginning && (
        <Failure what="This dialog">
          <Meanwhile>
            <ShareDialog shared={shared} />
          </Meanwhile>
        </Failure>
      )}
      <Notices />
      <Announcer />
      {isShown && (
        <Failure what="A tooltip">
          <Meanwhile>
            <Tips />
          </Meanwhile>
        </Failure>
      )}
    </WaysContext>
  );
}

/** `go` reports each navigation at once, even to the same place, so a panel that opens after it stays. */
function useSide(): readonly [Side | undefined, Ways["setSide"]] {
  const [side, setSide] = useState<Side>();
  const isSheet = useNarrow();
  useEffect(() => {
    const follow = () => {
      const to = placeOf(location.hash.slice(1));
      setSide((open) => sideAfter(open, to, isSheet));
    };
    addEventListener("hashchange", follow);
    return () => removeEventListener("hashchange", follow);
  }, [isSheet]);
  return [side, setSide];
}

/** Every address in a guest space leads to its note. */
function useGuestPlace(app: App, place: Place): Place {
  const space = place.kind === "start" ? undefined : app.space(place.space);
  const note = useMaybeObservable(space?.guestNote);
  return space && note && documentOf(place) !== note
    ? { kind: "note", space: space.tag, note }
    : place;
}

const overlayOf = (link: string): Overlay => ({
  kind: linksDevice(link) ? "link device" : isComparison(link) ? "compared" : "join",
  link,
});

/** Then it is about the space of a conversation, where it is one. */
const isOfChannel = (overlay: Overlay) =>
  overlay.kind === "day" ||
  overlay.kind === "channel" ||
  overlay.kind === "stays" ||
  overlay.kind === "primary owner" ||
  overlay.kind === "remove member";

/** At the start, until what the page was opened for is drawn. */
function useFirstFrame(): boolean {
  const [isFirst, setFirst] = useState(true);
  useEffect(() => void afterFrames(1).then(() => setFirst(false)), []);
  return isFirst;
}

/** What nobody looks for at first waits until then. */
function useShown(app: App): boolean {
  const [isShown, setShown] = useState(false);
  useEffect(() => void app.shown.then(() => setShown(true)), [app]);
  return isShown;
}

function useTheme(app: App): void {
  const theme = useObservable(useMemo(() => app.setting(themeSetting), [app]));
  useEffect(() => {
    if (theme !== undefined) showTheme(themeOf(theme));
  }, [theme]);
}

/**
 * The path, and the way to another. A link that is pasted into the address bar of an open app changes
 * nothing but the fragment: it is taken out at once, and the person stays where they were.
 */
function usePathWithoutInvites(
  onInvite: (link: string) => void,
): readonly [path: string, navigate: ReturnType<typeof useHashLocation>[1]] {
  const [path, navigate] = useHashLocation();
  const [last, setLast] = useState("/");
  const isLink = isInvite(path);
  if (!isLink && path !== last) setLast(path);
  useLayoutEffect(() => {
    if (!isLink) return;
    const link = takeInvite({ location, history });
    navigate(last, { replace: true });
    if (link !== undefined) onInvite(link);
  }, [isLink, last, navigate, onInvite]);
  return [isLink ? last : path, navigate];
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
 * Where the focus was before dialogs were open, one after the other maybe, it is again when all are
 * closed. Each dialog by itself only knows the one before it, which has gone by then.
 */
function useFocusBack(isFree: boolean): void {
  const before = useRef<HTMLElement>(undefined);
  useEffect(() => {
    const remember = ({ target }: FocusEvent) => {
      if (target instanceof HTMLElement && !isInOverlay(target)) before.current = target;
    };
    document.addEventListener("focusin", remember);
    return () => document.removeEventListener("focusin", remember);
  }, []);
  useEffect(() => {
    // The dialog's effects are undone by now, and nothing is inert. What takes the focus itself later still gets it.
    if (isFree && document.activeElement === document.body) {
      before.current?.focus({ preventScroll: true });
    }
  }, [isFree]);
}

/** An address that leads to a message or a comment (a notification's) opens it, and is that of its channel or note then. */
function useSoughtMessage(app: App, place: Place, go: Ways["go"], setSide: Ways["setSide"]): void {
  const path = pathOf(place);
  useEffect(() => {
    const to = placeOf(path);
    if (!("message" in to) || to.message === undefined) return;
    if (app.space(to.space) === undefined) {
      void import("../features/chat/late-message.ts").then((late) => late.goWhenOpen(app, to, go));
      return;
    }
    const { message, ...there } = to;
    if (to.kind === "channel") soughtMessage.set({ channel: to.channel, message, mayBeLate: true });
    else threadInList.set({ note: to.note, name: message });
    go(there, { replace: true });
    if (to.kind === "note") setSide({ kind: "comments", note: to.note });
  }, [app, path, go, setSide]);
}

/** Opens a space where it was left on this device, on screens that show list and content side by side. */
function useLastPlace(place: Place, exists: boolean, go: Ways["go"]): void {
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
      // Without localStorage a space opens at its beginning.
    }
    started.current.add(tag);
  }, [tag, exists, document, path, isRoot, go]);
}

function useDocumentTitle(app: App, place: Place): void {
  const spaces = useObservable(app.spaces);
  const space = place.kind === "start" ? undefined : app.space(place.space);
  const notes = useMaybeObservable(space?.notes);
  const channels = useMaybeObservable(space?.channels);
  const document = documentOf(place);
  const note = notes?.find(({ id }) => id === document);
  const channel = channels?.find(({ id }) => id === document);
  const name =
    note !== undefined
      ? note.title.trim() || "Untitled"
      : channel !== undefined
        ? `${space?.within === undefined ? "#" : ""}${channel.name}`
        : spaces.find(({ tag }) => tag === space?.tag)?.name;
  const unread = spaces.reduce((sum, entry) => sum + entry.unread, 0);
  useEffect(() => {
    const count = unread > 0 ? `(${unread}) ` : "";
    globalThis.document.title = `${count}${name === undefined ? "Skein" : `${name} – Skein`}`;
  }, [name, unread]);
}
