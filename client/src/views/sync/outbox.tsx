/**
 * The outbox lists changes that exist only on this device, by conversation and note, oldest first.
 * It shows why they are unsent and when the next attempt is, and can cancel changes that nobody can
 * have received.
 */
import { type RefObject, useRef } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { StallReason } from "@skein/shared/device/file-transfers.ts";
import { t } from "../../language/t.ts";
import { describeStall } from "../../model/files/transfer-text.ts";
import { useTryNow } from "../files/use-try-now.ts";
import type { Space } from "../../engine/space.ts";
import type { OutboxItem, TakenBack } from "../../runtime/outbox/api.ts";
import { faultWords, storageCaution } from "../../runtime/api/problem-text.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { useIsRevoked } from "../common/use-is-revoked.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { Fleeting } from "../../ui/fleeting.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useNow, useObservable } from "../../ui/observable.ts";
import { Shape } from "../../ui/shape.tsx";
import { useTitles } from "../common/titles.ts";
import { OtherOutboxLine, unsentCount, useOtherOutboxes } from "./other-outboxes.tsx";
import {
  asideOf,
  groupsOf,
  labelOf,
  type Line,
  linesOf,
  unsentReasonText,
  waitingFilesText,
} from "./outbox-text.ts";
import { useStalledFiles } from "./use-stalled-files.ts";
import "./outbox.css";

/** The maximum number of lines. The heading shows the full count. */
const shownMax = 50;
/** Slightly longer than the *Undo* notice is shown. */
const undoForMs = 8_500;

type CancelledItem = Extract<TakenBack, { kind: "taken back" }>;

export function Outbox() {
  const { app } = useAppNavigation();
  const space = useSpace();
  const outbox = useObservable(space.outbox.items);
  const sync = useObservable(space.sync);
  const { sendsFiles, filesStand, hasIgnoredChanges, hasStrandedChanges, isLeftElsewhere } = sync;
  const others = useOtherOutboxes();
  const isRemoved = useObservable(space.isRemoved);
  const isRevoked = useIsRevoked();
  const storage = useObservable(app.storage);
  const caution = storageCaution(storage);
  const titleOf = useTitles(space);
  const heading = useRef<HTMLHeadingElement>(null);
  const shown = linesOf(outbox).slice(0, shownMax);
  const count = unsentCount(outbox.length, sync);
  const total = others.reduce((sum, other) => sum + other.count, count);
  const wasRemoved = isRemoved || hasStrandedChanges;
  const isAllSent = !hasIgnoredChanges && !wasRemoved && !isLeftElsewhere && others.length === 0;
  const isOnlyStranded = hasStrandedChanges && sync.waiting === 0 && !isLeftElsewhere;
  const more = shown.reduce((rest, line) => rest - line.count, count);
  return (
    <section className="panel-section" aria-label={t("Only on this device")}>
      <h3 ref={heading} className="panel-heading" tabIndex={-1}>
        {t("Only on this device ({count})", { count: total })}
      </h3>
      {(hasIgnoredChanges || wasRemoved) && (
        <p className="sync-line">
          <Shape of="alert" />
          <span className="sync-words">
            {isRevoked
              ? t("Others may not see changes that you made just before this device was revoked.")
              : wasRemoved
                ? t("Others may not see changes that you made just before you were removed.")
                : t(
                    "Others may not see your last changes, because an owner made you a reader before receiving them. They will appear if you become an editor again.",
                  )}
          </span>
        </p>
      )}
      {outbox.length === 0 ? (
        <p className="panel-quiet" hidden={!isAllSent}>
          {sendsFiles
            ? t("All changes are sent. Some files are still waiting to upload.")
            : t("Nothing is waiting. All your changes have been sent.")}
        </p>
      ) : (
        <>
          {!isOnlyStranded && <Reason heading={heading} />}
          {caution !== undefined && <p className="panel-quiet">{caution}</p>}
          {groupsOf(shown).map(({ document, items }) => (
            <section key={document} className="outbox-group" aria-label={titleOf(document)}>
              <h4 className="truncated outbox-title">
                <bdi>{titleOf(document)}</bdi>
              </h4>
              <ul className="stack">
                {items.map((item) => (
                  <Item
                    key={item.key}
                    item={item}
                    space={(item.conversation && app.space(item.conversation)) ?? space}
                    // The item's button is about to disappear.
                    onGoing={() => heading.current?.focus({ preventScroll: true })}
                  />
                ))}
              </ul>
            </section>
          ))}
          {more > 0 && <p className="panel-quiet">{t("and {count} more", { count: more })}</p>}
        </>
      )}
      {/* When offline, the reason above also covers the files. */}
      {filesStand && (filesStand !== "offline" || outbox.length === 0) && (
        <FileReason stands={filesStand} heading={heading} />
      )}
      {others.map((other) => (
        <OtherOutboxLine key={other.tag} {...other} />
      ))}
    </section>
  );
}

