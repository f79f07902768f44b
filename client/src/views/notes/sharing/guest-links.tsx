/** Creates, lists and revokes a note's guest links. */
import { type ReactNode, useState } from "react";
import { t } from "../../../language/t.ts";
import { formatNames } from "../../../language/formatting.ts";
import { spaceOfNotes } from "../../../runtime/api/note-links.ts";
import type { GuestLink, GuestRole, NoteSharing } from "../../../runtime/audiences/sharing-api.ts";
import { Button } from "../../../ui/button.tsx";
import { copyShown } from "../../../ui/clipboard.ts";
import { ConfirmDialog } from "../../../ui/confirm-dialog.tsx";
import { TextField } from "../../../ui/field.tsx";
import { FormError } from "../../../ui/form.tsx";
import { showNotice } from "../../../ui/notices.tsx";
import { useMaybeObservable, useNow, useObservable } from "../../../ui/observable.ts";
import { useApp, useSpace, useAppNavigation } from "../../common/app-context.ts";
import { useMayWrite } from "../../common/may-write.ts";
import { openInvites } from "../../invites/invite-text.ts";
import { problemOf } from "./use-sharing.ts";
import { until } from "../../../platform/observable.ts";

const offlineText = t(
  "The link stops working when this device is online. Guests keep what they have received.",
);

export function GuestLinks({ sharing }: { readonly sharing: NoteSharing }): ReactNode {
  const { invitableRole } = useObservable(spaceOfNotes(useApp(), useSpace()).ownership);
  const mayCreate = useMayWrite() && invitableRole !== undefined;
  const [busy, setBusy] = useState<GuestRole>();
  const [problem, setProblem] = useState<string>();
  const create = (role: GuestRole): void => {
    setBusy(role);
    setProblem(undefined);
    sharing
      .createLink(role)
      .catch((error: unknown) => setProblem(problemOf(error)))
      .finally(() => setBusy(undefined));
  };
  return (
    <section className="stack-loose" aria-label={t("Guests")}>
      <h3 className="panel-heading">{t("Guests")}</h3>
      <p className="field-hint">
        {mayCreate
          ? t(
              "Anyone with a link sees your name and this note’s title, text and files, now and as they change. They see no earlier history, comments, other notes, member list or chat. Changes sync while one of your devices is online. Their comments are added to this note when the link ends. Links end once the note has been in the trash for a minute.",
            )
          : t("Only members who can invite to this space can create guest links.")}
      </p>
      <LinkList sharing={sharing} mayRenew={mayCreate} isCreating={busy !== undefined} />
      <FormError>{problem}</FormError>
      {mayCreate && (
        <div className="button-row">
          {(["reader", "editor"] as const).map((role) => (
            <Button
              key={role}
              isBusy={busy === role}
              isDisabled={busy !== undefined && busy !== role}
              onPress={() => create(role)}
            >
              {role === "reader" ? t("Create read link") : t("Create edit link")}
            </Button>
          ))}
        </div>
      )}
    </section>
  );
}

interface LinkListProps {
  readonly sharing: NoteSharing;
  readonly mayRenew: boolean;
  /** A link is listed before it has an invite. */
  readonly isCreating: boolean;
}

export function LinkList(props: LinkListProps): ReactNode {
  const links = useObservable(props.sharing.links);
  const closing = useObservable(props.sharing.closingLinks);
  return (
    <>
      {links.map((link) => (
        <LinkRow key={link.space} link={link} {...props} />
      ))}
      {closing.map((link) => (
        <ClosingRow key={link.space} link={link} />
      ))}
    </>
  );
}

function ClosingRow({ link: { space, role, creator } }: { readonly link: GuestLink }): ReactNode {
  const app = useApp();
  // The host leaves the guests' space just before this row disappears.
  const [isOwn] = useState(() => app.space(space)?.within !== undefined);
  const isOnline = useObservable(useSpace().sync).network.kind === "connected";
  if (isOwn) return <output>{isOnline ? t("Revoking the link …") : offlineText}</output>;
  return (
    <p>
      {role === "reader"
        ? t(
            "Revocation pending. The link to read still opens the guests’ copy until {creator} is online and has received the revocation.",
            { creator },
          )
        : t(
            "Revocation pending. The link to edit still opens the guests’ copy until {creator} is online and has received the revocation.",
            { creator },
          )}
    </p>
  );
}

interface LinkRowProps extends LinkListProps {
  readonly link: GuestLink;
}

