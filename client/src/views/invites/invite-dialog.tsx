/**
 * The invite dialog. It opens on a link to copy, share or scan. Its options replace the link, so
 * that nobody copies a link that does not match them.
 */
import { useEffect, useEffectEvent, useState } from "react";
import { Copy, Share2 } from "lucide-react";
import { mayInvite } from "@skein/shared/space/membership.ts";
import { t } from "../../language/t.ts";
import type { InviteRow } from "../../engine/api/invites.ts";
import type { InviteOrigin, Role } from "../../engine/api/members.ts";
import { useSpace } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { copyShown } from "../../ui/clipboard.ts";
import { Choice, TextField } from "../../ui/field.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useNow, useObservable } from "../../ui/observable.ts";
import { Dialog } from "../../ui/dialog.tsx";
import { formatDateTime } from "../../ui/time-text.ts";
import { formatInviteExpiry } from "../../ui/deadline-text.ts";
import { InvitePolicy } from "./invite-policy.tsx";
import { inviteState, inviteSummary, inviteUses, isEnding, reusableInvite } from "./invite-text.ts";
import { QrCode } from "../../ui/qr-code.tsx";
import { roleWords } from "../common/role-text.ts";
import { FormError } from "../../ui/form.tsx";
import "./invite-dialog.css";

const hourMs = 3_600_000;
const lifetimes = [
  { value: "day", label: t("1 day"), ms: 24 * hourMs },
  { value: "week", label: t("7 days"), ms: 7 * 24 * hourMs },
  { value: "month", label: t("30 days"), ms: 30 * 24 * hourMs },
  // The longest time for which a relay stores an invite.
  { value: "year", label: t("1 year"), ms: 365 * 24 * hourMs },
] as const;
const uses = [
  { value: "1", label: t("Once"), count: 1 },
  { value: "10", label: t("10 times"), count: 10 },
  { value: "100", label: t("100 times"), count: 100 },
  { value: "any", label: t("No limit"), count: undefined },
] as const;
const approvalOptions = [
  { value: "open", label: t("Not required") },
  { value: "asks", label: t("Required") },
] as const;
const roles = [
  { value: "reader", label: t("Reader: can read") },
  { value: "editor", label: t("Editor: can read and write") },
  { value: "owner", label: t("Owner: full access") },
] as const;

export function InviteDialog({ onClose }: { readonly onClose: () => void }) {
  const space = useSpace();
  const name = useObservable(space.name);
  const myRole = useObservable(space.myRole);
  const { invitableRole } = useObservable(space.ownership);
  const invites = useObservable(space.invites.rows);
  const [role, setRole] = useState<Role>("editor");
  const [lifetime, setLifetime] = useState<(typeof lifetimes)[number]["value"]>("week");
  const [count, setCount] = useState<(typeof uses)[number]["value"]>("10");
  const [approval, setApproval] = useState<(typeof approvalOptions)[number]["value"]>("open");
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string>();
  const nowMs = useNow(10_000);
  const [shownId, setShownId] = useState(() => reusableInvite(invites, nowMs)?.id);
  const [showsOptions, setShowsOptions] = useState(false);
  const shown = invites.find(({ id }) => id === shownId);
  const show = (id: string): void => {
    setShownId(id);
    setProblem(undefined);
    setShowsOptions(false);
  };
  const [missing, setMissing] = useState<readonly string[]>([]);
  useEffect(() => {
    space
      .relay()
      .then((relay) => relay.missingInvites())
      .then(setMissing, () => {});
  }, [space, nowMs]);
  const [origins, setOrigins] = useState<ReadonlyMap<string, InviteOrigin>>();
  useEffect(() => {
    if (showsOptions)
      space.people.history().then(
        (history) => setOrigins(history.invites),
        () => {},
      );
  }, [space, showsOptions, invites]);

  const fail = (detail: string): void => {
    setProblem(failureText(detail));
    setShowsOptions(true);
  };
  const create = () => {
    const lifeMs = lifetimes.find(({ value }) => value === lifetime)?.ms;
    space
      .createInvite({
        role,
        expiresMs: lifeMs === undefined ? undefined : Date.now() + lifeMs,
        uses: uses.find(({ value }) => value === count)?.count,
        asks: approval === "asks",
      })
      .then((made) => (made.kind === "link" ? show(made.id) : fail(made.detail)))
      .catch(() => fail(""))
      .finally(() => setBusy(false));
  };
  const createFirst = useEffectEvent(() => {
    if (shownId === undefined && invitableRole !== undefined) create();
  });
  useEffect(() => createFirst(), []);

  if (invitableRole === undefined) {
    return (
      <Dialog title={t("Invite to {name}", { name })} onClose={onClose}>
        <p className="dialog-content">{t("Ask an owner to invite people to this space.")}</p>
      </Dialog>
    );
  }
  return (
    <Dialog title={t("Invite to {name}", { name })} size="wide" onClose={onClose}>
      <div className="dialog-content">
        {showsOptions ? (
          <>
            <div className="invite-choices">
              <Choice
                label={t("Role")}
                value={role}
                options={roles.filter(({ value }) => mayInvite(invitableRole, value))}
                onChange={setRole}
              />
              <Choice
                label={t("Expires after")}
                value={lifetime}
                options={lifetimes}
                onChange={setLifetime}
              />
              {myRole === "owner" && (
                <Choice
                  label={t("Approval")}
                  value={approval}
                  options={approvalOptions}
                  onChange={setApproval}
                />
              )}
              {approval === "open" && (
                <Choice label={t("Can be used")} value={count} options={uses} onChange={setCount} />
              )}
            </div>
            <FormError>{problem}</FormError>
            <div className="dialog-actions">
              <Button
                look="primary"
                onPress={() => {
                  setBusy(true);
                  setProblem(undefined);
                  create();
                }}
                isBusy={busy}
                startsFocused
              >
                {busy ? t("Creating …") : t("Create link")}
              </Button>
            </div>
            {myRole === "owner" && <InvitePolicy />}
            {invites.length > 0 && (
              <section className="invite-list" aria-label={t("Existing invites")}>
                <h3 className="panel-heading">{t("Existing invites")}</h3>
                <ul>
                  {invites.map((invite) => (
                    <InviteLine
                      key={invite.id}
                      invite={invite}
                      origin={origins?.get(invite.id)}
                      isMissing={missing.includes(invite.id)}
                      nowMs={nowMs}
                      onShow={show}
                    />
                  ))}
                </ul>
              </section>
            )}
          </>
        ) : shown?.url === undefined ? (
          <output>{t("Creating a link …")}</output>
        ) : (
          <LinkCard
            url={shown.url}
            name={name}
            summary={
              missing.includes(shown.id)
                ? t("This link does not work at the moment. Create another under Options.")
                : inviteSummary(shown, nowMs)
            }
            onOptions={() => setShowsOptions(true)}
          />
        )}
      </div>
    </Dialog>
  );
}