interface ReasonProps {
  /** Receives the focus when the button disappears. */
  readonly heading: RefObject<HTMLElement | null>;
}

function FileReason({ stands, heading }: ReasonProps & { readonly stands: StallReason }) {
  const tryNow = useTryNow(stands);
  const names = useStalledFiles(stands);
  return (
    <p className="sync-line">
      <span className="sync-words">
        {waitingFilesText(names)} {t("{sentence}.", { sentence: describeStall(stands, "out") })}
      </span>
      {tryNow && (
        <Fleeting heir={heading}>
          <Button size="small" label={t("Retry file uploads")} onPress={tryNow}>
            {t("Try now")}
          </Button>
        </Fleeting>
      )}
    </p>
  );
}

/** Explains why the changes are unsent, and offers a retry. */
function Reason({ heading }: ReasonProps) {
  const { app } = useAppNavigation();
  const space = useSpace();
  const { network, mayOnlyRead, isLeftElsewhere } = useObservable(space.sync);
  const isLeft = useObservable(space.isLeftElsewhere);
  const nowMs = useNow(network.kind === "waiting" ? 500 : 60_000);
  if (isLeft || isLeftElsewhere) {
    return (
      <p className="sync-line">
        <span className="sync-words">
          {t(
            "This device has changes that had not synced. Export them before you delete this copy.",
          )}
        </span>
      </p>
    );
  }
  return (
    <p className="sync-line">
      <span className="sync-words">
        {mayOnlyRead && network.kind !== "refused"
          ? faultWords({ kind: "read only" })
          : unsentReasonText(network, nowMs)}
      </span>
      {network.kind === "waiting" && (
        <Fleeting heir={heading}>
          <Button
            size="small"
            onPress={() => {
              app.connectNow();
              space.network.syncNow();
            }}
          >
            {t("Try now")}
          </Button>
        </Fleeting>
      )}
    </p>
  );
}

interface ItemProps {
  readonly item: Line;
  readonly space: Space;
  readonly onGoing: () => void;
}

function Item({ item, space, onGoing }: ItemProps) {
  const nowMs = useNow(5_000);
  const isRemoved = useObservable(space.isRemoved);
  const label =
    item.count > 1
      ? t("{count, plural, one {# note edit} other {# note edits}}", { count: item.count })
      : labelOf(item);
  return (
    <li className="sync-line" translate="no">
      <Shape of={isRemoved || item.kind === "unreadable" ? "alert" : "clock"} />
      <span className="sync-words">
        <bdi className="truncated">{label}</bdi>
        <span className="sync-aside">{asideOf(item, nowMs)}</span>
      </span>
      {item.canTakeBack && (
        <Button
          size="small"
          look="quiet"
          label={t("Do not send “{label}”", { label })}
          onPress={() => {
            onGoing();
            void cancelItem(space, item);
          }}
        >
          {t("Cancel")}
        </Button>
      )}
    </li>
  );
}

async function cancelItem(space: Space, { key, document }: OutboxItem): Promise<void> {
  try {
    const taken = await space.outbox.takeBack(key);
    if (taken.kind === "too late") {
      return showNotice(
        t("It may have reached somebody already. You can still delete it for everybody."),
      );
    }
    if (taken.text === undefined) return showNotice(t("Sending cancelled. No one received it."));
    const discardTimer =
      taken.files.length > 0
        ? setTimeout(() => void discardFiles(space, document, taken), undoForMs)
        : undefined;
    showNotice(t("Sending cancelled. No one received it."), {
      label: t("Undo"),
      run: () => {
        // Stop the timer, so that a second cancellation gets its full undo period.
        clearTimeout(discardTimer);
        attempt(writeAgain(space, document, taken), t("It could not be restored."));
      },
    });
  } catch {
    showNotice(t("Cancelling failed, so it will still be sent. Try again."));
  }
}

/**
 * Undoes a cancellation by writing the message or edit again. A message goes to the end of the
 * channel, because the cancelled entry stays void.
 */
async function writeAgain(
  space: Space,
  document: DocumentId,
  { text = "", edits, isReplaced, answers, files }: CancelledItem,
): Promise<void> {
  if (await isReplaced?.())
    return showNotice(t("The message has since been edited and was left unchanged."));
  const lost = files.length > 0 ? await (await space.files()).say(files) : [];
  // Untranslated: an error for developers.
  if (lost.length > 0) throw new Error("The attachments are no longer on this device.");
  const channel = await space.chat.open(document);
  const writing =
    edits === undefined ? channel.post(text, answers, files) : channel.edit(edits, text);
  await writing.finally(() => channel.close());
}

/** Deletes a cancelled message's files after the undo period, or a day later if the tab closes. */
async function discardFiles(
  space: Space,
  document: DocumentId,
  { files }: CancelledItem,
): Promise<void> {
  const spaceFiles = await space.files();
  for (const file of files) await spaceFiles.discard(document, file).catch(() => {});
}
