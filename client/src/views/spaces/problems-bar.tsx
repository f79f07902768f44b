/** The bar above the main content that shows errors and notices, which are never pop-ups. */
import { useEffect, useState, type ReactNode } from "react";
import { X } from "lucide-react";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { Cell } from "../../platform/observable.ts";
import { t } from "../../language/t.ts";
import type { Trouble } from "../../engine/api/trouble.ts";
import type { Space } from "../../engine/space.ts";
import { mayOfferNotifications } from "../common/notification-offer.ts";
import { useApp, useSpace, useAppNavigation } from "../common/app-context.ts";
import { useDefersDownloads } from "../common/use-defers-downloads.ts";
import { isElsewhere } from "../../ui/attention.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { Button, IconButton } from "../../ui/button.tsx";
import { later, Meanwhile } from "../../ui/later.tsx";
import { useMaybeObservable, useObservable, useShown } from "../../ui/observable.ts";
import { Shape } from "../../ui/shape.tsx";
import { waitingUpdate } from "../common/updates.ts";
import { BarLine } from "../common/bar-line.tsx";
import { storageCaution, troubleWords } from "../../runtime/api/problem-text.ts";
import { byRank, type ProblemRank, rankOf, stopsSaving } from "./problem-rank.ts";
import { NotifyOffer } from "../unread/notify-offer.tsx";
import { StorageActions } from "./storage-actions.tsx";
import { ReturnLine } from "./return-line.tsx";
import { RevocationLine } from "../devices/revocation-line.tsx";
import { NewDevicesLine } from "./new-devices-line.tsx";
import {
  DataLossWarning,
  DepartureLine,
  DeviceLimitWarning,
  QuotaWarning,
  RelayQuestion,
  ReminderLines,
  UnfinishedWorkLines,
} from "./lazy-problem-lines.ts";
import "./troubles-bar.css";

// It exports notes, which needs a large library.
const StrandedActions = later(async () => (await import("./stranded-actions.tsx")).StrandedActions);

/** The maximum number of problems shown at once. Only the newest of each kind is considered. */
const shownMax = 2;

/** Outlives the bar, which each space and screen mounts anew. */
const closedProblems = new Cell<ReadonlySet<string>>(new Set());

/** The bar inside a space. It adds that space's notices, and can open the sync panel. */
export function ProblemsBar({
  isTalking,
  open,
}: {
  readonly isTalking: boolean;
  /** The space, or the conversation that is open in it. */
  readonly open?: Space;
}) {
  const waiting = useObservable(useSpace().waitingForFirst);
  const isRemoved = useObservable(useSpace().isRemoved);
  const isRefused = useShown(useSpace().sync, (sync) => sync.network.kind === "refused");
  const logsUsed = useShown(useSpace().sync, (sync) => sync.logsUsed);
  const hasRevoked = useMaybeObservable(open?.people.hasRevokedDevices) === true;
  const space = useSpace();
  const isLeft = useObservable(space.isLeftElsewhere);
  const isOpenLeft = useMaybeObservable(open?.isLeftElsewhere);
  const left = isLeft ? space : isOpenLeft ? open : undefined;
  const hasNewDevices = useObservable(space.people.furtherDevices).length > 0;
  const isBack = useObservable(space.people.isBack);
  const defersDownloads = useDefersDownloads();
  const onScreen = [space.tag, open?.tag];
  const ending = useObservable(space.ending);
  const departure = <Meanwhile>{(left || ending) && <DepartureLine left={left} />}</Meanwhile>;
  // The other notices are for members, and would crowd the one that says who removed the user.
  if (isRemoved)
    return (
      <ProblemList hasDetails onScreen={onScreen}>
        {departure}
      </ProblemList>
    );
  return (
    <ProblemList
      hasDetails
      onScreen={onScreen}
      losses={<Meanwhile>{!defersDownloads && <UnfinishedWorkLines />}</Meanwhile>}
      hints={
        <>
          {isBack && <ReturnLine />}
          {waiting && !isRefused && (
            <p className="trouble trouble-calm">
              <Shape of="clock" />
              <span className="trouble-words">
                {t("You’re in and can write now. Earlier messages are still to come.")}
              </span>
            </p>
          )}
          <NotifyLine />
        </>
      }
    >
      {departure}
      {open && hasRevoked && <RevocationLine space={open} />}
      <ElsewhereLine />
      <Meanwhile>
        {logsUsed !== undefined && <DeviceLimitWarning used={logsUsed} />}
        {open && !defersDownloads && <QuotaWarning space={open} />}
        {!defersDownloads && <DataLossWarning />}
      </Meanwhile>
      {isTalking && hasNewDevices && <NewDevicesLine />}
      <Meanwhile>{!defersDownloads && <ReminderLines />}</Meanwhile>
    </ProblemList>
  );
}