function failureText(detail: string): string {
  return detail === ""
    ? t("The link could not be created. Try again when you are connected.")
    : t("The link could not be created ({detail}). Try again when you are connected.", { detail });
}

interface LinkCardProps {
  readonly url: string;
  readonly name: string;
  readonly summary: string;
  readonly onOptions: () => void;
}

function LinkCard({ url, name, summary, onOptions }: LinkCardProps) {
  return (
    <div className="invite-link">
      <QrCode text={url} label={t("QR code of the invite to {name}", { name })} />
      <div className="stack-loose">
        <TextField label={t("Invite link")} value={url} isReadOnly hint={summary} />
        <div className="button-row">
          <Button
            look="primary"
            startsFocused
            icon={<Copy aria-hidden />}
            onPress={() => copyShown(url, t("Link copied."))}
          >
            {t("Copy link")}
          </Button>
          {"share" in navigator && (
            <Button
              icon={<Share2 aria-hidden />}
              onPress={() => {
                // A rejection means that the user closed the share sheet.
                navigator.share({ title: t("Join {space}", { space: name }), url }).catch(() => {});
              }}
            >
              {t("Share")}
            </Button>
          )}
          <Button look="quiet" onPress={onOptions}>
            {t("Options")}
          </Button>
        </div>
      </div>
    </div>
  );
}

interface InviteLineProps {
  readonly invite: InviteRow;
  readonly origin: InviteOrigin | undefined;
  readonly isMissing: boolean;
  readonly nowMs: number;
  readonly onShow: (id: string) => void;
}

function InviteLine({ invite, origin, isMissing, nowMs, onShow }: InviteLineProps) {
  const space = useSpace();
  const [busy, setBusy] = useState(false);
  const { primary, managesOwners } = useObservable(space.ownership);
  const mayRevoke = invite.role !== "owner" || primary === undefined || managesOwners;
  const state = inviteState(invite, nowMs);
  const { id, url } = invite;
  const validity = isMissing
    ? t("does not work: the relay does not have this link")
    : formatInviteExpiry(invite.expiresMs, nowMs);
  const stateText = {
    open: validity,
    revoked: isEnding(invite, nowMs)
      ? t("works until this device has synced")
      : t("revoked", { context: "invite" }),
    expired: t("expired"),
    "used up": t("used up", { context: "invite" }),
  }[state];
  return (
    <li className="invite-line">
      <span className="row-text">
        <span>
          {roleWords(invite.role)}, {invite.asks ? t("needs approval") : inviteUses(invite)}
        </span>
        {invite.replaces !== undefined && <b>{t("Link for {name}", { name: invite.replaces })}</b>}
        {origin && (
          <span className="text-aside">
            {t("Created by {name}", { name: origin.creator })}
            {origin.createdMs !== undefined && ` · ${formatDateTime(origin.createdMs, nowMs)}`}
          </span>
        )}
        <span className="text-aside">
          {stateText}
          {invite.usesAllowed !== undefined &&
            invite.usesMade > invite.usesAllowed &&
            `; ${t("used {count, plural, one {# time} other {# times}} more than allowed", { count: invite.usesMade - invite.usesAllowed })}`}
        </span>
      </span>
      {state === "open" && !isMissing && url !== undefined && (
        <Button size="small" look="quiet" onPress={() => onShow(id)}>
          {t("Show")}
        </Button>
      )}
      {state === "open" && mayRevoke && (
        <Button
          size="small"
          look="danger"
          isBusy={busy}
          label={t("Revoke this invite")}
          onPress={() => {
            setBusy(true);
            const failed = () =>
              showNotice(t("The invite could not be revoked. Try again when you are connected."));
            space.invites
              .revoke(id)
              .then((result) => result.kind === "failed" && failed(), failed)
              .finally(() => setBusy(false));
          }}
        >
          {t("Revoke")}
        </Button>
      )}
    </li>
  );
}