function LinkRow({ link, sharing, mayRenew, isCreating }: LinkRowProps): ReactNode {
  const { app, go, show } = useAppNavigation();
  const mayWrite = useMayWrite();
  const { sync, guestLinks } = useSpace();
  const held = app.space(link.space);
  const own = held?.within === undefined ? undefined : held;
  const [isRenewing, setIsRenewing] = useState(false);
  const [isConfirming, setIsConfirming] = useState(false);
  const nowMs = useNow(60_000);
  const invites = useMaybeObservable(own?.invites.rows) ?? [];
  const open = openInvites(invites, nowMs);
  const url = open.find((invite) => invite.url)?.url;
  const members = useMaybeObservable(own?.members) ?? [];
  // The list includes the host once it has loaded.
  const guests =
    members.length === 0 ? undefined : members.flatMap(({ name, isMe }) => (isMe ? [] : [name]));
  const hasEnded = guests !== undefined && open.length === 0 && (invites.length > 0 || !isCreating);
  const { creator, role } = link;
  const label = role === "reader" ? t("Link to read") : t("Link to edit");
  const hint =
    guests &&
    (guests.length === 0
      ? t("No guests yet.")
      : t("Used by {names}.", { names: formatNames(guests, 10) }));
  const renew = (): void => {
    setIsRenewing(true);
    sharing
      .renewLink(link)
      .catch((error: unknown) => showNotice(problemOf(error)))
      .finally(() => setIsRenewing(false));
  };
  const revoke = async (): Promise<void> => {
    await sharing.revokeLink(link.space);
    if (own === undefined) {
      const stops = t(
        "The link stops working when {creator} is online. Guests keep what they have received.",
        { creator },
      );
      return showNotice(revokedText(stops, link, false));
    }
    if (sync.get().network.kind !== "connected") showNotice(revokedText(offlineText, link, true));
    await until(
      guestLinks,
      () => guestLinks.get()?.find(({ space }) => space === link.space)?.state === "ended",
    );
    showNotice(
      revokedText(t("The link has ended. Guests keep what they have received."), link, true),
    );
  };
  return (
    <div className="stack">
      {hasEnded ? (
        <p>{endedText(role, guests)}</p>
      ) : url === undefined ? (
        <p>
          {role === "reader"
            ? t("Link to read, created by {creator}.", { creator })
            : t("Link to edit, created by {creator}.", { creator })}{" "}
          {hint}
        </p>
      ) : (
        <TextField label={label} value={url} hint={hint} isReadOnly />
      )}
      <div className="button-row">
        {url !== undefined && (
          <Button size="small" onPress={() => copyShown(url, t("Link copied."))}>
            {t("Copy link")}
          </Button>
        )}
        {hasEnded && mayRenew && (
          <Button size="small" isBusy={isRenewing} onPress={renew}>
            {t("Replace link")}
          </Button>
        )}
        {own && (
          <Button
            size="small"
            onPress={() => {
              show(undefined);
              go({ kind: "space", space: own.tag, list: undefined });
            }}
          >
            {t("Open guest copy")}
          </Button>
        )}
        {mayWrite && (
          <Button size="small" look="danger" onPress={() => setIsConfirming(true)}>
            {t("Revoke")}
          </Button>
        )}
      </div>
      {isConfirming && (
        <ConfirmDialog
          title={t("Revoke this link?")}
          action={t("Revoke")}
          // The dialog does not wait, because the link ends only once its creator is online.
          onConfirm={async () =>
            void revoke().catch((error: unknown) => showNotice(problemOf(error)))
          }
          onClose={() => setIsConfirming(false)}
        >
          <p>
            {t(
              "Its guests get no more changes, but keep what they have received. You cannot undo this.",
            )}
          </p>
        </ConfirmDialog>
      )}
    </div>
  );
}

function revokedText(stops: string, { creator, role }: GuestLink, isOwn: boolean): string {
  const edits = isOwn
    ? t("Edits that have not reached the note go to your private notes.")
    : t("Edits that have not reached the note go to {creator}’s private notes.", { creator });
  return role === "editor" ? `${stops} ${edits}` : stops;
}

function endedText(role: GuestRole, guests: readonly string[]): string {
  const [names, count] = [formatNames(guests, 10), guests.length];
  const ended =
    role === "reader"
      ? t("This link to read has ended and admits no new guests.")
      : t("This link to edit has ended and admits no new guests.");
  const remaining =
    role === "reader"
      ? t("{names} {count, plural, =1 {can} other {can}} still read the note.", { names, count })
      : t("{names} {count, plural, =1 {can} other {can}} still edit the note.", { names, count });
  const reason = t(
    "Links end after a year, when you revoke a device, or when a member is removed.",
  );
  return [ended, reason, ...(count > 0 ? [remaining] : [])].join(" ");
}