/**
 * Asks whether a restored space has moved to this relay. It is shown only in that space, which may
 * stay at the other address permanently.
 */
function ElsewhereLine(): ReactNode {
  const { tag } = useSpace();
  const trouble = useObservable(useApp().troubles).find(
    (each) => each.kind === "relay elsewhere" && each.space === tag,
  );
  if (trouble?.kind !== "relay elsewhere") return null;
  return (
    <Meanwhile>
      <RelayQuestion trouble={trouble} />
    </Meanwhile>
  );
}

function NotifyLine() {
  const unread = useShown(useApp().spaces, (all) => all.reduce((sum, one) => sum + one.unread, 0));
  const isMentioned = useShown(useSpace().chat.news, (all) =>
    all.some((one) => one.mentions.length > 0),
  );
  useEffect(() => {
    if (isMentioned || (unread > 0 && isElsewhere())) mayOfferNotifications.set(true);
  }, [unread, isMentioned]);
  if (!useObservable(mayOfferNotifications)) return null;
  return <NotifyOffer />;
}

export interface ProblemListProps {
  readonly hasDetails: boolean;
  /** The open space and conversation. A removal is shown only in the place that it concerns. */
  readonly onScreen?: readonly (SpaceTag | undefined)[];
  /** Notices about work that was lost. */
  readonly losses?: ReactNode;
  /** Other warnings, most important first. */
  readonly children?: ReactNode;
  /** Notices that can wait for all others. */
  readonly hints?: ReactNode;
}

/** Lists notices by importance. A phone shows only the first, until the user asks for the others. */
export function ProblemList(props: ProblemListProps) {
  const { hasDetails, onScreen = [], losses, children, hints } = props;
  const [showsAll, setShowsAll] = useState(false);
  const { app } = useAppNavigation();
  const update = useObservable(waitingUpdate);
  const troubles = useObservable(app.troubles);
  const storage = useObservable(app.storage);
  const isUnsaved = useObservable(app.unsaved);
  const mustStay = (trouble: Trouble): boolean => isUnsaved && stopsSaving(trouble);
  const closed = useObservable(closedProblems);
  const close = (key: string) => closedProblems.set(new Set([...closed, key]));

  const newestByKind = new Map<string, Trouble>();
  for (const trouble of troubles) {
    // The end of a guest link is announced above its note.
    const isRemoval = trouble.kind === "access ended" && trouble.why === "removed";
    if (isRemoval && !onScreen.includes(trouble.space)) continue;
    if (isRemoval && app.space(trouble.space)?.guestNote.get() !== undefined) continue;
    // Removal from a space also ends its private channels. Only the first is announced.
    const within = isRemoval ? app.space(trouble.space)?.within : undefined;
    if (troubles.some((each) => each.kind === "access ended" && each.space === within)) continue;
    newestByKind.set(trouble.kind, trouble);
  }
  // A fork that the user must repair takes priority over newer forks.
  const stranded = troubles.find(
    (each) =>
      each.kind === "fork" && each.isStranded === true && app.space(each.space) !== undefined,
  );
  if (stranded !== undefined) newestByKind.set("fork", stranded);
  newestByKind.delete("relay elsewhere");
  // An outdated app does not keep working, as the offer says. Its own line takes the update.
  if (update !== undefined && !newestByKind.has("app outdated"))
    newestByKind.set(update.kind, update);
  const shown = [...newestByKind.values()]
    .filter((trouble) => mustStay(trouble) || !closed.has(keyOf(trouble)))
    .toReversed()
    .toSorted(byRank)
    .slice(0, shownMax);
  const isPrivate = storage.isPrivate && !closed.has("private");
  const lines = (rank: ProblemRank): ReactNode =>
    shown
      .filter((trouble) => rankOf(trouble) === rank)
      .map((trouble) => (
        <ProblemLine
          key={keyOf(trouble)}
          trouble={trouble}
          hasDetails={hasDetails}
          onClose={mustStay(trouble) ? undefined : () => close(keyOf(trouble))}
        />
      ));

  return (
    <>
      <output className="troubles" data-all={showsAll || undefined}>
        {lines("unsaved")}
        {lines("lost")}
        {losses}
        {isPrivate && (
          <BarLine>
            <Shape of="alert" />
            <span className="trouble-words">{storageCaution(storage)}</span>
            <IconButton label={t("Close")} onPress={() => close("private")}>
              <X aria-hidden />
            </IconButton>
          </BarLine>
        )}
        {lines("serious")}
        {children}
        {lines("calm")}
        {hints}
      </output>
      <BareButton className="troubles-more" onPress={() => setShowsAll(!showsAll)}>
        {showsAll ? t("Fewer notices") : t("More notices")}
      </BareButton>
    </>
  );
}

function ProblemLine({
  trouble,
  hasDetails,
  onClose,
}: {
  readonly trouble: Trouble;
  readonly hasDetails: boolean;
  readonly onClose: (() => void) | undefined;
}) {
  const { app, setSide, show } = useAppNavigation();
  const spaces = useObservable(app.spaces);
  const update = useObservable(waitingUpdate);
  const about =
    "space" in trouble ? (app.space(trouble.space)?.within ?? trouble.space) : undefined;
  const named = spaces.find(({ tag }) => tag === about)?.name;
  const inner =
    "space" in trouble && trouble.space !== about && app.space(trouble.space)?.kind.get();
  const { title, advice, weight, action } = troubleWords(trouble, named, inner);
  return (
    <BarLine weight={weight}>
      <Shape of={weight === "calm" ? "syncing" : "alert"} />
      <span className="trouble-words">
        <b>{t("{sentence}.", { sentence: title })}</b> {advice}
      </span>
      {stopsSaving(trouble) && <StorageActions isErased={trouble.kind === "storage evicted"} />}
      {trouble.kind === "fork" && trouble.isStranded === true && (
        <Meanwhile>
          <StrandedActions tag={trouble.space} />
        </Meanwhile>
      )}
      {action !== undefined && (hasDetails || action.does !== "open sync") && (
        <Button
          size="small"
          onPress={() => {
            if (action.does === "open sync") setSide({ kind: "sync" });
            else if (trouble.kind === "token needed") show({ ...trouble, kind: "token" });
            else if (trouble.kind === "relay moved") show({ ...trouble, kind: "relay" });
            else if (update !== undefined) update.reload();
            else location.reload();
          }}
        >
          {action.label}
        </Button>
      )}
      {onClose && (
        <IconButton label={t("Close")} onPress={onClose}>
          <X aria-hidden />
        </IconButton>
      )}
    </BarLine>
  );
}

function keyOf(trouble: Trouble): string {
  return `${trouble.kind} ${"space" in trouble ? trouble.space : ""} ${trouble.atMs}`;
}
